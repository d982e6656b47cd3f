package why

import (
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
)

// signsOf returns one sign of each kind that the objects show. Its Times counts the objects.
func signsOf(cluster *subject.Cluster, related ...plan.Object) (all []*finding.Finding) {
	for i, findSign := range signRules.rules {
		for _, obj := range related {
			sign := findSign(object{obj, cluster}).At(obj)
			if sign == nil {
				continue
			}
			isAlike := func(other *finding.Finding) bool {
				return other.Reason == sign.Reason && other.Object.Kind == sign.Object.Kind && other.Minor == sign.Minor
			}
			if at := slices.IndexFunc(all, isAlike); at >= 0 {
				all[at].Times++
				continue
			}
			sign.Times, sign.Rules = 1, append(sign.Rules, signRules.names[i])
			all = append(all, sign)
		}
	}
	slices.SortStableFunc(all, func(a, b *finding.Finding) int { return pods.FalseFirst(a.Minor, b.Minor) })
	return all
}

// withSigns shows the signs that a concluded finding does not cover. A finding can explain a sign,
// but it cannot drop one.
func withSigns(found *finding.Finding, signs []*finding.Finding) *finding.Finding {
	for _, sign := range signs {
		if sign.Times > 1 && sign.Object.Kind != "Node" {
			sign.Add("%d %s show this", sign.Times, text.Plural(strings.ToLower(sign.Object.Kind)))
		}
		switch {
		case found.IsPlainDone():
			found = found.But(sign)
		case !found.Covers(sign):
			found.Signs = append(found.Signs, finding.Step{Object: sign.Object, State: sign.Summary()})
			found.Rules = append(found.Rules, sign.Rules...)
			found.Minor = found.Minor && sign.Minor
		}
	}
	return found
}
