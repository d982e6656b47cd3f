package promise

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// These fixtures use only exported names, so that the table tests also run with earlier versions.

var now = time.Date(2026, 1, 1, 12, 0, 30, 0, time.UTC)

// cluster is a workload, followed by the objects that its planner observes.
type cluster []plan.Object

func (c cluster) list(kind string) []plan.Object {
	return slices.DeleteFunc(slices.Clone(c), func(obj plan.Object) bool { return plan.KindOf(obj).Kind != kind })
}

func (c cluster) firstPod() *corev1.Pod { return c.list("Pod")[0].(*corev1.Pod) }

func (c cluster) plan() []plan.Action {
	kind, _ := workloads.Find(plan.KindOf(c[0]).Kind)
	return must(kind.Plan(c[0], workloads.Observed{Now: now, List: c.list})).Actions
}

// settled feeds the planner's own objects back to it. The changes apply to each new pod.
func (c cluster) settled(changes ...func(*corev1.Pod)) cluster {
	for range 12 {
		for _, action := range c.plan() {
			switch action := action.(type) {
			case plan.Create:
				if pod, isPod := action.Object.(*corev1.Pod); isPod {
					change(pod, changes)
				}
				c = append(c, action.Object)
			case plan.Update:
				c[slices.IndexFunc(c, func(obj plan.Object) bool { return plan.Targets(obj, action) })] = action.After
			case plan.UpdateStatus:
				c[0] = action.After
			}
		}
	}
	return c
}

// withNewImage changes the template, and adds the revision that the next plan creates for it.
func (c cluster) withNewImage() cluster {
	c[0] = must(workloads.SetImage(c[0], "main", "web:2"))
	return append(c, c.plan()[0].(plan.Create).Object)
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func labels() map[string]string { return map[string]string{"app": "web"} }

func selector() *metav1.LabelSelector { return &metav1.LabelSelector{MatchLabels: labels()} }

func named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: "default", Name: name, UID: types.UID("u-" + name), Labels: labels()}
}

func owned(name string, owner plan.Object) metav1.ObjectMeta {
	meta, kind := named(name), plan.KindOf(owner)
	meta.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(owner, kind.GroupVersionKind())}
	return meta
}

func template(image string) corev1.PodTemplateSpec {
	return corev1.PodTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: labels()},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: image}}},
	}
}

func pod(name string, owner plan.Object, changes ...func(*corev1.Pod)) *corev1.Pod {
	pod := &corev1.Pod{ObjectMeta: owned(name, owner), Spec: template("web:1").Spec}
	change(pod, changes)
	return pod
}

func change(pod *corev1.Pod, changes []func(*corev1.Pod)) {
	for _, apply := range changes {
		apply(pod)
	}
}

func running(pod *corev1.Pod) { pod.Status.Phase = corev1.PodRunning }

func ready(pod *corev1.Pod) {
	running(pod)
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
}

func outdatedOn(node string) func(*corev1.Pod) {
	return func(pod *corev1.Pod) {
		pod.Labels[appsv1.ControllerRevisionHashLabelKey] = "old"
		pod.Spec.NodeName = node
	}
}

func node(name string) *corev1.Node { return &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}} }

func replicaSet(replicas int32) *appsv1.ReplicaSet {
	spec := appsv1.ReplicaSetSpec{Replicas: &replicas, Selector: selector(), Template: template("web:1")}
	return &appsv1.ReplicaSet{ObjectMeta: named("web"), Spec: spec}
}

func deployment(replicas int32, image string) *appsv1.Deployment {
	spec := appsv1.DeploymentSpec{Replicas: &replicas, Selector: selector(), Template: template(image)}
	return &appsv1.Deployment{ObjectMeta: named("web"), Spec: spec}
}

func availableReplicaSet(d *appsv1.Deployment, revision string, replicas int32) *appsv1.ReplicaSet {
	rs := replicaSet(replicas)
	rs.ObjectMeta = owned("web-"+revision, d)
	rs.Annotations = map[string]string{"deployment.kubernetes.io/revision": revision}
	rs.Spec.Template = template("web:" + revision)
	rs.Status = appsv1.ReplicaSetStatus{Replicas: replicas, ReadyReplicas: replicas, AvailableReplicas: replicas}
	return rs
}

func statefulSet(replicas int32) *appsv1.StatefulSet {
	spec := appsv1.StatefulSetSpec{Replicas: &replicas, Selector: selector(), Template: template("web:1")}
	return &appsv1.StatefulSet{ObjectMeta: named("web"), Spec: spec}
}

func daemonSet() *appsv1.DaemonSet {
	spec := appsv1.DaemonSetSpec{Selector: selector(), Template: template("web:1")}
	return &appsv1.DaemonSet{ObjectMeta: named("web"), Spec: spec}
}

func job() *batchv1.Job {
	spec := batchv1.JobSpec{Template: template("web:1")}
	spec.Template.Spec.RestartPolicy = corev1.RestartPolicyNever
	return &batchv1.Job{ObjectMeta: named("web"), Spec: spec}
}

// cronJob has a run that is due.
func cronJob() *batchv1.CronJob {
	cj := &batchv1.CronJob{ObjectMeta: named("web")}
	cj.CreationTimestamp = metav1.NewTime(now.Add(-30 * time.Minute))
	cj.Spec.Schedule, cj.Spec.ConcurrencyPolicy = "@hourly", batchv1.ForbidConcurrent
	cj.Spec.JobTemplate.Spec = job().Spec
	return cj
}
