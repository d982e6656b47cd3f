package statefulset_test

import (
	"fmt"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/simtest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// neighborEvents are what users and faults do in a history of neighbors.
var neighborEvents = []struct {
	weight int
	happen func(*neighborhood)
}{
	{weight: 4, happen: (*neighborhood).addWorkload},
	{weight: 4, happen: (*neighborhood).editWorkload},
	{weight: 2, happen: (*neighborhood).deleteWorkload},
	{weight: 2, happen: (*neighborhood).addOrphan},
	{weight: 1, happen: (*neighborhood).relabelPod},
	{weight: 2, happen: (*neighborhood).deletePodOrClaim},
	{weight: 2, happen: (*neighborhood).addVolume},
	{weight: 1, happen: (*neighborhood).wipeVolumes},
	{weight: 2, happen: (*neighborhood).disturbHost},
}

func (n *neighborhood) drawEvent() func(*neighborhood) {
	var lots []func(*neighborhood)
	for _, event := range neighborEvents {
		for range event.weight {
			lots = append(lots, event.happen)
		}
	}
	return oneOf(n.random, lots...)
}

// must accepts the errors that colliding names cause.
func (n *neighborhood) must(_ plan.Object, err error) {
	if err != nil && !apierrors.IsAlreadyExists(err) {
		n.t.Fatal(err)
	}
}

// drawMeta draws from few namespaces and labels, so that selectors overlap.
func (n *neighborhood) drawMeta(names ...string) metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Namespace: oneOf(n.random, "default", "default", "other"),
		Name:      oneOf(n.random, names...),
		Labels:    map[string]string{"app": oneOf(n.random, "x", "x", "y")},
	}
}

func (n *neighborhood) addWorkload() {
	meta := n.drawMeta("web", "web", "web-1", "a-web")
	replicas, selector := new(oneOf[int32](n.random, 1, 2, 3)), &metav1.LabelSelector{MatchLabels: meta.Labels}
	template := corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: meta.Labels}, Spec: simtest.Running("app:1")}

	set := &appsv1.StatefulSet{ObjectMeta: meta, Spec: appsv1.StatefulSetSpec{Replicas: replicas, Selector: selector, Template: template}}
	set.Annotations = map[string]string{workloads.PolicyAnnotation: fmt.Sprint("bindClaims: ", oneOf(n.random, true, true, true, false))}
	set.Spec.PodManagementPolicy = oneOf(n.random, appsv1.OrderedReadyPodManagement, appsv1.ParallelPodManagement)
	claims(oneOf(n.random, "data", "data-a"))(set) // web and a-web may both need the claim data-a-web-0
	retention := []appsv1.PersistentVolumeClaimRetentionPolicyType{"Retain", "Delete"}
	set.Spec.PersistentVolumeClaimRetentionPolicy = &appsv1.StatefulSetPersistentVolumeClaimRetentionPolicy{
		WhenDeleted: oneOf(n.random, retention...), WhenScaled: oneOf(n.random, retention...),
	}

	task := batchv1.JobSpec{Parallelism: replicas, Completions: new(int32(3)), Template: template}
	task.Template.Spec = simtest.Running("task")
	task.Template.Spec.RestartPolicy = corev1.RestartPolicyNever
	job := &batchv1.Job{ObjectMeta: meta, Spec: task}
	if oneOf(n.random, false, true) {
		job.Spec.ManualSelector, job.Spec.Selector = new(true), selector
	}

	n.must(n.Create(oneOf[plan.Object](n.random, set, set, set, set, job,
		&appsv1.ReplicaSet{ObjectMeta: meta, Spec: appsv1.ReplicaSetSpec{Replicas: replicas, Selector: selector, Template: template}},
		&appsv1.Deployment{ObjectMeta: meta, Spec: appsv1.DeploymentSpec{Replicas: replicas, Selector: selector, Template: template}},
		&appsv1.DaemonSet{ObjectMeta: meta, Spec: appsv1.DaemonSetSpec{Selector: selector, Template: template}},
		&batchv1.CronJob{
			ObjectMeta: meta,
			Spec:       batchv1.CronJobSpec{Schedule: "* * * * *", JobTemplate: batchv1.JobTemplateSpec{Spec: task}},
		},
	)))
}

