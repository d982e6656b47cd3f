package vetotest

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/statefulset"
)

// This file tests the test. Do not copy it.

func TestMain(m *testing.M) { plannertest.Main(m) }

func TestMutants(t *testing.T) {
	for name, plantBug := range map[string]func(*statefulset.Application){
		"has no Veto":  func(app *statefulset.Application) { app.Veto = nil },
		"has no Facts": func(app *statefulset.Application) { app.Facts = nil },
		"takes no pod for behind": func(app *statefulset.Application) {
			app.Facts = func(pod *corev1.Pod) statefulset.PodFacts {
				return statefulset.PodFacts{Behind: pod.Labels["state"] == "lagging"}
			}
		},
		"forgets the pods that are down": func(app *statefulset.Application) {
			veto := app.Veto
			app.Veto = func(pod *corev1.Pod, _ []*corev1.Pod) string { return veto(pod, nil) }
		},
		"vetoes each pod": func(app *statefulset.Application) {
			app.Veto = func(*corev1.Pod, []*corev1.Pod) string { return "it may have a replica" }
		},
	} {
		property := keepsAReplica(func(app statefulset.Application, shards [][]string) statefulset.Application {
			app = withShards(app, shards)
			plantBug(&app)
			return app
		})
		if !plannertest.Finds(plantest.Rule{Check: property}, 100) {
			t.Errorf("the test passes for an operator that %s", name)
		}
	}
}
