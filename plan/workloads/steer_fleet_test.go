package workloads_test

import (
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan/workloads"
)

func TestSteeredFleet(t *testing.T) {
	ds := &appsv1.DaemonSet{}
	if fleet, err := workloads.SteeredFleet(ds); fleet.DaemonSet != nil || err != nil {
		t.Errorf("without the annotation: %v, %v", fleet, err)
	}
	ds.Name, ds.Annotations = "agent", map[string]string{workloads.SteerAnnotation: "{}"}
	if _, err := workloads.SteeredFleet(ds); !strings.Contains(fmt.Sprint(err), "to OnDelete") {
		t.Errorf("with RollingUpdate, the error is %v", err)
	}
	ds.Spec.UpdateStrategy.Type = appsv1.OnDeleteDaemonSetStrategyType
	for annotation, want := range map[string]string{
		"{}":                      "budget=1 ignore=false broken=0s pause= hold=.",
		"{maxUnavailable: 3}":     "budget=3 ",
		"{maxUnavailable: 10%}":   "budget=10% ",
		"{ignoreDownNodes: true}": "ignore=true",
		"{brokenAfter: 90s}":      "broken=1m30s",
		"{paused: true}":          "DaemonSet agent has paused: true",
		"{holdNodes: '!canary'}":  `hold=the node matches "!canary"`,
		"{holdNodes: pool=gpu}":   "hold=.",
		"holdNodes: !canary":      "holdNodes: put a selector that begins with ! in quotes",
		"{maxUnavailable: 0}":     "write paused: true",
		"{evict: true}":           `of DaemonSet agent: unknown field "evict"`,
	} {
		ds.Annotations[workloads.SteerAnnotation] = annotation
		fleet, err := workloads.SteeredFleet(ds)
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprintf("budget=%s ignore=%v broken=%v pause=%s hold=%s.", &fleet.MaxUnavailable,
				fleet.IgnoreDownNodes, fleet.BrokenAfter, fleet.Pause, fleet.Facts(&corev1.Node{}, nil).Hold)
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", annotation, got, want)
		}
	}
}