// drawObject returns a copy of an object of one of these kinds, or nil.
func (n *neighborhood) drawObject(kinds ...string) plan.Object {
	var all []plan.Object
	for _, kind := range kinds {
		all = append(all, n.list(kind, "")...)
	}
	if len(all) == 0 {
		return nil
	}
	return generic.DeepCopy(oneOf(n.random, all...))
}

func (n *neighborhood) editWorkload() {
	workload := n.drawObject("StatefulSet", "Deployment", "DaemonSet")
	if workload == nil {
		return
	}
	workloads.Template(workload).Spec.Containers[0].Image = oneOf(n.random, "app:1", "app:2")
	switch replicas := new(oneOf[int32](n.random, 0, 1, 2, 3)); workload := workload.(type) {
	case *appsv1.StatefulSet:
		workload.Spec.Replicas = replicas
	case *appsv1.Deployment:
		workload.Spec.Replicas = replicas
	}
	n.must(n.Update(workload))
}

func (n *neighborhood) deleteWorkload() {
	if workload := n.drawObject("StatefulSet", "Deployment", "DaemonSet", "ReplicaSet", "Job", "CronJob"); workload != nil {
		policy := oneOf[metav1.DeletionPropagation](n.random, "Orphan", "Orphan", "Background", "Foreground")
		simtest.Remove(n.t, n.Cluster, workload, policy)
	}
}

func (n *neighborhood) addOrphan() {
	n.must(n.Create(&corev1.Pod{ObjectMeta: n.drawMeta("web-0", "web-1", "web-1-0", "lone"), Spec: simtest.Running("app:1")}))
}

func (n *neighborhood) relabelPod() {
	if pod := n.drawObject("Pod"); pod != nil {
		pod.GetLabels()["app"] = oneOf(n.random, "x", "y")
		n.must(n.Update(pod))
	}
}

func (n *neighborhood) deletePodOrClaim() {
	if obj := n.drawObject("Pod", "PersistentVolumeClaim"); obj != nil {
		simtest.Remove(n.t, n.Cluster, obj)
	}
}

func (n *neighborhood) addVolume() {
	name := fmt.Sprint("disk-", len(n.list("PersistentVolume", "")))
	v := simtest.NFSVolume(name, oneOf(n.random, 1, 2), "/"+name)
	if oneOf(n.random, false, false, false, true) {
		reservedFor("data-web-0")(v)
	}
	n.must(n.Create(v))
}

func (n *neighborhood) wipeVolumes() {
	for _, v := range sim.List[*corev1.PersistentVolume](n.Cluster, "") {
		if v.Status.Phase == corev1.VolumeReleased {
			delete(n.dataOn, v.Name)
			v.Spec.ClaimRef = nil
			n.must(n.Update(v))
		}
	}
}

func (n *neighborhood) disturbHost() {
	host := oneOf(n.random, "statefulset", strings.ToLower(oneOf(n.random, workloads.All()...).Name))
	switch oneOf(n.random, "crash", "lag", "refusal") {
	case "crash":
		n.Crash(sim.Crash{Host: host, After: n.random.IntN(4), Down: oneOf(n.random, 0, 3*time.Second)})
	case "lag":
		n.Lag(host, oneOf(n.random, "", "Pod", "PersistentVolume", "PersistentVolumeClaim"), oneOf(n.random, 0, 3*time.Second))
	case "refusal":
		n.Fail(sim.Fault{Host: host, Times: 1 + n.random.IntN(6), Answer: func(target plan.Ref) error {
			if target.Kind == "PersistentVolume" { // OneClaim assumes that this write is not Forbidden
				return apierrors.NewBadRequest("denied by a webhook")
			}
			return apiserver.OverQuota(target)
		}})
	}
}
