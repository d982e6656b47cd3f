package statefulset_test

import (
	"math"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/statefulset"
)

func TestSteerRank(t *testing.T) {
	for _, tt := range []struct {
		name, pods     string
		ranks          []int // one for each pod
		maxUnavailable int
		vetoed, want   string
	}{
		{name: "the lowest rank is first", pods: "ooo", ranks: []int{2, 1, 3}, want: "a-1"},
		{name: "then the highest ordinal", pods: "ooo", ranks: []int{1, 1, 2}, maxUnavailable: 3, want: "a-1 a-0 a-2"},
		{name: "any number is a rank", pods: "ooo", ranks: []int{math.MinInt, 0, math.MaxInt}, want: "a-0"},
		{name: "a leader is still last", pods: "Loo", ranks: []int{1, 2, 3}, want: "a-1"},
		{name: "leaders have ranks", pods: "LLn", ranks: []int{1, 2, 0}, want: "a-0"},
		{name: "a hold is skipped", pods: "Hoo", ranks: []int{1, 2, 3}, want: "a-1"},
		{name: "held pods are named by rank", pods: "HH", ranks: []int{1, 2}, want: "held:a-0"},
		{name: "a veto is skipped", pods: "ooo", ranks: []int{1, 2, 3}, vetoed: "a-0", want: "a-1"},
		{name: "the order of the zones wins", pods: "oo o", ranks: []int{2, 3, 1}, want: "a-0"},
		{name: "a pod that is down is first", pods: "oxo", ranks: []int{1, 3, 2}, want: "a-1"},
		{name: "so is a pod between two crashes", pods: "ojo", ranks: []int{1, 3, 2}, want: "a-1"},
		{name: "broken pods have ranks", pods: "sss", ranks: []int{2, 1, 3}, want: "a-1"},
	} {
		app := application(tt.pods, parallel)
		app.MaxUnavailable = tt.maxUnavailable
		factsOf := app.Facts
		app.Facts = func(pod *corev1.Pod) statefulset.PodFacts {
			facts := factsOf(pod)
			facts.Rank = tt.ranks[slices.Index(app.Pods, pod)]
			return facts
		}
		app.Veto = func(pod *corev1.Pod, _ []*corev1.Pod) string {
			if pod.Name == tt.vetoed {
				return "it has the last replica"
			}
			return ""
		}
		if got := summary(steer(t, app)); got != tt.want {
			t.Errorf("%s: got %q, want %q", tt.name, got, tt.want)
		}
	}
}
