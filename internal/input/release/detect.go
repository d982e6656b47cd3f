package release

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
)

// managers are the names of the tools behind the field managers of metadata.managedFields.
var managers = map[string]string{
	"kubectl-client-side-apply":     "kubectl",
	"kubectl":                       "server-side",
	"helm":                          "helm",
	"helm-controller":               "helm-controller",
	"argocd-controller":             "argocd",
	"argocd-application-controller": "argocd",
	"kustomize-controller":          "flux",
}

// managerOf returns the tool that has last applied an object, and its entry in managedFields. It
// looks only for one family, unless that is empty.
func managerOf(live plan.Object, want Family) (name string, newest *metav1.ManagedFieldsEntry) {
	if live == nil {
		return "", nil
	}
	for _, entry := range live.GetManagedFields() {
		tool, err := Parse(managers[entry.Manager])
		// "kubectl scale" also writes as "kubectl".
		isApplier := err == nil && entry.Subresource == "" && (tool.Family != ServerSide || isApply(entry))
		if isApplier && (want == "" || tool.Family == want) && (newest == nil || newest.Time.Before(entry.Time)) {
			name, newest = tool.Name, &entry
		}
	}
	return name, newest
}

func isApply(entry metav1.ManagedFieldsEntry) bool {
	return entry.Operation == metav1.ManagedFieldsOperationApply
}

// appliedWith returns the tool that most live objects were applied with, or "".
func appliedWith(steps []*Step, want Family) (name string) {
	votes := map[string]int{}
	for _, step := range steps {
		tool, _ := managerOf(step.Live, want)
		votes[tool]++
	}
	most := 0
	for _, tool := range tools {
		if votes[tool.Name] > most {
			name, most = tool.Name, votes[tool.Name]
		}
	}
	return name
}

// suggestedBy returns the tool that labels and annotations suggest.
func suggestedBy(steps []*Step) string {
	hasSign := func(isSign func(metav1.Object) bool) bool {
		return slices.ContainsFunc(steps, func(s *Step) bool { return isSign(s.Manifest) || s.Live != nil && isSign(s.Live) })
	}
	// A chart that Argo CD or Flux applies still has the labels of Helm. And many charts have
	// annotations for those two, for the users of all.
	isChart := hasSign(hasHelmSign)
	switch {
	case hasSign(func(obj metav1.Object) bool { return hasKey(obj, "helm.toolkit.fluxcd.io/name") }):
		return "helm-controller"
	case hasSign(func(obj metav1.Object) bool { return hasKey(obj, fluxName) || !isChart && hasKey(obj, fluxPrefix) }):
		return "flux"
	case hasSign(func(obj metav1.Object) bool {
		annotations := obj.GetAnnotations()
		isOnlyForArgo := annotations[argoHook] != "" && annotations[helmHook] == ""
		return isOnlyForArgo || hasKey(obj, argoTracking) || !isChart && hasKey(obj, "argocd.argoproj.io/")
	}):
		return "argocd"
	case isChart:
		return "helm"
	}
	return "kubectl"
}

// installedWith returns where the live objects of a release were merged.
func (r *Release) installedWith(steps []*Step) merge {
	found := unknown
	for _, step := range steps {
		switch _, entry := managerOf(step.Live, r.Tool.Family); {
		case entry != nil && isApply(*entry) && !hasAny(listed(step.Live, argoOptions), "ServerSideApply=true"):
			return onServer
		case entry != nil:
			found = onClient
		}
	}
	return found
}

func hasHelmSign(obj metav1.Object) bool {
	labels := obj.GetLabels()
	return hasKey(obj, "helm.sh/") || hasKey(obj, "meta.helm.sh/") || labels[managedBy] == "Helm" || labels["heritage"] == "Helm"
}

// hasKey reports whether the key of a label or an annotation has a prefix.
func hasKey(obj metav1.Object, prefix string) bool {
	for _, keys := range []map[string]string{obj.GetLabels(), obj.GetAnnotations()} {
		for key := range keys {
			if strings.HasPrefix(key, prefix) {
				return true
			}
		}
	}
	return false
}
