package cli

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/kubeplan/kubeplan/internal/cli/kubectl"
	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/kube/podsecurity"
	"github.com/kubeplan/kubeplan/plan"
)

// askServer reads the cluster around a change, and asks the API server what it would store.
func (p program) askServer(o previewOptions, c *change) error {
	_, done := p.busy("reading the cluster", "")
	defer done()
	all := slices.Concat(c.Manifests, c.Previous)
	needed := map[string]kinds.Use{} // what the objects of each namespace are read for
	for _, obj := range all {
		if kind, _ := kinds.Named(plan.KindOf(obj).Kind); obj.GetNamespace() != "" {
			needed[obj.GetNamespace()] |= kind.Use
		} else if kind.Name == "Namespace" && obj.GetLabels()[podsecurity.EnforceLabel] != "" { // it may refuse the next pods
			needed[obj.GetName()] |= kind.Use
		}
	}
	namespaces := slices.Sorted(maps.Keys(needed))
	var queries []*kubectl.Query
	for _, namespace := range namespaces {
		if needed[namespace] != 0 {
			queries = append(queries, o.In(namespace).NamespaceQueries(o.use, "--show-managed-fields")...)
		}
	}
	for _, namespace := range c.namespacesWithDeletions() {
		// A custom resource can own PVCs, also through a StatefulSet. This query may fail: the
		// report names a pruned resource as not checked in any case.
		if namespace != "" && needed[namespace] == 0 {
			args := o.In(namespace).NamespacedArgs("get", "persistentvolumeclaims,statefulsets.apps", "-o", "json")
			queries = append(queries, &kubectl.Query{Args: args})
		}
	}
	queries = append(queries, o.ClusterQueries(o.use, namespaces)...)
	ofNamespaces, own := queries[len(queries)-1], o.ownObjects(all)
	if own.Stdin != nil {
		queries = append(queries, own)
	}
	l, err := p.kubectl.List(queries, p.stderr)
	if err != nil {
		return err
	}
	l.Items = slices.Concat(own.Items, l.Items) // these Secrets and ConfigMaps have their data
	c.cluster = p.snapshot(l)
	if len(namespaces) > 0 && ofNamespaces.Err == nil {
		c.cluster = c.cluster.WithAll("Namespace") // all that the change names
		c.missing = slices.DeleteFunc(namespaces, func(name string) bool {
			isIt := func(i manifest.Item) bool { return i.Ref == kinds.Ref("Namespace", "", name) }
			return slices.ContainsFunc(l.Items, isIt) || len(c.cluster.List("", name)) > 0
		})
	}
	r, err := c.release(func(ref plan.Ref) plan.Object { return release.Find(c.cluster, ref) })
	if err != nil {
		return err
	}
	var attempts []*attempt
	for _, step := range r.Steps {
		if a := c.attemptFor(r, step); a != nil {
			a.object = r.Stamped(step, a.object)
			attempts = append(attempts, a)
		}
	}
	return c.record(attempts, p.dryRunner(o))
}

// namespacesWithDeletions returns the namespaces in which the tool may delete a custom resource, as
// far as the manifests show.
func (c *change) namespacesWithDeletions() (namespaces []string) {
	r, err := c.release(func(plan.Ref) plan.Object { return nil })
	if err != nil {
		return nil // askServer reports it
	}
	mayBeRecreated := func(step *release.Step) bool { return step.IsRecreated || step.IsForced }
	for _, step := range slices.Concat(r.Dropped, generic.Filter(r.Steps, mayBeRecreated)) {
		if kinds.IsCustom(step.Ref) {
			namespaces = append(namespaces, step.Ref.Namespace)
		}
	}
	return generic.Distinct(namespaces)
}

