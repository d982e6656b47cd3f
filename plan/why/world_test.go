package why_test

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// world is a cluster with one workload, to which things happen.
type world struct {
	*sim.Cluster
	kind      string
	causes    []why.Reason // that what was done so far can lead to
	died      bool         // node2 has died at some time
	surprised time.Time    // when something has happened that nobody can know yet
	foreseen  *why.Answer  // what the last change was to lead to, nil if something else has happened since
	tooEarly  bool         // a broken image had only just started before that change
}

// kinds are the workloads that a history can be about.
var kinds = map[string]plan.Object{
	"Deployment":  &appsv1.Deployment{Spec: appsv1.DeploymentSpec{Replicas: new(int32(3)), Selector: selector, Template: template("")}},
	"StatefulSet": &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{Replicas: new(int32(3)), Selector: selector, Template: template("")}},
	"DaemonSet":   &appsv1.DaemonSet{Spec: appsv1.DaemonSetSpec{Selector: selector, Template: template("")}},
	"Job":         &batchv1.Job{Spec: batchv1.JobSpec{Completions: new(int32(3)), Parallelism: new(int32(2)), Template: template(corev1.RestartPolicyNever)}},
	"CronJob": &batchv1.CronJob{Spec: batchv1.CronJobSpec{Schedule: "*/40 * * * *", ConcurrencyPolicy: batchv1.ForbidConcurrent,
		JobTemplate: batchv1.JobTemplateSpec{Spec: batchv1.JobSpec{Template: template(corev1.RestartPolicyOnFailure)}}}},
}

var selector = &metav1.LabelSelector{MatchLabels: map[string]string{"app": "web"}}

func template(restart corev1.RestartPolicy) corev1.PodTemplateSpec {
	return corev1.PodTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: selector.MatchLabels},
		Spec: corev1.PodSpec{RestartPolicy: restart, Containers: []corev1.Container{{
			Name: "web", Image: "web:1", ReadinessProbe: &corev1.Probe{}, Resources: corev1.ResourceRequirements{Requests: corev1.ResourceList{"cpu": resource.MustParse("1")}},
		}}},
	}
}

// newWorld returns a cluster in which a workload of the kind has been running for an hour. A Job
// has just been created.
func newWorld(kind string) (*world, error) {
	w := &world{kind: kind}
	exists := func(ref plan.Ref) bool { // by default, the simulation assumes that a Secret exists
		state := w.State()
		_, err := state.Get(ref)
		return err == nil
	}
	w.Cluster = sim.New(sim.Options{Nodes: 3, Exists: exists})
	for _, node := range sim.List[*corev1.Node](w.Cluster, "") {
		node.Status.Allocatable = corev1.ResourceList{"cpu": resource.MustParse("4"), "pods": resource.MustParse("110")}
		if _, err := w.UpdateStatus(node); err != nil {
			return nil, err
		}
	}
	works := components.Behavior{Pull: 3 * time.Second, Ready: 5 * time.Second, Stop: time.Second}
	if w.runsToEnd() {
		works.Run = 2 * time.Minute
	}
	crashes := works
	crashes.Run, crashes.ExitCodes = 2*time.Second, []int32{1}
	for image, behavior := range map[string]components.Behavior{
		"web:1": works, "web:2": works, "missing": {Missing: true}, "crashes": crashes, "unready": {NeverReady: true, Stop: time.Second},
	} {
		w.SetImage(image, behavior)
	}
	for _, kind := range workloads.All() {
		w.AddHost(kind)
	}
	workload := kinds[kind].DeepCopyObject().(plan.Object)
	workload.SetNamespace(metav1.NamespaceDefault)
	workload.SetName("web")
	_, err := w.Create(workload)
	if kind != "Job" {
		w.Advance(time.Hour)
	}
	return w, err
}

func (w *world) runsToEnd() bool { return w.kind == "Job" || w.kind == "CronJob" }

func (w *world) workload() plan.Object {
	state := w.State()
	obj, err := state.Get(plan.Ref{Kind: w.kind, Namespace: metav1.NamespaceDefault, Name: "web"})
	if err != nil {
		panic(err) // no action deletes it for good
	}
	return obj.DeepCopyObject().(plan.Object)
}

// snapshot is what kubectl reads. The API server says how much of a quota is used.
func (w *world) snapshot() *snapshot.Cluster {
	state := w.State()
	var all []plan.Object
	for _, kind := range state.Kinds() {
		for _, obj := range state.List(kind, "") {
			if quota, ok := obj.(*corev1.ResourceQuota); ok {
				quota = quota.DeepCopy()
				quota.Status = corev1.ResourceQuotaStatus{Hard: quota.Spec.Hard, Used: corev1.ResourceList{"pods": w.unfinished()}}
				obj = quota
			}
			if kind != "Event" {
				all = append(all, obj)
			}
		}
	}
	for _, event := range w.events() {
		all = append(all, event)
	}
	// An empty list is complete, too. Without the list, a forecast assumes that a claim exists.
	complete := append(state.Kinds(), "PersistentVolumeClaim", "Secret", "StorageClass")
	return snapshot.New(w.Now(), all...).WithAll(complete...)
}

