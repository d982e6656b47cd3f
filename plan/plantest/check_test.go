package plantest_test

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

// drawingStart makes a Subject cheap: it draws only its workload.
func drawingStart(subject plantest.Subject) plantest.Subject {
	subject.Draw = func(*rapid.T) plantest.Snapshot {
		workload := generic.DeepCopy(subject.Start[0])
		workload.SetUID("uid-of-the-workload")
		return plantest.NewSnapshot(nil, workload)
	}
	return subject
}

// wrappedScope has one edit and no fault. The wrapper has the Observes and ObservesAll of declared.
func wrappedScope(subject plantest.Subject, change plannertest.Bug, declared workloads.Kind) plantest.Scope {
	wrapper := func(kind workloads.Kind) workloads.Kind {
		planner := kind.Plan
		kind.Observes, kind.ObservesAll = append(kind.Observes, declared.Observes...), declared.ObservesAll
		kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			return change(planner, workload, observed)
		}
		return kind
	}
	return plantest.Scope{Subject: plantest.Wrap(drawingStart(subject), wrapper), Budget: plantest.Budget{Edits: 1}}
}

func warnsIf(isOn func(*appsv1.ReplicaSet, workloads.Observed) bool) plannertest.Bug {
	return plannertest.Spoil(func(workload plan.Object, observed workloads.Observed, result *workloads.Result) {
		if isOn(workload.(*appsv1.ReplicaSet), observed) {
			result.Events = append(result.Events, plan.Warning("On", "the wrapper is on"))
		}
	})
}

// switchedBy has a wrapper that acts while the ReplicaSet has the annotation "on".
func switchedBy(budget int, edits ...plantest.Edit) plantest.Scope {
	isOn := func(rs *appsv1.ReplicaSet, _ workloads.Observed) bool { return rs.Annotations["on"] != "" }
	scope := wrappedScope(plantest.ReplicaSets(), warnsIf(isOn), workloads.Kind{})
	scope.Edits, scope.Budget.Edits = edits, budget
	return scope
}

func annotating(name, key string) plantest.Edit {
	return plantest.EditOf("annotate", name, func(rs *appsv1.ReplicaSet) { metav1.SetMetaDataAnnotation(&rs.ObjectMeta, key, "1") })
}

func TestCheckEffects(t *testing.T) {
	const idleWrapper = "the wrapper never changes a plan"
	on := annotating("web", "on")
	off := plantest.EditOf("switch off", "web", func(rs *appsv1.ReplicaSet) { rs.Annotations = nil })
	unselect := plantest.EditOf("relabel", "web", func(rs *appsv1.ReplicaSet) { rs.Spec.Template.Labels = nil })
	labelPod := plantest.EditOf("label", "web-*", func(pod *corev1.Pod) { pod.Labels["busy"] = "true" })

	wrongStatus := switchedBy(1, on, plantest.EditOf("complete", "train", func(job *batchv1.Job) {
		job.Status.Conditions = []batchv1.JobCondition{{Type: batchv1.JobComplete, Status: corev1.ConditionTrue}}
	}))
	wrongStatus.Start = append(wrongStatus.Start, plantest.Jobs().Start[0])

	onTuesday := warnsIf(func(_ *appsv1.ReplicaSet, observed workloads.Observed) bool {
		return observed.Now.Weekday() == time.Tuesday
	})
	remembers := plannertest.Spoil(func(_ plan.Object, _ workloads.Observed, result *workloads.Result) { result.Memory = "on" })
	onlyCleanup := plantest.WrapperScope(plantest.Jobs(), func(kind workloads.Kind) workloads.Kind {
		cleanup := kind.Cleanup
		kind.Cleanup = func(owner metav1.TypeMeta) workloads.Kind { return cleanup(owner) }
		return kind
	})

	for name, test := range map[string]struct {
		scope plantest.Scope
		want  string // empty if there is no mistake
	}{
		"switched on":              {switchedBy(1, on), ""},
		"a misspelled switch":      {switchedBy(1, annotating("web", "no")), idleWrapper},
		"no budget":                {switchedBy(0, on), "Budget.Edits is 0"},
		"an edit after another":    {switchedBy(2, on, off), ""},
		"too little budget":        {switchedBy(1, on, off), `"switch off" is never stored, because it changes nothing`},
		"a refused edit":           {switchedBy(1, on, unselect), "spec.template.metadata.labels"},
		"a refused status":         {wrongStatus, "SuccessCriteriaMet"},
		"a wildcard with a match":  {switchedBy(1, on, labelPod), ""},
		"a wildcard without match": {switchedBy(1, annotating("web-*", "on")), `no ReplicaSet has a name like "web-*"`},
		"an idle built-in edit":    {switchedBy(1, on, plantest.ReplicaSets().Edits[1]), ""},
		"with Calendar":            {wrappedScope(withCalendar(plantest.ReplicaSets()), onTuesday, workloads.Kind{}), ""},
		"without Calendar":         {wrappedScope(plantest.ReplicaSets(), onTuesday, workloads.Kind{}), idleWrapper},
		"only a Memory":            {wrappedScope(plantest.ReplicaSets(), remembers, workloads.Kind{}), idleWrapper},
		"only Cleanup":             {onlyCleanup, ""},
		"no wrapper":               {plantest.Scope{Subject: plantest.Jobs()}, ""},
	} {
		err := plantest.CheckEffects(test.scope, 10)
		if (err == nil) != (test.want == "") || !strings.Contains(fmt.Sprint(err), test.want) {
			t.Errorf("%s: got %v, want %q", name, err, test.want)
		}
	}
}

