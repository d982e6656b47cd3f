package plantest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Four ReplicaSets of one pod share two pods. Each share is rounded up, and only one ReplicaSet
// makes up for that.
func TestOrderAllowsSharesThatAreRoundedUp(t *testing.T) {
	subject := plantest.Strict(plantest.Deployments())
	d := subject.Start[0].(*appsv1.Deployment).DeepCopy()
	d.UID, d.Spec.Replicas = "uid-of-web", new(int32(1))
	owner := *metav1.NewControllerRef(d, appsv1.SchemeGroupVersion.WithKind("Deployment"))
	var sets []plan.Object
	for i := range 4 {
		d.Spec.Template.Spec.Containers[0].Image = fmt.Sprint("web:", i)
		sets = append(sets, &appsv1.ReplicaSet{
			ObjectMeta: metav1.ObjectMeta{
				Namespace: d.Namespace, Name: fmt.Sprint("web-", i), Labels: d.Spec.Template.Labels,
				OwnerReferences: []metav1.OwnerReference{owner},
				Annotations: map[string]string{
					"deployment.kubernetes.io/revision":         fmt.Sprint(i + 1),
					"deployment.kubernetes.io/desired-replicas": "3",
					"deployment.kubernetes.io/max-replicas":     "4",
				},
			},
			Spec:   appsv1.ReplicaSetSpec{Replicas: new(int32(1)), Selector: d.Spec.Selector, Template: *d.Spec.Template.DeepCopy()},
			Status: appsv1.ReplicaSetStatus{Replicas: 1, ReadyReplicas: 1, AvailableReplicas: 1},
		})
	}
	at := plantest.NewSnapshot(nil, d, sets...)
	result, err := subject.Plan(at)
	if err == nil {
		err = subject.Order(at, result)
	}
	if err != nil {
		t.Error(err)
	}
}

func TestRulesSkipAnEditThatDoesNotFit(t *testing.T) {
	subject := plantest.Wrap(plantest.Deployments(), func(kind workloads.Kind) workloads.Kind { return kind })
	subject.Edits = []plantest.Edit{plantest.EditOf("set maxSurge to 0", "web", func(d *appsv1.Deployment) {
		d.Spec.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(0)) // a drawn maxUnavailable may be 0, too
	})}
	if plannertest.Finds(plantest.Rules(subject)[0], 300) {
		t.Error("a wrapper that does nothing fails")
	}
}

// Without Wrap, a Step cannot know whether a wrapper has filled in an unset podManagementPolicy.
func TestStepWithUnsetPodManagementPolicy(t *testing.T) {
	unset := fromManifest("StatefulSet", "spec: {podManagementPolicy: null}")
	ordered := fromManifest("StatefulSet", "spec: {podManagementPolicy: OrderedReady}")
	for name, test := range map[string]struct {
		rules       plantest.Subject
		checksOrder bool
	}{
		"unset":            {rules: unset},
		"unset, with Wrap": {rules: plantest.Wrap(unset, showing()), checksOrder: true},
		"OrderedReady":     {rules: ordered, checksOrder: true},
	} {
		subject := plantest.Wrap(test.rules, showing(merging("spec: {podManagementPolicy: Parallel}")))
		subject.Step = test.rules.Step
		output := outputOfStates(t, subject)
		switch {
		case test.checksOrder && !strings.Contains(output, "guarantee OrderedReady"):
			t.Errorf("%s: want a broken order, got %q", name, output)
		case !test.checksOrder && output != "":
			t.Errorf("%s: a false alarm: %s", name, output)
		}
	}
}

// The names of Jobs count minutes, and the next run of an interval may be later in this minute. A
// planner would take a Job of that name for the run, at a time for which it has set no Wake.
func TestNoJobIsDrawnForTheNextRunOfAnInterval(t *testing.T) {
	name := fmt.Sprint("tick-", plantest.Epoch.Unix()/60)
	drawn := map[bool]int{} // Jobs of this minute, by whether the schedule is an interval
	snapshots := rapid.Custom(plantest.CronJobs().Draw)
	for seed := range 300 {
		at := snapshots.Example(seed)
		if slices.ContainsFunc(at.List("Job"), func(job plan.Object) bool { return job.GetName() == name }) {
			drawn[strings.HasPrefix(at.Workload.(*batchv1.CronJob).Spec.Schedule, "@every ")]++
		}
	}
	if drawn[true] > 0 || drawn[false] == 0 {
		t.Errorf("%s was drawn for %d intervals and %d other schedules, want it only for the others", name, drawn[true], drawn[false])
	}
}

// The first failed pod goes with an event, and starts the back-off. The update deletes the second,
// since its node is to get no new pod.
func TestOneEventForTheFailedPodsOfANode(t *testing.T) {
	subject := plantest.Strict(plantest.DaemonSets())
	ds := subject.Start[0].(*appsv1.DaemonSet).DeepCopy()
	ds.UID = "uid-of-web"
	ds.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateDaemonSet{
		MaxSurge: new(intstr.FromInt32(1)), MaxUnavailable: new(intstr.FromInt32(0)),
	}
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node-1"}}
	node.Spec.Taints = []corev1.Taint{{Key: "dedicated", Effect: corev1.TaintEffectNoSchedule}}
	others := []plan.Object{node}
	for _, name := range []string{"web-a", "web-b"} {
		pod := daemonset.NewPod(ds, node.Name)
		pod.Name, pod.UID, pod.Spec.NodeName, pod.Status.Phase = name, types.UID(name), node.Name, corev1.PodFailed
		pod.Labels[appsv1.ControllerRevisionHashLabelKey] = "old"
		pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(ds, appsv1.SchemeGroupVersion.WithKind("DaemonSet"))}
		others = append(others, pod)
	}
	at := plantest.NewSnapshot(nil, ds, others...)
	first, err := subject.Plan(at)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := at.Server.Send(at.Now, first.Actions[0]); err != nil { // the revision
		t.Fatal(err)
	}
	result, err := subject.Plan(at)
	if err == nil {
		err = subject.Formulas(at, result)
	}
	if err != nil {
		t.Error(err)
	}
}
