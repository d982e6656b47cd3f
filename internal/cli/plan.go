package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// plan shows the next actions of each workload.
func (p program) plan(o planOptions) (int, error) {
	files := o.args
	if len(files) == 0 && len(o.from) == 0 && !p.stdinTerminal {
		files = []string{"-"}
	}
	if o.stream {
		return exitStatus(p.answerRequests(files))
	}
	in := input{policyName: o.policy, isPolicyFile: o.policy != ""}
	if o.policy != "" {
		var err error
		if in.policy, err = p.readPolicy(o.policy); err != nil {
			return exitFound, err
		}
	}
	items, invalid := p.readFiles(false, files...)
	dump := p.readDump(o.from)
	saved, invalid := dump.Items, append(invalid, dump.Invalid...)
	cluster := p.saved(o.commonOptions, saved)
	in.now = cluster.Now()
	switch {
	case len(files) > 0 && len(o.from) > 0:
		applyTo(cluster, o.Namespace, items)
	case len(o.from) > 0:
		items, saved = saved, nil
	case len(files) == 0:
		var err error
		l, err := p.kubectl.ListAll(o.Flags, o.use, p.stderr)
		if items = l.Items; err != nil {
			return exitFound, err
		}
	}
	place(items, o.Namespace)
	in.observed = snapshot.New(in.now, append(validObjects(items), validObjects(saved)...)...)
	in.read = byObject(items, saved)
	return exitStatus(p.planItems(o, in, items, invalid))
}

// applyTo changes manifests to what they are in the cluster after "kubectl apply".
func applyTo(cluster *snapshot.Cluster, namespace string, manifests []manifest.Item) {
	for n := range manifests {
		i := &manifests[n]
		if i.Err != nil || i.IsUnknown() {
			continue
		}
		applied, err := cluster.Apply(namespace, i.JSON)
		if i.Err = err; err == nil {
			i.Object, i.Ref = applied[0], plan.RefTo(applied[0])
			i.Ref.UID = ""
		}
	}
}

// place puts manifests that name no namespace into the one that was asked for, or else into the
// only one of the objects that were saved from a cluster.
func place(items []manifest.Item, namespace string) {
	if namespace == "" {
		isSaved := func(obj plan.Object) bool { return obj.GetUID() != "" }
		namespace = manifest.OnlyNamespace(generic.Filter(validObjects(items), isSaved))
	}
	for i := range items {
		items[i].Place(namespace)
	}
}

func exitStatus(valid bool, err error) (int, error) {
	if err != nil || !valid {
		return exitFound, err
	}
	return exitOK, nil
}

// planItems prints the plan of each workload. The error says why there are no more plans. valid is
// false if some of the input was not planned.
func (p program) planItems(o planOptions, in input, items []manifest.Item, invalid []error) (valid bool, err error) {
	chosen, unread := choose(items, o.target)
	if o.Namespace != "" && o.target == nil {
		chosen = slices.DeleteFunc(chosen, func(i manifest.Item) bool { return i.Ref.Namespace != o.Namespace })
	}
	invalid = append(invalid, unread...)
	for _, err := range invalid {
		fmt.Fprintf(p.stderr, "kubeplan: %v\n", err)
	}
	unknown := generic.Filter(items, func(i manifest.Item) bool { return i.IsUnknown() })
	for _, i := range slices.Concat(unknown, chosen) {
		if in.lostField(i.Ref) == nil { // otherwise the workload is refused
			p.warnIgnored(i.Where, i.Mistakes())
		}
	}

	valid = len(invalid) == 0
	show := textPrinter(p.stdout, p.stderr, in.now)
	if o.output == "json" {
		show = jsonPrinter(p.stdout)
	} else if len(chosen) == 0 {
		fmt.Fprintln(p.stderr, "kubeplan: there is no workload in the input")
	}
	for _, i := range chosen {
		if i.Err == nil {
			i.Err = p.checkSaved(in.observed, i)
		}
		result, invalid := in.plan(i)
		planned, err := show(i.Ref, result, invalid)
		if err != nil {
			return false, err
		}
		valid = valid && planned
	}
	return valid, nil
}

// checkSaved finds out whether a person has saved only a part of what belongs to a workload. It
// warns of what may change the plan. "kubectl get all" saves neither nodes nor revisions.
func (p program) checkSaved(cluster *snapshot.Cluster, workload manifest.Item) error {
	kind, _ := workloads.Find(workload.Ref.Kind)
	isUnknown := func(needed string) bool { return slices.Contains(kind.Observes, needed) && !cluster.Knows(needed) }
	ds, isDaemonSet := workload.Object.(*appsv1.DaemonSet)
	switch {
	case isDaemonSet && isUnknown("Node") && ds.Status.CurrentNumberScheduled > 0:
		return fmt.Errorf("the status reports %s, but the input contains no Nodes: add nodes to kubectl get",
			text.Count(ds.Status.CurrentNumberScheduled, "pod"))
	case isUnknown("ControllerRevision") && len(cluster.Below(workload.Object)) > 0:
		fmt.Fprintf(p.stderr, "warning: %s: the input contains no ControllerRevisions, so the plan may update pods that are up to date: add controllerrevisions to kubectl get\n", workload.Where)
	}
	return cluster.Incomplete(workload.Object)
}

// printer prints the plan of a workload, or why there is none. The error is that of the writer.
type printer func(workload plan.Ref, result workloads.Result, invalid error) (valid bool, err error)

