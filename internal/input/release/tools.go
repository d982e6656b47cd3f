package release

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Family is a tool in all its versions.
type Family string

const (
	Kubectl    Family = "kubectl"
	ServerSide Family = "server-side"
	Helm       Family = "helm"
	ArgoCD     Family = "argocd"
	Flux       Family = "flux"
)

var families = []Family{Kubectl, ServerSide, Helm, ArgoCD, Flux}

// Tool is what a deploy tool does, as data. Code outside this package asks for a field, and does
// not compare a tool with a name, so that another tool or version is another row.
type Tool struct {
	Name   string // for --apply-with
	Family Family
	Title  string // the name in a sentence
	dialect

	// Keep is the annotation that protects an object from pruning. It is empty if the tool does not
	// prune.
	Keep string
	// SendsUnknownFields: a client-side merge does not validate, so the API server drops such a field.
	SendsUnknownFields bool
	// CreatesNamespace: an option of the tool creates the namespace of the release.
	CreatesNamespace bool
	// RendersInCluster: a template can look up live objects, and knows an upgrade from an
	// installation. So the tool may apply other manifests than "helm template" prints.
	RendersInCluster bool
}

// dialect reads the annotations that tell a tool what to do with an object.
type dialect interface {
	IsHook(metav1.Object) bool
	// isKept reports whether an object is protected from pruning.
	isKept(metav1.Object) bool
	configure(s *Step, isInstall bool)
}

var tools = []Tool{
	{Name: "kubectl", Family: Kubectl, Title: "kubectl apply", dialect: kubectl{}},
	{Name: "server-side", Family: ServerSide, Title: "server-side apply", dialect: kubectl{}},
	{
		Name: "helm", Family: Helm, Title: "Helm", dialect: helm{}, Keep: helmKeep + ": keep",
		SendsUnknownFields: true, CreatesNamespace: true, RendersInCluster: true,
	},
	{
		Name: "argocd", Family: ArgoCD, Title: "Argo CD", dialect: argoCD{}, Keep: argoOptions + ": Prune=false",
		SendsUnknownFields: true, CreatesNamespace: true,
	},
	{Name: "flux", Family: Flux, Title: "Flux", dialect: flux{}, Keep: fluxPrefix + "prune: disabled"},
}

// Parse returns the tool that a value of --apply-with names.
func Parse(name string) (Tool, error) {
	var names []string
	for _, tool := range tools {
		if tool.Name == name {
			return tool, nil
		}
		names = append(names, tool.Name)
	}
	return Tool{}, fmt.Errorf("choose from %s", strings.Join(names, ", "))
}

// Prunes reports whether the tool deletes the objects that the manifests no longer contain.
func (t Tool) Prunes() bool { return t.Keep != "" }

// kubectl reads no annotations.
type kubectl struct{}

func (kubectl) IsHook(metav1.Object) bool { return false }
func (kubectl) isKept(metav1.Object) bool { return false }

func (kubectl) configure(s *Step, _ bool) {
	if s.Tool.Family == ServerSide {
		s.Manager = "kubectl"
	}
}

// lists reports whether an annotation with a list of words contains one of these.
func lists(obj metav1.Object, annotation string, words ...string) bool {
	for listed := range strings.SplitSeq(obj.GetAnnotations()[annotation], ",") {
		if slices.ContainsFunc(words, func(word string) bool { return strings.EqualFold(word, strings.TrimSpace(listed)) }) {
			return true
		}
	}
	return false
}
