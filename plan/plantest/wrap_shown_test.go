package plantest_test

import (
	"errors"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// A rule that a user sets after Wrap may change the snapshot, and then call the previous rule.
func TestHintNamesOnlyTheChangesOfTheWrapper(t *testing.T) {
	node := func(name, zone string) *corev1.Node {
		return &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, UID: "node", Labels: map[string]string{"zone": zone}}}
	}
	load := func(at *plantest.Snapshot, obj plan.Object) {
		if err := at.Server.Load(obj); err != nil {
			t.Fatal(err)
		}
	}
	setLimit := func(ds *appsv1.DaemonSet) { setSpec(ds, rollingUpdateStrategy("maxUnavailable: 2")) }
	changesOfRules := map[string]func(*plantest.Snapshot){
		"nothing":        func(*plantest.Snapshot) {},
		"the workload":   plantest.Change(setLimit),
		"the UID":        plantest.Change(func(ds *appsv1.DaemonSet) { ds.UID = "other" }),
		"another object": func(at *plantest.Snapshot) { load(at, node("node-1", "b")) },
		"the time":       func(at *plantest.Snapshot) { at.Now = at.Now.Add(time.Hour) },
		"the stored workload": func(at *plantest.Snapshot) {
			ds := generic.DeepCopy(at.Workload).(*appsv1.DaemonSet)
			setLimit(ds)
			load(at, ds)
		},
		"another namespace": func(at *plantest.Snapshot) {
			load(at, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "other", Name: "db-0"}})
		},
	}
	delays := func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		observed.Now = plantest.Epoch.Add(-time.Minute)
		return planner(workload, observed)
	}
	const shows = " [the wrapper shows the planner "
	for name, test := range map[string]struct {
		wrapper plannertest.Bug
		hint    string
	}{
		"does nothing":     {unchanged, ""},
		"changes the spec": {showingSpec("minReadySeconds: 7"), shows + "DaemonSet web whose spec.minReadySeconds is 7, not unset]"},
		"hides a node":     {hiding("node-1"), shows + "no Node node-1]"},
		"changes the time": {delays, shows + "the time " + plantest.Epoch.Add(-time.Minute).String() + "]"},
	} {
		builtIn := plantest.DaemonSets()
		builtIn.Step = func(_, _ plantest.Snapshot) error { return errors.New("broken") }
		builtIn.Goal = func(plantest.Snapshot) error { return errors.New("broken") }
		subject := wrap(builtIn, test.wrapper)
		for changed, change := range changesOfRules {
			at := plantest.NewSnapshot(nil, builtIn.Start[0], node("node-1", "a"))
			change(&at)
			for _, err := range []error{subject.Step(at, at), subject.Goal(at)} {
				if want := "broken" + test.hint; err.Error() != want {
					t.Errorf("the rule changes %s, and the wrapper %s: got %q, want %q", changed, name, err, want)
				}
			}
		}
	}
}
