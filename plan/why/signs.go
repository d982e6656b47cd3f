package why

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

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
			sign.Times, sign.Rules = 1, append(sign.Rules, signRules.names[i])
			if at := slices.IndexFunc(all, isAlike); at >= 0 {
				if hasFailedLater(cluster.Get(sign.Object), cluster.Get(all[at].Object)) {
					sign.Times, all[at] = all[at].Times, sign
				}
				all[at].Times++
				continue
			}
			all = append(all, sign)
		}
	}
	slices.SortStableFunc(all, func(a, b *finding.Finding) int { return pods.FalseFirst(a.Minor, b.Minor) })
	return all
}

// hasFailedLater reports whether both objects are failed pods, and the first has failed last. Only
// the latest failure shows whether a series goes on.
func hasFailedLater(obj, other plan.Object) bool {
	a, _ := obj.(*corev1.Pod)
	b, _ := other.(*corev1.Pod)
	return a != nil && b != nil && a.Status.Phase == corev1.PodFailed && b.Status.Phase == corev1.PodFailed &&
		subject.LastChange(a).After(subject.LastChange(b))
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
			found.Signs = append(found.Signs, finding.Step{Object: sign.Object, State: sign.WithWholeLine(sign.Summary())})
			found.Rules = append(found.Rules, sign.Rules...)
			found.Minor = found.Minor && sign.Minor
		}
	}
	return found
}