// Wrap rewrites the updates of a plan, and that must not count as the work of the wrapper.
func TestCheckFindsIdleWrappers(t *testing.T) {
	for name, subject := range plannertest.Subjects {
		if plantest.CheckEffects(plannertest.WithFaults(wrap(subject, unchanged)), 2) == nil {
			t.Errorf("%s: a wrapper that does nothing passes", name)
		}
	}
}

func listing(kind string, declared workloads.Kind) plantest.Scope {
	hasNone := func(_ *appsv1.ReplicaSet, observed workloads.Observed) bool { return len(observed.List(kind)) == 0 }
	return wrappedScope(plantest.ReplicaSets(), warnsIf(hasNone), declared)
}

// readingPodsOf has a wrapper that looks for a pod, beside the ReplicaSet db.
func readingPodsOf(app string, observesAll ...string) plantest.Scope {
	subject, db := plantest.ReplicaSets(), plantest.ReplicaSets().Start[0].(*appsv1.ReplicaSet)
	db.Name, db.Spec.Selector.MatchLabels["app"], db.Spec.Template.Labels["app"] = "db", "db", "db"
	subject.Start = append(subject.Start, db)
	hasPod := func(_ *appsv1.ReplicaSet, observed workloads.Observed) bool {
		return slices.ContainsFunc(observed.List("Pod"), func(pod plan.Object) bool { return pod.GetLabels()["app"] == app })
	}
	return wrappedScope(subject, warnsIf(hasPod), workloads.Kind{ObservesAll: observesAll})
}

// rebuildingDeletions has a wrapper that shows a policy, and loses the resourceVersions of
// deletions.
func rebuildingDeletions(policy statefulset.Policy, annotation string) plantest.Scope {
	rebuilds := plannertest.Actions(func(action plan.Action) plan.Action {
		if deletion, deletes := action.(plan.Delete); deletes {
			return plan.Delete{Object: deletion.Object, Reason: "the wrapper agrees", Events: deletion.Events}
		}
		return action
	})
	change := func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		if annotation != "" {
			workload = generic.DeepCopy(workload)
			workload.SetAnnotations(map[string]string{workloads.PolicyAnnotation: annotation})
		}
		return rebuilds(planner, workload, observed)
	}
	scope := wrappedScope(plantest.StatefulSets(appsv1.ParallelPodManagement), change, workloads.Kind{})
	scope.Policy = policy
	return scope
}

// Each case runs in a process of its own, since some fail on purpose.
func TestCheck(t *testing.T) {
	besidePod := readingPodsOf("db")
	besidePod.Start[1] = &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "db-0", Labels: map[string]string{"app": "db"}},
		Spec:       workloads.Template(besidePod.Start[1]).Spec,
	}
	for name, test := range map[string]struct {
		scope plantest.Scope
		want  string // empty if the test passes
	}{
		"an idle edit":            {switchedBy(0, annotating("web", "on")), "is never stored"},
		"not observed":            {listing("Node", workloads.Kind{}), `add "Node" to Observes`},
		"observed with its group": {listing("Backup", workloads.Kind{Observes: []string{"Backup.example.com"}}), ""},
		"its own pods":            {readingPodsOf("web"), ""},
		"foreign pods":            {readingPodsOf("db"), `add "Pod" to ObservesAll`},
		"a foreign pod in Start":  {besidePod, `add "Pod" to ObservesAll`},
		"all pods":                {readingPodsOf("db", "Pod", "ReplicaSet"), ""},
		"all of an unknown kind":  {readingPodsOf("db", "Pods"), `ObservesAll names the kind "Pods"`},
		"no hold":                 {rebuildingDeletions(statefulset.Policy{}, ""), ""},
		"a hold":                  {rebuildingDeletions(statefulset.Policy{Hold: "busy"}, ""), "guarantee Hold"},
		"a hold of the wrapper":   {rebuildingDeletions(statefulset.Policy{}, "hold: busy"), "guarantee Hold"},
	} {
		t.Run(name, func(t *testing.T) {
			if os.Getenv("PLANTEST_FAIL") != "" {
				plantest.Check(t, test.scope)
				return
			}
			only := "-test.run=^" + strings.Replace(t.Name(), "/", "$/^", 1) + "$/(histories|setup)"
			child := exec.Command(os.Args[0], only, "-test.v", "-rapid.checks=30", "-rapid.shrinktime=0s")
			child.Env = append(os.Environ(), "PLANTEST_FAIL=check")
			output, _ := child.CombinedOutput()
			hasPassed := strings.Contains(string(output), "PASS: "+t.Name()+"/setup")
			if hasPassed != (test.want == "") || !strings.Contains(string(output), test.want) {
				t.Errorf("want %q, got:\n%s", test.want, output)
			}
		})
	}
}
