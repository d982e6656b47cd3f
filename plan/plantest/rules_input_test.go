package plantest_test

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
)

func skipsDeleted(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
	if workload.GetDeletionTimestamp() != nil {
		return workloads.Result{}, nil
	}
	return planner(workload, observed)
}

func TestInvalidInputBehindAWrapper(t *testing.T) {
	swallows := func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		result, _ := planner(workload, workloads.Observed{Now: observed.Now, List: observed.List})
		return result, nil
	}
	swallowsItsOwn := func(_ plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		result, _ := workloads.ReplicaSet(replicaset.Policy{}).Plan(workload, observed)
		return result, nil
	}
	callsDirectly := func(_ plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		seen := replicaset.Observed{Now: observed.Now, Pods: objects.OfType[*corev1.Pod](observed.List("Pod"))}
		result, _ := replicaset.Plan(workload.(*appsv1.ReplicaSet), seen, replicaset.Policy{})
		return workloads.Result{Result: result.Result}, nil
	}
	writesIdleStatus := func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		if objects.Replicas(workload) != 0 || len(observed.List("Pod")) > 0 {
			return planner(workload, observed)
		}
		idle := workload.(*appsv1.ReplicaSet).DeepCopy()
		idle.Status = appsv1.ReplicaSetStatus{ObservedGeneration: idle.Generation, TerminatingReplicas: new(int32)}
		return workloads.Result{Result: plan.Result{Actions: []plan.Action{plan.UpdateStatus{Before: workload, After: idle}}}}, nil
	}
	const swallowed = "observed.now is invalid"
	builtIn := plantest.ReplicaSets()
	for name, test := range map[string]struct {
		subject plantest.Subject
		want    string
	}{
		"returns early":                        {subject: wrap(builtIn, skipsDeleted)},
		"returns early with its own status":    {subject: wrap(builtIn, writesIdleStatus)},
		"the inner wrapper returns early":      {subject: wrap(wrap(builtIn, skipsDeleted), unchanged)},
		"the outer wrapper returns early":      {subject: wrap(wrap(builtIn, unchanged), skipsDeleted)},
		"swallows the error":                   {subject: wrap(builtIn, swallows), want: swallowed},
		"the inner wrapper swallows the error": {subject: wrap(wrap(builtIn, swallows), skipsDeleted), want: swallowed},
		"swallows that of a direct call":       {subject: wrap(builtIn, callsDirectly), want: swallowed},
		"swallows that of its own planner":     {subject: wrap(builtIn, swallowsItsOwn), want: swallowed},
	} {
		t.Run(name, func(t *testing.T) {
			got := failureOf(ruleOf(test.subject, "invalid input is a field error"), 300)
			if !strings.Contains(got, test.want) || test.want == "" && got != "" {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}

// A wrapper validates its own settings before it calls the planner.
func TestInvalidSettingOfAWrapper(t *testing.T) {
	hidesTheMistake := func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		if workload.GetAnnotations()["size"] == "many" {
			return workloads.Result{}, nil
		}
		return planner(workload, observed)
	}
	const mistake = "metadata.annotations[size]"
	subject := wrap(plantest.ReplicaSets(), hidesTheMistake)
	subject.Invalid[mistake] = plantest.Change(func(rs *appsv1.ReplicaSet) { rs.Annotations = map[string]string{"size": "many"} })

	for name, subject := range map[string]plantest.Subject{"alone": subject, "behind another wrapper": wrap(subject, unchanged)} {
		if got := failureOf(ruleOf(subject, "invalid input is a field error"), 100); !strings.Contains(got, mistake+" is invalid") {
			t.Errorf("%s: got %q, want a failure that names %s", name, got, mistake)
		}
	}
}
