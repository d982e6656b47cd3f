package plantest

import (
	"errors"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func TestChangeOfUndoneIsFound(t *testing.T) {
	for name, change := range map[string]func([]plan.Undone){
		"nothing":   func([]plan.Undone) {},
		"an object": func(undone []plan.Undone) { undone[0].Action.(plan.Create).Object.SetName("other") },
		"a refusal": func(undone []plan.Undone) { undone[0].Refusal.Code = 500 },
		"the order": func(undone []plan.Undone) { undone[0], undone[1] = undone[1], undone[0] },
	} {
		kind := workloads.Kind{Plan: func(_ plan.Object, observed workloads.Observed) (workloads.Result, error) {
			change(observed.Undone)
			return workloads.Result{}, nil
		}}
		_, err := planWithCopies(kind, &corev1.Pod{}, workloads.Observed{Undone: []plan.Undone{
			{Action: plan.Create{Object: &corev1.Pod{}}, Refusal: &metav1.Status{Code: 403}},
			{Action: plan.Delete{}},
		}})
		if errors.Is(err, errChangedInput) == (name == "nothing") {
			t.Errorf("the planner changes %s: %v", name, err)
		}
	}
}
