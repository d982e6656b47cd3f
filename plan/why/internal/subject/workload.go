package subject

import (
	"cmp"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/planner/templates"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/rollout"
)

// History returns the revisions of the pod's workload, the oldest first.
func (p Pod) History() []workloads.Revision {
	if p.Workload == nil {
		return nil
	}
	return workloads.History(p.Workload, p.Cluster.Owned()[p.Workload.GetUID()])
}

func IsOfRevision(pod *corev1.Pod, revision workloads.Revision) bool {
	hash := cmp.Or(pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey],
		pod.Labels[appsv1.ControllerRevisionHashLabelKey])
	controller := metav1.GetControllerOfNoCopy(pod)
	return hash != "" && (hash == revision.Hash || hash == revision.Name) ||
		controller != nil && controller.Name == revision.Name
}

// IsSteered reports whether "kubeplan-controllers --steer" replaces the outdated pods.
func IsSteered(workload plan.Object) bool {
	_, isAnnotated := workload.GetAnnotations()[workloads.SteerAnnotation]
	return isAnnotated && objects.WorkloadOf(workload).IsOnDelete
}

// IsOnDelete reports whether a person has to delete the outdated pods of a workload.
func IsOnDelete(workload plan.Object) bool {
	return objects.WorkloadOf(workload).IsOnDelete && !IsSteered(workload)
}

// Template returns the pod template from which the pod was made, nil if it is unknown. The template
// of a StatefulSet or a DaemonSet may have changed since.
func (p Pod) Template() *corev1.PodTemplateSpec {
	chain, _ := owners.Up(p.Pod, p.Cluster.Get)
	if len(chain) == 0 {
		return nil
	}
	switch controller := chain[0].(type) {
	case *batchv1.Job:
		return &controller.Spec.Template
	case *appsv1.ReplicaSet:
		if len(chain) > 1 { // nobody edits the ReplicaSet of a Deployment
			return &controller.Spec.Template
		}
	}
	for _, revision := range p.History() {
		if IsOfRevision(p.Pod, revision) {
			return &revision.Template
		}
	}
	return nil
}

// RolloutMakesRoom reports whether another new pod of a Deployment is starting. The rollout stops
// an old pod as soon as that pod is available.
func (p Pod) RolloutMakesRoom() bool {
	const controllerDelay = 15 * time.Second
	d, isDeployment := p.Workload.(*appsv1.Deployment)
	if !isDeployment || len(p.oldPods()) == 0 || p.Cluster.NewReplicaSet(d) == nil {
		return false
	}
	return slices.ContainsFunc(p.Cluster.PodsOf(p.Cluster.NewReplicaSet(d)), func(pod *corev1.Pod) bool {
		isLongReady := pods.IsReady(pod) && p.Since(pods.ReadySince(pod)) > objects.MinReady(d)+controllerDelay
		if pod.Spec.NodeName == "" || !pods.IsActive(pod) || isLongReady {
			return false
		}
		found := p.Cluster.PodOf(d, pod).Diagnose()
		return found == nil || found.Transient
	})
}

// IsInjected reports whether admission has added a container to the pod.
func (p Pod) IsInjected(container string) bool {
	template := p.Template()
	return template != nil && pods.Container(&corev1.Pod{Spec: template.Spec}, container).Name != container
}

// HasOtherJobs reports whether the next Job of a CronJob differs from this one in what may make it
// fail.
func HasOtherJobs(cj *batchv1.CronJob, job *batchv1.Job) bool {
	next, last := cj.Spec.JobTemplate.Spec, job.Spec
	last.Template.ObjectMeta = next.Template.ObjectMeta // that of a Job has more labels
	return !templates.Equal(&next.Template, &last.Template) ||
		generic.Deref(next.BackoffLimit, 6) != generic.Deref(last.BackoffLimit, 6) ||
		generic.Deref(next.ActiveDeadlineSeconds, 0) != generic.Deref(last.ActiveDeadlineSeconds, 0)
}

// Manager returns the topmost owner that writes the spec of an object: a workload or a custom
// resource. It need not be in the input.
func (cluster *Cluster) Manager(obj plan.Object) (top plan.Ref, exists bool) {
	chain, missing := owners.Up(obj, cluster.Get)
	for _, owner := range chain {
		obj, top = owner, plan.RefTo(owner)
	}
	if missing != nil {
		top = *missing
	}
	for _, owner := range obj.GetOwnerReferences() { // some operators are no controllers
		if ref := objects.OwnerRef(owner, obj.GetNamespace()); missing == nil && kinds.IsCustom(ref) {
			top = ref
		}
	}
	return top, kinds.IsCustom(top) || kinds.IsWorkload(top)
}

// NextStep returns the first creation or deletion of a pod, a ReplicaSet or a Job. It returns nil
// if there is none.
func NextStep(actions []plan.Action) plan.Action {
	for _, a := range actions {
		switch a := a.(type) {
		case plan.Create:
			if a.Target().Kind != "ControllerRevision" {
				return a
			}
		case plan.Delete:
			if a.Target().Kind == "Pod" {
				return a
			}
		}
	}
	return nil
}

// Autoscaler returns the HorizontalPodAutoscaler of a workload, in any API version, or nil.
func (cluster *Cluster) Autoscaler(workload plan.Object) plan.Object {
	for _, hpa := range cluster.List("HorizontalPodAutoscaler", workload.GetNamespace()) {
		scaler := objects.Fields(hpa)
		if slices.Contains(objects.Texts(scaler, "spec.scaleTargetRef.name"), workload.GetName()) &&
			slices.Contains(objects.Texts(scaler, "spec.scaleTargetRef.kind"), plan.KindOf(workload).Kind) {
			return hpa
		}
	}
	return nil
}

// NewReplicaSet returns the ReplicaSet that has the current template of a Deployment, or nil.
func (cluster *Cluster) NewReplicaSet(d *appsv1.Deployment) *appsv1.ReplicaSet {
	current, _ := rollout.ReplicaSets(d, objects.List[*appsv1.ReplicaSet](cluster, d.Namespace))
	return current
}
