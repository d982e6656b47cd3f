package cli

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/kube/events"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
)

// findTarget returns the object that why is asked about. If it is of a kind that was not read, the
// returned cluster has it too.
func (p program) findTarget(o whyOptions, cluster *snapshot.Cluster) (*snapshot.Cluster, plan.Ref, error) {
	t := o.target
	if t.APIVersion != "" {
		obj, err := t.findIn(cluster)
		if err != nil {
			return nil, plan.Ref{}, err
		}
		return cluster, plan.RefTo(obj), nil
	}
	if len(o.from) == 0 { // the API server knows the short names and the groups
		args := []string{"get", t.Kind.Name, "--field-selector", "metadata.name=" + t.name, "-o", "json"}
		output, err := p.kubectl(nil, o.NamespacedArgs(args...)...)
		if err != nil {
			return nil, plan.Ref{}, err
		}
		found := validObjects(manifest.ReadItems("the cluster", output))
		var refs []plan.Ref
		for _, obj := range found {
			refs = append(refs, plan.RefTo(obj))
		}
		ref, err := t.only(refs)
		if err == nil && ref.Kind == "Namespace" && found[0].GetDeletionTimestamp() != nil {
			found = append(found, p.remainsOf(o, ref.Name)...)
		}
		return withObjects(cluster, found), ref, err
	}
	var refs []plan.Ref
	add := func(ref plan.Ref) {
		isKnown := slices.ContainsFunc(refs, func(other plan.Ref) bool { return other.UID == ref.UID && other.Kind == ref.Kind })
		if ref.Name == t.name && namesKind(t.Kind.Name, ref) && !isKnown && (t.namespace == "" || ref.Namespace == "" || ref.Namespace == t.namespace) {
			refs = append(refs, ref)
		}
	}
	all := cluster.List("", "")
	for _, obj := range all {
		add(plan.RefTo(obj))
	}
	for _, obj := range all { // a dump often lacks the custom resources
		if event, isEvent := obj.(*corev1.Event); isEvent && !cluster.Knows(event.InvolvedObject.Kind) {
			add(events.About(event))
		}
		for _, owner := range obj.GetOwnerReferences() {
			add(objects.OwnerRef(owner, obj.GetNamespace()))
		}
	}
	ref, err := t.only(refs)
	return cluster, ref, err
}

// remainsOf reads the pods and their owners in a deleted namespace, as far as the user may. They
// show the grace period, and the current context usually has another namespace.
func (p program) remainsOf(o whyOptions, namespace string) []plan.Object {
	const resources = "pods,replicasets.apps,statefulsets.apps,daemonsets.apps,jobs.batch"
	output, _ := p.kubectl(nil, o.GlobalArgs("get", resources, "--namespace", namespace, "-o", "json")...)
	return validObjects(manifest.ReadItems("the cluster", output))
}

// only returns the one object that the target can mean.
func (t *target) only(refs []plan.Ref) (plan.Ref, error) {
	switch len(refs) {
	case 0:
		return plan.Ref{}, fmt.Errorf("%s/%s was not found: check the kind and the name, or choose another namespace with -n", t.Kind.Name, t.name)
	case 1:
		return refs[0], nil
	}
	return plan.Ref{}, fmt.Errorf("%s/%s is ambiguous: choose a namespace with -n, or add the API group, as in %s", t.Kind.Name, t.name, resourceOf(refs[0].APIVersion, refs[0].Kind))
}

// namesKind reports whether a user means the kind of an object by "rollout", "rollouts" or
// "rollouts.argoproj.io".
func namesKind(word string, ref plan.Ref) bool {
	if known, isBuiltIn := kinds.Find(word); isBuiltIn && known.Name == ref.Kind && known.Group() == kinds.Group(ref.APIVersion) {
		return true
	}
	word, group, _ := strings.Cut(strings.ToLower(word), ".")
	kind := strings.ToLower(ref.Kind)
	return slices.Contains([]string{kind, kind + "s", kind + "es", strings.TrimSuffix(kind, "y") + "ies"}, word) && strings.HasPrefix(kinds.Group(ref.APIVersion), group)
}

