package daemonset_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/daemonset"
)

func TestNodeOf(t *testing.T) {
	requiring := func(term corev1.NodeSelectorTerm) *corev1.Pod {
		return &corev1.Pod{Spec: agent(requires(term)).Spec.Template.Spec}
	}
	boundElsewhere := daemonset.NewPod(agent(), "n1")
	boundElsewhere.Spec.NodeName = "n2"
	twoNames := onName(corev1.NodeSelectorOpIn, "n1")
	twoNames.MatchFields[0].Values = []string{"n1", "n2"}

	for name, test := range map[string]struct {
		pod  *corev1.Pod
		want string
	}{
		"a new daemon pod":        {daemonset.NewPod(agent(), "n1"), "n1"},
		"a bound pod":             {&corev1.Pod{Spec: corev1.PodSpec{NodeName: "n1"}}, "n1"},
		"bound to another node":   {boundElsewhere, "n2"},
		"nil":                     {nil, ""},
		"no affinity":             {&corev1.Pod{}, ""},
		"an empty affinity":       {&corev1.Pod{Spec: corev1.PodSpec{Affinity: &corev1.Affinity{}}}, ""},
		"an affinity for a label": {requiring(onLabel("zone", corev1.NodeSelectorOpIn, "a")), ""},
		"an excluded node":        {requiring(onName(corev1.NodeSelectorOpNotIn, "n1")), ""},
		"a choice of nodes":       {requiring(twoNames), ""},
	} {
		if got := daemonset.NodeOf(test.pod); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
