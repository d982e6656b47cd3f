package release

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
)

// managers are the tools behind the field managers of metadata.managedFields. The helm-controller
// of Flux runs Helm.
var managers = map[string]Family{
	"helm": Helm, "helm-controller": Helm, "argocd-controller": ArgoCD, "argocd-application-controller": ArgoCD,
	"kustomize-controller": Flux, "kubectl": ServerSide, "kubectl-client-side-apply": Kubectl,
}

// managerOf returns the tool that has applied an object, and its entry in managedFields.
func managerOf(live plan.Object, want Family) (Family, *metav1.ManagedFieldsEntry) {
	if live == nil {
		return "", nil
	}
	var newest *metav1.ManagedFieldsEntry
	for _, entry := range live.GetManagedFields() {
		tool := managers[entry.Manager]
		// "kubectl scale" also writes as "kubectl".
		isApplier := tool != "" && entry.Subresource == "" && (tool != ServerSide || entry.Operation == metav1.ManagedFieldsOperationApply)
		if isApplier && (want == "" || tool == want) && (newest == nil || newest.Time.Before(entry.Time)) {
			newest = &entry
		}
	}
	if newest == nil {
		return "", nil
	}
	return managers[newest.Manager], newest
}

// detect returns the tool that most live objects were applied with. Otherwise the manifests decide.
// A chart that Argo CD or Flux applies still has the labels of Helm, so those count last.
func detect(steps []*Step) Family {
	votes := map[Family]int{}
	for _, step := range steps {
		if tool, _ := managerOf(step.Live, ""); tool != "" {
			votes[tool]++
		}
	}
	if len(votes) > 0 {
		return slices.MaxFunc(families, func(a, b Family) int { return votes[a] - votes[b] })
	}
	hasSign := func(isSign func(metav1.Object) bool) bool {
		return slices.ContainsFunc(steps, func(s *Step) bool { return isSign(s.Manifest) || s.Live != nil && isSign(s.Live) })
	}
	// Many charts have annotations for Argo CD beside those for Helm, for the users of both.
	isChart := hasSign(hasHelmSign)
	switch {
	case hasSign(func(obj metav1.Object) bool { return hasKey(obj, fluxPrefix) }):
		return Flux
	case hasSign(func(obj metav1.Object) bool {
		annotations := obj.GetAnnotations()
		isOnlyForArgo := annotations[argoHook] != "" && annotations[helmHook] == ""
		return isOnlyForArgo || hasKey(obj, "argocd.argoproj.io/tracking-id") || !isChart && hasKey(obj, "argocd.argoproj.io/")
	}):
		return ArgoCD
	case isChart:
		return Helm
	}
	return Kubectl
}

func hasHelmSign(obj metav1.Object) bool {
	labels := obj.GetLabels()
	return hasKey(obj, "helm.sh/") || hasKey(obj, "meta.helm.sh/") || labels["app.kubernetes.io/managed-by"] == "Helm" || labels["heritage"] == "Helm"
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
