package play

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// metered returns a planner that counts its work. Of the objects of several workloads, it looks
// closely only at its own.
func (s *scene) metered(kind workloads.Kind) workloads.Kind {
	planner, mayNarrow := kind.Plan, len(s.members) > 1 && !s.isCustom(kind.Name)
	kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		list, isNarrow := observed.List, false
		observed.List = func(kind string) []plan.Object {
			found := list(kind)
			s.work += len(found) / len(s.members)
			if kind == "Pod" && mayNarrow {
				found, isNarrow = s.podsFor(workload, list, found)
			}
			return found
		}
		result, err := planner(s.planned(workload), observed)
		if isNarrow {
			// The host repeats a plan that waits after each write in the namespace, since it may
			// wait for another workload. This plan has seen no other workload.
			result.Actions = slices.DeleteFunc(result.Actions, func(action plan.Action) bool {
				_, isWait := action.(plan.Wait)
				return isWait
			})
		}
		return result, err
	}
	return kind
}

// podsFor narrows the pods of a namespace down, if it can: see [objects.PodsFor].
func (s *scene) podsFor(
	workload plan.Object, list func(kind string) []plan.Object, all []plan.Object,
) (found []plan.Object, isNarrow bool) {
	namesOf := func(uid types.UID) []string { return s.podNames[controller{workload.GetNamespace(), uid}] }
	if len(namesOf("")) > len(all)/4 { // to look them up would take longer than the plan
		return all, false
	}
	byName := func(pod plan.Object, name string) int { return strings.Compare(pod.GetName(), name) }
	found, isNarrow = objects.PodsFor(workload, list, func(uid types.UID) (own []plan.Object) {
		for _, name := range namesOf(uid) {
			at, exists := slices.BinarySearchFunc(all, name, byName)
			if exists && objects.ControllerOf(all[at]) == uid {
				own = append(own, all[at])
			}
		}
		return own
	})
	if !isNarrow {
		return all, false
	}
	return found, true
}

type controller struct {
	namespace string
	uid       types.UID
}

// notePod keeps the sorted names of the pods that each controller has ever had.
func (s *scene) notePod(write sim.Write) {
	if pod, isPod := write.After.(*corev1.Pod); isPod {
		of := controller{pod.Namespace, objects.ControllerOf(pod)}
		if at, isKnown := slices.BinarySearch(s.podNames[of], pod.Name); !isKnown {
			s.podNames[of] = slices.Insert(s.podNames[of], at, pod.Name)
		}
	}
}