// resourceOf names a kind for kubectl: "rollout.argoproj.io".
func resourceOf(apiVersion, kind string) string {
	return strings.TrimSuffix(strings.ToLower(kind)+"."+kinds.Group(apiVersion), ".")
}

// withNeighbors reads from a real cluster what may explain a problem, as far as the user may. The
// objects of other namespaces are read only if an answer may depend on them.
func (p program) withNeighbors(o whyOptions, cluster *snapshot.Cluster, answers func(*snapshot.Cluster) []why.Answer) *snapshot.Cluster {
	if len(o.from) > 0 {
		return cluster
	}
	get := func(args ...string) []plan.Object {
		output, _ := p.kubectl(nil, append(args, "-o", "json")...) // there is output even if one of the kinds is forbidden
		return validObjects(manifest.ReadItems("the cluster", output))
	}
	var namespaced, others []string
	for _, kind := range kinds.With(kinds.Signs) {
		switch {
		case kind.Namespaced:
			namespaced = append(namespaced, kind.Qualified())
		case kind.Name != "Namespace" || o.AllNamespaces: // only that list shows a Namespace
			others = append(others, kind.Qualified())
		}
	}
	cluster = withObjects(cluster, slices.Concat(
		get(o.NamespacedArgs("get", strings.Join(namespaced, ","))...),
		get(o.GlobalArgs("get", strings.Join(others, ","))...)))
	tried := map[string]bool{}
	for range 5 { // owners have owners
		var found []plan.Object
		for _, resource := range customKinds(cluster) {
			if !tried[resource] && len(tried) < mostKinds {
				tried[resource], found = true, append(found, get(o.NamespacedArgs("get", resource)...)...)
			}
		}
		if len(found) == 0 {
			break
		}
		cluster = withObjects(cluster, found)
	}
	dependsOnOthers := func(a why.Answer) bool {
		return a.State != why.Done && (slices.Contains([]string{"Pod", "Node", "PersistentVolumeClaim"}, a.Culprit.Kind) ||
			a.Reason == reasons.WebhookUnavailable || a.Reason == reasons.ControllerUnavailable)
	}
	if !slices.ContainsFunc(answers(cluster), dependsOnOthers) {
		return cluster
	}
	resources := "leases,pods,services"
	if o.AllNamespaces {
		resources = "leases"
	}
	return withObjects(cluster, get(o.GlobalArgs("get", resources, "--all-namespaces")...)).WithAll("Lease")
}

// mostKinds bounds the calls of kubectl in a cluster with many operators.
const mostKinds = 25

// customKinds returns the custom resources that own an object, or that an event is about.
func customKinds(cluster *snapshot.Cluster) []string {
	found := map[string]bool{}
	add := func(apiVersion, kind string) {
		if kinds.IsCustom(plan.Ref{APIVersion: apiVersion, Kind: kind}) && isKindName(kind) {
			found[resourceOf(apiVersion, kind)] = true
		}
	}
	for _, obj := range cluster.List("", "") {
		if event, ok := obj.(*corev1.Event); ok && event.Namespace == event.InvolvedObject.Namespace {
			add(event.InvolvedObject.APIVersion, event.InvolvedObject.Kind)
		}
		for _, owner := range obj.GetOwnerReferences() {
			if obj.GetNamespace() != "" {
				add(owner.APIVersion, owner.Kind)
			}
		}
	}
	return slices.Sorted(maps.Keys(found))
}

// isKindName keeps the text of an object from becoming a flag of kubectl.
var isKindName = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9.-]*$`).MatchString

// withObjects returns a cluster with more objects.
func withObjects(cluster *snapshot.Cluster, more []plan.Object) *snapshot.Cluster {
	complete := slices.DeleteFunc(cluster.Kinds(), func(kind string) bool { return !cluster.HasAll(kind) })
	return snapshot.New(cluster.Now(), append(cluster.List("", ""), more...)...).WithAll(complete...)
}
