package kubectl

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/text"
)

// Query is one "kubectl get", and its answer.
type Query struct {
	Args  []string
	Stdin []byte

	kinds      []kinds.Kind // of which it lists all objects that matter
	isRequired bool
	namesIn    string // the namespace, if it lists only names

	Items []manifest.Item
	Err   error
}

func (r *Query) run(run Client) {
	var output []byte
	if output, r.Err = run(r.Stdin, r.Args...); r.namesIn == "" {
		if len(output) > 0 { // what the user may read is there even after an error
			r.Items = manifest.Reader{IsReadOnly: true}.ReadItems("the cluster", output)
		}
		return
	}
	kind := r.kinds[0].Name
	for line := range strings.Lines(string(output)) {
		name, isName := strings.CutPrefix(line, strings.ToLower(kind)+"/")
		if name, _, _ = strings.Cut(name, " "); isName {
			object := fmt.Appendf(nil, `{"apiVersion":"v1","kind":%q,"metadata":{"namespace":%q,"name":%q}}`, kind, r.namesIn, name)
			r.Items = append(r.Items, manifest.ReadItems("the cluster", object)...)
		}
	}
}

func resources(list []kinds.Kind) string {
	var names []string
	for _, kind := range list {
		names = append(names, kind.Qualified())
	}
	return strings.Join(names, ",")
}

// optionalKinds returns the kinds that are read for a use as far as the user may, and that pass a
// test.
func optionalKinds(use kinds.Use, test func(kinds.Kind) bool) []kinds.Kind {
	return generic.Filter(kinds.With(use), test)
}

// NamespaceQueries returns the queries for the objects of f.Namespace, or of all namespaces.
func (f Flags) NamespaceQueries(use kinds.Use, flags ...string) (queries []*Query) {
	list := func(list []kinds.Kind) *Query {
		args := append([]string{"get", resources(list), "-o", "json"}, flags...)
		if len(list) > 0 {
			queries = append(queries, &Query{kinds: list, Args: f.NamespacedArgs(args...)})
		}
		return queries[len(queries)-1]
	}
	list(kinds.With(kinds.Required)).isRequired = true
	list(optionalKinds(use, func(k kinds.Kind) bool { return k.Namespaced && !k.Has(kinds.NamesOnly|kinds.Recent) }))
	// kubectl lists nothing if the cluster does not serve one of the kinds.
	list(optionalKinds(use, func(k kinds.Kind) bool { return k.Namespaced && k.Has(kinds.Recent) }))
	for _, kind := range optionalKinds(use, func(k kinds.Kind) bool { return k.Has(kinds.NamesOnly) && f.Namespace != "" && !f.AllNamespaces }) {
		// For a table the API server sends no data.
		args := f.NamespacedArgs("get", kind.Resource, "--no-headers", "--show-kind")
		queries = append(queries, &Query{kinds: []kinds.Kind{kind}, Args: args, namesIn: f.Namespace})
	}
	return queries
}

// ClusterQueries returns the queries for the objects without a namespace. A preview also reads the
// Namespaces that it is about, and the pods of all others, which need room on the nodes too.
func (f Flags) ClusterQueries(use kinds.Use, namespaces []string) (queries []*Query) {
	for _, isRecent := range []bool{false, true} {
		list := optionalKinds(use, func(k kinds.Kind) bool {
			return !k.Namespaced && k.Has(kinds.Recent) == isRecent && (k.Name != "Namespace" || f.AllNamespaces)
		})
		if len(list) > 0 {
			queries = append(queries, &Query{kinds: list, Args: f.GlobalArgs("get", resources(list), "-o", "json")})
		}
	}
	if use == kinds.Preview && !f.AllNamespaces {
		pods, _ := kinds.Named("Pod")
		args := f.GlobalArgs("get", "pods", "--all-namespaces", "--field-selector", "spec.nodeName!=", "-o", "json")
		queries = append(queries, &Query{kinds: []kinds.Kind{pods}, Args: args})
	}
	if len(namespaces) > 0 { // the role view may get its own Namespace, and not list them
		queries = append(queries, &Query{Args: f.GlobalArgs(slices.Concat([]string{"get", "namespace"}, namespaces, []string{"--ignore-not-found", "-o", "json"})...)})
	}
	return queries
}

// Listing is what was read from a cluster.
type Listing struct {
	Items []manifest.Item
	// Complete has each kind that was asked for, and says whether all its lists have succeeded.
	Complete map[string]bool
}

