package nodematch

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

// requirements reads texts such as "zone In a b".
func requirements(texts ...string) (all []corev1.NodeSelectorRequirement) {
	for _, text := range texts {
		words := strings.Fields(text)
		operator := corev1.NodeSelectorOperator(words[1])
		all = append(all, corev1.NodeSelectorRequirement{Key: words[0], Operator: operator, Values: words[2:]})
	}
	return all
}

func TestMatches(t *testing.T) {
	node := &corev1.Node{}
	node.Labels = map[string]string{"zone": "a", "cores": "8"}
	for _, test := range []struct {
		terms [][]string
		want  bool
	}{
		{terms: [][]string{{"zone In a b"}}, want: true},
		{terms: [][]string{{"zone NotIn a"}}, want: false},
		{terms: [][]string{{"gpu NotIn a"}}, want: true},
		{terms: [][]string{{"zone Exists", "gpu DoesNotExist"}}, want: true},
		{terms: [][]string{{"cores Gt 7", "cores Lt 10"}}, want: true},
		{terms: [][]string{{"cores Gt 8"}}, want: false},
		{terms: [][]string{{"cores Lt 8"}}, want: false},
		{terms: [][]string{{"zone Lt 1"}}, want: false},
		{terms: [][]string{{"zone In a", "gpu Exists"}}, want: false},
		{terms: [][]string{{"gpu Exists"}, {"zone In a"}}, want: true},
		{terms: [][]string{{}}, want: false},
	} {
		var terms []corev1.NodeSelectorTerm
		for _, term := range test.terms {
			terms = append(terms, corev1.NodeSelectorTerm{MatchExpressions: requirements(term...)})
		}
		if got := Matches(&corev1.NodeSelector{NodeSelectorTerms: terms}, node); got != test.want {
			t.Errorf("%q: got %t, want %t", test.terms, got, test.want)
		}
	}
}

func TestToleration(t *testing.T) {
	taint := &corev1.Taint{Key: "pool", Value: "db", Effect: corev1.TaintEffectNoSchedule}
	for toleration, want := range map[corev1.Toleration]bool{
		{Key: "pool", Value: "db"}:                      true,
		{Key: "pool", Value: "web"}:                     false,
		{Key: "pool", Value: "db", Effect: "NoExecute"}: false,
		{Key: "pool", Operator: "Exists"}:               true,
		{Key: "gpu", Operator: "Exists"}:                false,
		{Operator: "Exists"}:                            true,
	} {
		pod := &corev1.PodSpec{Tolerations: []corev1.Toleration{toleration}}
		if got := Toleration(pod, taint) != nil; got != want {
			t.Errorf("%+v: got %t, want %t", toleration, got, want)
		}
	}
}