// events returns those that the API server still has. It keeps them for an hour. If an
// object has ten events with the same reason, clients store the tenth and all later ones as one
// event. After 10 minutes without such an event they begin anew.
func (w *world) events() (kept []*corev1.Event) {
	type similar struct {
		about  types.UID
		reason string
	}
	count, merged := map[similar]int{}, map[similar]*corev1.Event{}
	all := sim.List[*corev1.Event](w.Cluster, "")
	slices.SortStableFunc(all, func(a, b *corev1.Event) int { return a.FirstTimestamp.Compare(b.FirstTimestamp.Time) })
	last := map[similar]time.Time{}
	for _, event := range all {
		of := similar{event.InvolvedObject.UID, event.Reason}
		if event.FirstTimestamp.Sub(last[of]) > 10*time.Minute {
			count[of], merged[of] = 0, nil
		}
		last[of] = later(last[of], event.LastTimestamp.Time)
		if count[of]++; count[of] >= 10 {
			event.Message = "(combined from similar events): " + event.Message
			if earlier := merged[of]; earlier != nil {
				earlier.Message, earlier.LastTimestamp = event.Message, metav1.NewTime(last[of])
				earlier.Count += event.Count
				continue
			}
			merged[of] = event
		}
		kept = append(kept, event)
	}
	return slices.DeleteFunc(kept, func(event *corev1.Event) bool { return w.Now().Sub(event.LastTimestamp.Time) > time.Hour })
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// unfinished returns how many pods a quota counts.
func (w *world) unfinished() resource.Quantity {
	unfinished := slices.DeleteFunc(sim.List[*corev1.Pod](w.Cluster, ""), pods.IsFinished)
	return *resource.NewQuantity(int64(len(unfinished)), resource.DecimalSI)
}

// obstacle says what keeps the workload from where it should be. It is empty if the workload is
// there.
func (w *world) obstacle() string {
	workload := w.workload()
	desired, active, ready := 3, 0, 0
	switch workload := workload.(type) {
	case *batchv1.Job:
		if !workloads.Status(workload).Done {
			return "the Job is not complete"
		}
		return ""
	case *batchv1.CronJob:
		for _, job := range sim.List[*batchv1.Job](w.Cluster, "") {
			if workloads.Status(job).Done && w.Now().Sub(job.CreationTimestamp.Time) < 65*time.Minute {
				return ""
			}
		}
		return "no run has worked of late"
	}
	if replicas := workloads.Replicas(workload); replicas != nil {
		desired = int(*replicas)
	}
	current := workloads.Template(workload)
	isUnwanted := func(pod *corev1.Pod) bool { return false }
	if w.kind == "DaemonSet" { // a pod stays where a new one would not go
		spec := current.Spec
		spec.Tolerations = nodematch.DaemonTolerations(&spec) // a dead node gets no new pod
		isOther := func(node *corev1.Node) bool {
			taint := nodematch.Untolerated(&spec, node, corev1.TaintEffectNoSchedule)
			return taint != nil || !nodematch.SelectsNode(&spec, node)
		}
		wanted := slices.DeleteFunc(sim.List[*corev1.Node](w.Cluster, ""), isOther)
		isUnwanted = func(pod *corev1.Pod) bool {
			return !slices.ContainsFunc(wanted, func(node *corev1.Node) bool { return node.Name == pod.Spec.NodeName })
		}
		desired = len(wanted)
	}
	for _, pod := range sim.List[*corev1.Pod](w.Cluster, "") {
		const restarted = "kubectl.kubernetes.io/restartedAt"
		switch {
		case pods.IsTerminating(pod) && (w.kind == "StatefulSet" || w.kind == "DaemonSet"):
			return fmt.Sprintf("%s does not end", pod.Name)
		case !pods.IsActive(pod), isUnwanted(pod) && pods.IsReady(pod):
		case isUnwanted(pod):
			return fmt.Sprintf("%s is not ready", pod.Name)
		case !reflect.DeepEqual(needs(&pod.Spec), needs(&current.Spec)) || pod.Annotations[restarted] != current.Annotations[restarted]:
			return fmt.Sprintf("%s is old", pod.Name)
		case pods.IsReady(pod):
			active++
			ready++
		default:
			active++
		}
	}
	// A ready pod that a scale-down has yet to delete does not replace a pod that is not ready.
	if ready != desired || active != desired {
		return fmt.Sprintf("%d of %d pods are ready, and %d are desired", ready, active, desired)
	}
	return ""
}

// needs returns what the actions change in a template.
func needs(pod *corev1.PodSpec) []any {
	c, claim := pod.Containers[0], slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == "files" })
	tolerates := slices.ContainsFunc(pod.Tolerations, func(t corev1.Toleration) bool { return t.Key == "gpu" })
	return []any{c.Image, tolerates, c.EnvFrom, c.Ports, c.Resources.Requests.Cpu().Value(), pod.NodeSelector, claim}
}