// input is what a workload is planned from.
type input struct {
	now      time.Time
	observed *snapshot.Cluster
	undone   []plan.Undone
	// read has the items of the observed objects, with the fields that their Go types lack.
	read map[plan.Ref][]manifest.Item
	// isStream says that a program carries out the plan, and nobody reads warnings.
	isStream bool

	policyName     string // where the policy comes from
	isPolicyFile   bool
	policy, memory []byte // JSON, nil if there is none
}

// plan plans one workload. The error says where in the input the workload is.
func (in input) plan(workload manifest.Item) (workloads.Result, error) {
	result, err := in.planObject(workload)
	if err != nil && workload.Where != "" {
		err = fmt.Errorf("%s: %w", workload.Where, manifest.Flat(err))
	}
	return result, err
}

func (in input) planObject(workload manifest.Item) (result workloads.Result, err error) {
	if workload.Err != nil {
		return result, workload.Err
	}
	if workload.Ref.Name == "" {
		return result, field.Required(field.NewPath("metadata", "name"), "")
	}
	kind, _ := workloads.Find(workload.Ref.Kind)
	if kind, err = in.withPolicy(kind); err != nil {
		return result, err
	}
	memory, err := kind.DecodeMemory(in.memory)
	if err != nil {
		return result, err
	}
	result, err = kind.Plan(workload.Object, workloads.Observed{
		Now:    in.now,
		List:   func(kind string) []plan.Object { return in.observed.List(kind, workload.Ref.Namespace) },
		Undone: in.undone,
		Memory: memory,
	})
	if lost := in.lostFields(workload, result.Actions); lost != nil {
		return workloads.Result{}, lost
	}
	return result, err
}

// withPolicy applies the policy. A file may have fields of other kinds, but a request may not.
func (in input) withPolicy(kind workloads.Kind) (workloads.Kind, error) {
	if !in.isPolicyFile {
		return kind.WithPolicy(in.policyName, in.policy)
	}
	all, err := workloads.WithPolicies(in.policyName, in.policy, workloads.All()...)
	if err != nil {
		return kind, err
	}
	return all[slices.IndexFunc(all, func(k workloads.Kind) bool { return k.Name == kind.Name })], nil
}

// isWorkload reports whether a ref is of a kind that has a planner.
func isWorkload(ref plan.Ref) bool {
	kind, found := workloads.Find(ref.Kind)
	return found && kind.Name == ref.Kind && manifest.IsOurGroup(ref.APIVersion)
}

// isPlanned reports whether an item is to be planned: it is the workload that was asked for, or
// none was. A ReplicaSet that has a controller is planned only if it was asked for, since its
// Deployment is planned.
func isPlanned(i manifest.Item, t *target) bool {
	switch {
	case !isWorkload(i.Ref):
		return false
	case t != nil:
		return t.isTarget(i.Ref)
	}
	return i.Object == nil || i.Ref.Kind != "ReplicaSet" || metav1.GetControllerOfNoCopy(i.Object) == nil
}

// choose returns the items to be planned, sorted by kind, namespace and name, and the errors of the
// others.
func choose(items []manifest.Item, t *target) (chosen []manifest.Item, invalid []error) {
	for _, i := range items {
		switch {
		case isPlanned(i, t):
			chosen = append(chosen, i)
		case i.Err != nil:
			invalid = append(invalid, i.Failure())
		}
	}
	if t != nil && len(chosen) == 0 {
		return []manifest.Item{{Ref: t.ref(), Err: errors.New("not found in the input")}}, invalid
	}
	slices.SortStableFunc(chosen, func(a, b manifest.Item) int {
		return cmp.Or(
			cmp.Compare(a.Ref.Kind, b.Ref.Kind),
			cmp.Compare(a.Ref.Namespace, b.Ref.Namespace),
			cmp.Compare(a.Ref.Name, b.Ref.Name),
		)
	})
	return mergeEqual(chosen), invalid
}

// mergeEqual keeps one of several equal objects under one name. If they differ it is an error:
// nobody can tell which is desired.
func mergeEqual(sorted []manifest.Item) []manifest.Item {
	var merged []manifest.Item
	for _, i := range sorted {
		last := len(merged) - 1
		if last < 0 || i.Ref != merged[last].Ref || i.Ref.Name == "" || i.Err != nil || merged[last].Err != nil {
			merged = append(merged, i)
		} else if !reflect.DeepEqual(i.Object, merged[last].Object) {
			merged[last].Err = fmt.Errorf("a different version of %s is in %s", i.Ref, i.Where)
		}
	}
	return merged
}

// readPolicy reads a policy file as JSON.
func (p program) readPolicy(file string) (policy []byte, err error) {
	err = p.open(file, func(name string, r io.Reader) error {
		data, err := manifest.ReadAll(r, p.guard)
		if err != nil {
			return fmt.Errorf("%s: %w", name, withoutPath(err))
		}
		switch found := manifest.Documents(name, data); len(found) {
		case 0:
		case 1:
			policy, err = found[0].JSON, found[0].Err
		default:
			err = errors.New("more than one document")
		}
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		return nil
	})
	return policy, err
}

func (p program) warnIgnored(where string, what []string) {
	for _, w := range what {
		fmt.Fprintf(p.stderr, "warning: %s: %s. It is ignored\n", where, w)
	}
}
