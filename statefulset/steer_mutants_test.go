package statefulset_test

import (
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/statefulset"
)

// steerMutant is Steer, or its operator, with one mistake.
type steerMutant struct {
	name    string
	mistake func(*model)
	// scope is searched for the mistake. Without a scope, the histories have to find it.
	scope steeredScope
}

// checkSteering checks the guarantee that the test is named after. All tests share one run.
func checkSteering(t *testing.T, mutants ...steerMutant) {
	t.Helper()
	name := strings.TrimPrefix(t.Name(), "TestGuaranteeSteer")
	for _, found := range []failures{searchedSteering().failures, playedSteering()} {
		if found[name] != "" {
			t.Errorf("guarantee Steer%s: %s", name, found[name])
		}
	}
	if testing.Short() {
		return
	}
	for _, mutant := range mutants {
		t.Run("catches a planner that "+mutant.name, func(t *testing.T) {
			found := failures{}
			if mutant.scope.pods != "" {
				m := newModel(mutant.scope)
				mutant.mistake(m)
				m.search(2, found, name)
			} else {
				for seed := uint64(0); seed < 500 && found[name] == ""; seed++ {
					playSteering(seed, mutant.mistake, found)
				}
			}
			if found[name] == "" {
				t.Errorf("guarantee Steer%s misses the mistake", name)
			}
		})
	}
}

func mutatingInput(change func(*statefulset.Application)) func(*model) {
	return func(m *model) {
		m.steer = func(app statefulset.Application) (plan.Result, error) {
			change(&app)
			return statefulset.Steer(app)
		}
	}
}

func seeingSet(change func(*appsv1.StatefulSet)) func(*model) {
	return mutatingInput(func(app *statefulset.Application) { change(app.StatefulSets[0]) })
}

func seeing(change func(*corev1.Pod)) func(*model) {
	return mutatingInput(func(app *statefulset.Application) {
		for i, pod := range app.Pods {
			app.Pods[i] = pod.DeepCopy()
			change(app.Pods[i])
		}
	})
}

func seeingContainers(change func(*corev1.ContainerStatus)) func(*model) {
	return seeing(func(pod *corev1.Pod) {
		for i := range pod.Status.ContainerStatuses {
			change(&pod.Status.ContainerStatuses[i])
		}
	})
}

func mutatingPlan(change func(*plan.Result)) func(*model) {
	return func(m *model) {
		m.steer = func(app statefulset.Application) (plan.Result, error) {
			result, err := statefulset.Steer(app)
			change(&result)
			return result, err
		}
	}
}

func droppingWaits(blocker plan.Blocker) func(*model) {
	return mutatingPlan(func(result *plan.Result) {
		result.Actions = slices.DeleteFunc(result.Actions, func(a plan.Action) bool {
			wait, isWait := a.(plan.Wait)
			return isWait && wait.For == blocker
		})
	})
}

// waitingForAllPods deletes nothing while a pod is not ready.
func waitingForAllPods(m *model) {
	m.steer = func(app statefulset.Application) (plan.Result, error) {
		if slices.ContainsFunc(app.Pods, func(pod *corev1.Pod) bool { return pod.Status.Conditions[0].Status != "True" }) {
			return plan.Result{Actions: []plan.Action{plan.Wait{For: plan.WaitPodReady}}}, nil
		}
		return statefulset.Steer(app)
	}
}

// sortingAsText shows Steer the pods under the ordinals that their names have as text.
func sortingAsText(m *model) {
	rank := map[string]string{"a-10": "a-9", "a-11": "a-10", "a-9": "a-11"}
	m.steer = func(app statefulset.Application) (plan.Result, error) {
		for _, pod := range app.Pods {
			pod.Name = rank[pod.Name]
		}
		result, err := statefulset.Steer(app)
		for i, a := range result.Actions {
			if deletion, is := a.(plan.Delete); is {
				deletion.Object.Name = strings.TrimPrefix(string(deletion.Object.UID), "uid-")
				result.Actions[i] = deletion
			}
		}
		return result, err
	}
}
