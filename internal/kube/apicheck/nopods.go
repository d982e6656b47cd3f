package apicheck

import (
	"cmp"
	"reflect"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
)

// These mistakes pass [Errors] and the planner, and still leave a workload without pods.

// InvalidClaimNames returns the claim templates whose names are not valid for a volume of a pod.
func InvalidClaimNames(set *appsv1.StatefulSet) (errs field.ErrorList) {
	for i, claim := range set.Spec.VolumeClaimTemplates {
		if err := dnsLabel(claim.Name); err != nil {
			err.Field = at("spec.volumeClaimTemplates[%d].metadata.name", i).String()
			errs = append(errs, err)
		}
	}
	return shorten(errs)
}

// ImpossibleAffinity returns what is invalid in the required node affinity of a DaemonSet, if no
// node could ever meet that affinity. With one possible term, the DaemonSet can still get pods.
func ImpossibleAffinity(ds *appsv1.DaemonSet) field.ErrorList {
	required := nodematch.RequiredAffinity(&ds.Spec.Template.Spec)
	if required == nil || slices.ContainsFunc(required.NodeSelectorTerms, isPossible) {
		return nil
	}
	w := &walker{root: ds, steps: []step{{"spec.template.spec.affinity.nodeAffinity", -1}}}
	w.enter(step{"requiredDuringSchedulingIgnoredDuringExecution", -1}, reflect.ValueOf(required).Elem())
	return shorten(w.errs)
}

// isPossible tries a term on a node that is made for it.
func isPossible(term corev1.NodeSelectorTerm) bool {
	node := &corev1.Node{}
	node.Labels, _ = nodematch.LabelsFor(term.MatchExpressions, nil) // after a contradiction, no labels match
	delete(node.Labels, "")                                          // each label of a real node has a key
	fields, _ := nodematch.LabelsFor(term.MatchFields, nil)
	node.Name = cmp.Or(fields[metav1.ObjectNameField], "any")
	return nodematch.Matches(&corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{term}}, node)
}