// ownObjects returns the query for those objects of a change that no list has in full.
func (o previewOptions) ownObjects(objects []plan.Object) *kubectl.Query {
	var stdin bytes.Buffer
	isAsked := map[plan.Ref]bool{}
	for _, obj := range objects {
		ref := plan.RefTo(obj)
		kind, _ := kinds.Of(ref.APIVersion, ref.Kind)
		isListed := kind.Namespaced && kind.Has(kinds.Required|kinds.Preview) && !kind.Has(kinds.NamesOnly)
		if key := release.Key(ref); ref.Name != "" && !isListed && !isAsked[key] {
			isAsked[key] = true
			fmt.Fprintf(&stdin, `{"apiVersion":%q,"kind":%q,"metadata":{"namespace":%q,"name":%q}}`+"\n", ref.APIVersion, ref.Kind, ref.Namespace, ref.Name)
		}
	}
	return &kubectl.Query{Args: o.GlobalArgs("get", "-f", "-", "--ignore-not-found", "--show-managed-fields", "-o", "json"), Stdin: stdin.Bytes()}
}

// attemptFor returns the dry run that does what the tool does with an object. It returns nil if a
// dry run cannot tell, since it stores nothing: the object needs another one of the change.
func (c *change) attemptFor(r *release.Release, step *release.Step) *attempt {
	a := &attempt{object: step.Sent()}
	isUnchanged := step.Previous != nil && equality.Semantic.DeepEqual(step.Previous.Object, step.Manifest.Object)
	isBuiltIn := kinds.IsBuiltIn(step.Ref)
	switch {
	case step.Phase == release.Skipped || step.IsEncrypted || (step.IsRecreated || step.MustBeNew) && step.Live != nil:
		return nil
	case slices.Contains(c.missing, step.Ref.Namespace) || !isBuiltIn && isRedefined(r, step):
		return nil
	case step.Ref.Name == "":
		a.args = []string{"create"}
	case step.Manager != "":
		a.args = []string{"apply", "--server-side", "--field-manager=" + step.Manager, "--force-conflicts=" + strconv.FormatBool(step.ForcesConflicts)}
	case step.UsesKubectlApply() && step.Tool.Family == release.Kubectl:
		if release.IsTooLong(step.Manifest) && c.ApplyWith == "" { // so kubectl is not the tool
			return nil
		}
		a.args = []string{"apply"}
	case step.UsesKubectlApply():
		a.args = []string{"apply", "--validate=false"}
	case step.Live == nil:
		a.args = []string{"create", "--validate=false"}
	case isUnchanged && !isBuiltIn: // Helm sends nothing
		return nil
	default:
		merged, err := step.Merged()
		if _, isRemoved := kinds.Removed(step.Ref.APIVersion, step.Ref.Kind); isRemoved {
			merged, err = step.Manifest, nil // only the API server knows whether it still serves the version
		}
		if err != nil {
			return nil // the forecast reports it
		}
		a.object, a.args = merged, []string{"replace", "--validate=false"}
	}
	return a
}

// isRedefined reports whether the release changes the CustomResourceDefinition of an object in
// time.
func isRedefined(r *release.Release, step *release.Step) bool {
	return slices.ContainsFunc(r.Steps, func(other *release.Step) bool {
		return other.Defines(step.Ref) && other.ChangesContent() && (!r.IsCertain || other.Precedes(step))
	})
}

// record runs dry runs, and adds their answers to the change.
func (c *change) record(attempts []*attempt, run func([]*attempt)) error {
	run(attempts)
	var unasked []*attempt
	for _, a := range attempts {
		switch {
		case a.err != nil:
			return a.err
		case a.stored != nil && a.object.GetName() != "":
			c.Stored = append(c.Stored, a.stored)
		case a.refusal != "":
			c.Refused[plan.RefTo(a.object)] = a.refusal
		case a.unasked != "":
			unasked = append(unasked, a)
		}
	}
	const note = "whether the API server accepts %s. A dry run was not possible: %s"
	switch {
	case len(unasked) == 1:
		c.notChecked = append(c.notChecked, fmt.Sprintf(note, plan.RefTo(unasked[0].object), unasked[0].unasked))
	case len(unasked) > 1:
		c.notChecked = append(c.notChecked, fmt.Sprintf(note, fmt.Sprint(len(unasked), " of the objects"), unasked[0].unasked))
	}
	return nil
}