// NotAllowed is how the API server says that a user lacks a permission. Its groups are the
// verb and the resource.
var NotAllowed = regexp.MustCompile(`User "[^"]*" cannot (\w+) resource "([^"]*)"`)

// List runs queries in parallel. A list that the user may not read is left out. Any other list
// that fails is left out with a warning. Neither counts as empty.
func (c Client) List(queries []*Query, warnings io.Writer) (Listing, error) {
	var calls []func()
	for _, r := range queries {
		calls = append(calls, func() { r.run(c) })
	}
	// The first query may ask for a login, and shows whether the cluster answers at all.
	calls[0]()
	if queries[0].Err == nil || !queries[0].isRequired {
		InParallel(calls[1:]...)
	}
	l := Listing{Complete: map[string]bool{}}
	for _, r := range queries {
		if r.Err != nil && r.isRequired {
			if first, _, isForbidden := strings.Cut(r.Err.Error(), "is forbidden"); isForbidden { // it says so once for each kind
				return l, fmt.Errorf("%sis forbidden: ask for the permissions of the ClusterRole \"view\"", first)
			}
			return l, r.Err
		}
		l.Items = append(l.Items, r.Items...)
		var failed []string
		for _, kind := range r.kinds {
			isRead, isExpected := r.outcome(kind)
			if isComplete, isKnown := l.Complete[kind.Name]; isComplete || !isKnown {
				l.Complete[kind.Name] = isRead
			}
			if !isRead && !isExpected {
				failed = append(failed, kind.Resource)
			}
		}
		if failed != nil {
			fmt.Fprintf(warnings, "warning: %s could not be listed, so the result ignores them. Error: %s\n", strings.Join(failed, ", "), r.failure())
		}
	}
	return l, nil
}

// outcome reports whether a query has listed a kind. It is expected that a user may not list some
// kinds, and that a cluster does not serve some.
func (r *Query) outcome(kind kinds.Kind) (isRead, isExpected bool) {
	if r.Err == nil {
		return true, true
	}
	message, failure := r.Err.Error(), r.failure()
	switch {
	case strings.Contains(message, fmt.Sprintf("cannot list resource %q", kind.Resource)):
		return false, true
	case failure == "":
		return true, true
	case strings.Contains(failure, "doesn't have a resource type"):
		return false, kind.Has(kinds.Recent)
	}
	// An error need not name its kind. Then only the kinds with objects are known to be read.
	names := func(k kinds.Kind) bool { return strings.Contains(failure, k.Resource) }
	hasObjects := slices.ContainsFunc(r.Items, func(i manifest.Item) bool { return i.Ref.Kind == kind.Name })
	isRead = !names(kind) && (hasObjects || strings.Count(failure, "Error from server") == 1 && slices.ContainsFunc(r.kinds, names))
	return isRead, false
}

// failure returns the errors of a query other than missing permissions.
func (r *Query) failure() string {
	var lines []string
	for line := range strings.Lines(r.Err.Error()) {
		if !NotAllowed.MatchString(line) {
			lines = append(lines, line)
		}
	}
	return text.OneLine(strings.Join(lines, " "))
}

// ListAll reads everything that matters to the workloads of a namespace, or of all namespaces.
func (c Client) ListAll(f Flags, use kinds.Use, warnings io.Writer) (Listing, error) {
	var namespaces []string
	if use == kinds.Preview && !f.AllNamespaces {
		f.Namespace = c.Namespace(f)
		namespaces = []string{f.Namespace}
	}
	return c.List(append(f.NamespaceQueries(use), f.ClusterQueries(use, namespaces)...), warnings)
}

// SaveCommand saves a cluster for --from. It leaves out Secrets and ConfigMaps, and the kinds that
// not all clusters serve.
func SaveCommand() string {
	var names []string
	for _, kind := range kinds.With(kinds.Required | kinds.Why | kinds.Signs | kinds.Preview) {
		if !kind.Has(kinds.NamesOnly | kinds.Recent) {
			names = append(names, cmp.Or(kind.ShortName, kind.Resource))
		}
	}
	// A Lease shows which pod is the leader. A live cluster is asked for Leases only on demand, so
	// the kinds above lack them.
	names = append(names, "leases")
	return "kubectl get -A -o yaml " + strings.Join(names, ",")
}
