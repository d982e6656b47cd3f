// Package release says what kubectl, Helm, Argo CD and Flux do with a set of manifests: which
// objects they write, in which order and with which fields, and which objects they delete.
package release

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// Phase is when an object is written.
type Phase int

const (
	PreHook Phase = iota
	Main
	PostHook
	Skipped // a hook of another event, or an object that the tool is told to leave alone
)

// Step is one object of a release.
type Step struct {
	Ref      plan.Ref // without a UID
	Manifest *unstructured.Unstructured
	Previous *unstructured.Unstructured // the manifest of the last release, or nil
	Live     plan.Object                // the object in the cluster, or nil

	Tool   Tool
	Phase  Phase
	IsHook bool // the tool deletes the live object, and creates a new one
	// IsTemporary says that the tool deletes a hook when all hooks of its phase have succeeded.
	IsTemporary bool
	// IsForced says that the tool deletes and creates the object if an immutable field changes.
	IsForced bool

	// Manager is the field manager of a server-side apply. It is empty if the client merges.
	Manager string
	// ForcesConflicts says that a server-side apply takes over the fields of other managers.
	ForcesConflicts bool

	runsAgain  bool // a hook of both phases
	weight     int  // orders the hooks of a phase
	isReplaced bool // the manifest replaces the live object, without a merge
}

// Release is a set of manifests, and what a tool does with them.
type Release struct {
	Tool  Tool
	Steps []*Step // in the order of the manifests
	// Dropped are the objects of the last release that the manifests no longer contain, and that a
	// tool which prunes deletes. Kept are those that an annotation protects.
	Dropped, Kept []*unstructured.Unstructured
}

// Of returns what a tool does. If the tool is empty, clear signs choose it. Previous are the
// manifests of the last release, if they are known. find returns a live object, or nil.
func Of(toolName string, objects, previousObjects []plan.Object, find func(plan.Ref) plan.Object) (*Release, error) {
	manifests, err := asWritten(objects)
	previous, errPrevious := asWritten(previousObjects)
	if err := errors.Join(err, errPrevious); err != nil {
		return nil, err
	}
	last := map[plan.Ref]*unstructured.Unstructured{}
	for _, manifest := range previous {
		last[Key(plan.RefTo(manifest))] = manifest
	}
	r := &Release{}
	for _, manifest := range manifests {
		step := &Step{Ref: plan.RefTo(manifest), Manifest: manifest, Phase: Main}
		if step.Ref.UID = ""; step.Ref.Name != "" { // with generateName, each object is new
			step.Previous, step.Live = last[Key(step.Ref)], find(step.Ref)
		}
		r.Steps = append(r.Steps, step)
	}
	if r.Tool, err = Parse(cmp.Or(toolName, string(detect(r.Steps)))); err != nil {
		return nil, fmt.Errorf("unknown tool %q: %w", toolName, err)
	}
	isInstall := !slices.ContainsFunc(previous, func(m *unstructured.Unstructured) bool { return !r.Tool.IsHook(m) }) &&
		!slices.ContainsFunc(r.Steps, belongsToRelease)
	stays := map[plan.Ref]bool{}
	for _, step := range r.Steps {
		step.configure(r.Tool, isInstall)
		// Helm does not count hooks as part of a release. So it deletes an object that becomes a
		// hook.
		stays[Key(step.Ref)] = stays[Key(step.Ref)] || r.Tool.Family != Helm || !step.IsHook
	}
	if at := slices.IndexFunc(r.Steps, func(s *Step) bool { return s.Manager != "" }); r.Tool.Family == Helm && at >= 0 {
		for _, step := range r.Steps { // Helm applies a release as it has installed it
			if step.Live == nil {
				step.Manager, step.ForcesConflicts = r.Steps[at].Manager, r.Steps[at].ForcesConflicts
			}
		}
	}
	for _, manifest := range previous {
		switch live := find(plan.RefTo(manifest)); {
		case stays[Key(plan.RefTo(manifest))] || manifest.GetName() == "" || r.Tool.IsHook(manifest):
		case r.Tool.isKept(manifest) || live != nil && r.Tool.isKept(live):
			r.Kept = append(r.Kept, manifest)
		default:
			r.Dropped = append(r.Dropped, manifest)
		}
	}
	return r, nil
}

func asWritten(objects []plan.Object) (manifests []*unstructured.Unstructured, err error) {
	for _, obj := range objects {
		written, err := manifest.Unstructured(obj)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", plan.RefTo(obj), err)
		}
		manifests = append(manifests, written)
	}
	return manifests, nil
}

// belongsToRelease reports whether a step shows that the release is installed already. Namespaces
// and CustomResourceDefinitions are often created ahead, and hooks outlive a release.
func belongsToRelease(s *Step) bool {
	return s.Live != nil && !(helm{}).IsHook(s.Manifest) && s.Ref.Kind != "Namespace" && s.Ref.Kind != "CustomResourceDefinition"
}

// In returns the steps of a phase in batches. The tool writes a batch, and waits for its Jobs
// before it writes the next one.
func (r *Release) In(phase Phase) (batches [][]*Step) {
	steps := slices.DeleteFunc(slices.Clone(r.Steps), func(s *Step) bool { return s.Phase != phase && !(s.runsAgain && phase == PostHook) })
	if phase == Main {
		return [][]*Step{steps}
	}
	slices.SortStableFunc(steps, func(a, b *Step) int {
		if r.Tool.Family == Helm {
			return cmp.Or(cmp.Compare(a.weight, b.weight), cmp.Compare(a.Ref.Name, b.Ref.Name), cmp.Compare(a.runs(), b.runs()))
		}
		return cmp.Compare(a.weight, b.weight)
	})
	for i, step := range steps {
		// Helm creates one hook at a time. Argo CD creates all hooks of a wave together.
		if i == 0 || r.Tool.Family == Helm && steps[i-1].runs() == 1 || r.Tool.Family != Helm && steps[i-1].weight != step.weight {
			batches = append(batches, nil)
		}
		batches[len(batches)-1] = append(batches[len(batches)-1], step)
	}
	return batches
}

// runs is 1 for a hook that Helm waits for. Among hooks of one name, Helm creates these last.
func (s *Step) runs() int {
	if s.Ref.Kind == "Job" || s.Ref.Kind == "Pod" {
		return 1
	}
	return 0
}

// Key identifies an object in all versions of its API group.
func Key(ref plan.Ref) plan.Ref {
	version := ref.APIVersion
	if removal, isRemoved := kinds.Removed(version, ref.Kind); isRemoved && removal.Successor != "" {
		version = removal.Successor // it may be in another group
	}
	return plan.Ref{APIVersion: kinds.Group(version), Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name}
}

// Find returns an object of a cluster in any version of its API group, or nil.
func Find(cluster *snapshot.Cluster, ref plan.Ref) plan.Object {
	group := Key(ref).APIVersion
	if first := cluster.Find(ref); first == nil || Key(plan.RefTo(first)).APIVersion == group {
		return first
	}
	// Another group has a kind and an object of the same name.
	for _, obj := range cluster.List(ref.Kind, ref.Namespace) {
		if obj.GetName() == ref.Name && Key(plan.RefTo(obj)).APIVersion == group {
			return obj
		}
	}
	return nil
}

// WasHook reports whether the object was a hook in the last release.
func (s *Step) WasHook() bool {
	if s.Previous != nil {
		return s.Tool.IsHook(s.Previous)
	}
	return s.Live != nil && s.Tool.IsHook(s.Live)
}

// configure reads from the annotations of a step what the tool does with it.
func (s *Step) configure(tool Tool, isInstall bool) {
	s.Tool, s.IsHook = tool, tool.IsHook(s.Manifest)
	_, entry := managerOf(s.Live, tool.Family)
	if entry != nil && entry.Operation == metav1.ManagedFieldsOperationApply {
		s.Manager = entry.Manager // Helm and Argo CD can apply on the server or merge on the client
	}
	tool.configure(s, isInstall)
}

func (s *Step) phaseOf(isBefore, isDuring, isAfter bool) Phase {
	s.runsAgain = isAfter && (isBefore || isDuring)
	switch {
	case isBefore:
		return PreHook
	case isDuring || !s.IsHook:
		return Main
	case isAfter:
		return PostHook
	}
	return Skipped
}
