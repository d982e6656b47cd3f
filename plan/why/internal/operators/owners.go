// Package operators explains custom resources and other owners by what they own and report.
package operators

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/health"
	"github.com/kubeplan/kubeplan/plan/why/internal/network"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Owner is an object that is no workload, such as the custom resource of an operator, with the
// answers about what it owns.
type Owner struct {
	cluster *subject.Cluster
	ref     plan.Ref
	object  plan.Object // nil if only the references to it were saved
	parts   []plan.Object
	checked int              // how many parts have a state that matters
	worst   *finding.Finding // about the parts
	own     *finding.Finding // what is wrong with the object itself, or nil
	remarks string
}

// Examine follows ownerReferences down through any kind, and explains each part. Own is what
// is wrong with the object itself, or nil.
func Examine(cluster *subject.Cluster, ref plan.Ref, object plan.Object, own *finding.Finding) Owner {
	o := Owner{
		cluster: cluster,
		ref:     ref,
		object:  object,
		own:     own,
		parts:   parts(cluster, ref.UID),
		worst:   finding.Plain(finding.Done, ""),
	}
	if kinds.IsCustom(ref) && !slices.ContainsFunc(o.parts, objects.IsWorkload) {
		o.parts = append(o.parts, labeledBy(cluster, ref, object)...)
	}
	for _, part := range o.parts {
		if found := explainPart(cluster, part); found != nil {
			o.checked++
			if Urgency(found) > Urgency(o.worst) {
				o.worst = found
			}
		}
	}
	if object != nil {

		o.remarks = health.Quote(health.Remarks(object))
	}
	return o
}

func (o Owner) name() string { return kinds.Short(o.ref) }

// WhyPartFails names the cause in a part. The deepest cause counts, because the conditions of an
// owner often only repeat it.
func (o Owner) WhyPartFails() *finding.Finding {
	found := o.worst
	hasCause, isWaiting := found.Reason != "", found.Verdict == finding.OnItsWay
	comesFirst := found.Verdict == finding.Stuck || isWaiting && hasCause || o.own == nil && (isWaiting || hasCause)
	if !comesFirst {
		return nil
	}
	name := kinds.Short(found.Subject)
	first := finding.Step{Object: o.ref, State: "this object owns " + name}
	if part := o.cluster.Get(found.Subject); part != nil && len(part.GetOwnerReferences()) == 0 {
		first.State = "a label or an annotation of " + name + " names this object"
		for i, command := range found.Fixes {
			if edited(o.cluster, command) == part {
				found.Fixes[i].Note = words.Sentences(command.Note,
					"the controller of "+o.name()+" may revert a change that you make only here")
			}
		}
	}
	if o.own != nil {
		first.State = o.own.Text()
	}
	reportsFailure := o.own != nil && !o.own.Transient && !o.own.Guess
	if reportsFailure && found.Reason == reasons.DependencyUnavailable && found.BlockedFor == 0 { // two signs agree
		found.Verdict = finding.Stuck
	}
	said := o.remarks
	if o.object != nil && found.Verdict == finding.Stuck { // beside a cause, reports of success only distract
		said = health.Quote(generic.Filter(health.Remarks(o.object), holdsBack))
	}
	if said != "" {
		found.Statement = words.Sentences(found.Statement, o.name()+" reports "+said)
	}
	if found.Impact != "" {
		found.Impact += " in " + name
	}
	found.Minor = found.Minor && o.own == nil
	found.Subject, found.Steps = o.ref, append([]finding.Step{first}, found.Steps...)
	return found
}

// WhyItFails says what the object itself reports.
func (o Owner) WhyItFails() *finding.Finding {
	if o.own != nil && o.worst.Verdict == finding.OnItsWay {
		o.own.Transient, o.own.Unknown = true, o.worst.Unknown
		o.own.Add("%s is not done yet", kinds.Short(o.worst.Subject))
		o.own.Add("%s", o.worst.StatementWithWarnings())
	}
	return o.own
}

// IsNotObserved says that the status of the object is about an earlier spec.
func (o Owner) IsNotObserved() *finding.Finding {
	if o.object == nil || !isUnobserved(o.object) {
		return nil
	}
	return finding.Unknown("the controller of " + o.name() + " has not observed its latest generation")
}

// HasOnlyRemarks quotes conditions of unknown meaning, if none says that the object is ready.
func (o Owner) HasOnlyRemarks() *finding.Finding {
	if o.remarks == "" || o.reportsReady() {
		return nil
	}
	return finding.Unknown(fmt.Sprintf("%s does not report Ready. Its status reports %s", o.name(), o.remarks))
}

func (o Owner) reportsReady() bool {
	return o.object != nil && health.IsReady(o.object)
}

// IsRoute answers for an Ingress or a route at which nothing is known to be wrong.
func (o Owner) IsRoute() *finding.Finding {
	if o.object == nil || len(network.RoutesOf(o.cluster, o.object)) == 0 {
		return nil
	}
	if !o.cluster.Lists("Service", o.ref.Namespace) {
		return finding.Unknown(o.name() + " was not checked, because its Services are not in the input")
	}
	if lacking := network.WhyBackendUnknown(o.cluster, o.object); lacking != "" {
		return finding.Unknown(lacking)
	}
	return finding.Plain(finding.Done,
		fmt.Sprintf("the Services of %s have ready endpoints. The controller, DNS and TLS were not checked", o.name()))
}

// LacksPods says that the object asks for more pods than the input has.
func (o Owner) LacksPods() *finding.Finding {
	if o.object == nil {
		return nil
	}
	if lacking := lackingPods(o.cluster, o.object, o.parts); lacking != "" {
		return finding.Unknown(lacking, fix.Look(o.ref.Namespace, "get pods"))
	}
	return nil
}

// ReportsNoFailure says what was checked.
func (o Owner) ReportsNoFailure() *finding.Finding {
	parts := text.Count(o.checked, "object")
	switch {
	case o.checked > 0 && o.object == nil:
		return finding.Plain(finding.Done,
			fmt.Sprintf("no failure was found in the %s that %s owns. The input lacks %[2]s itself", parts, o.name()))
	case o.checked > 0:
		found := finding.Plain(finding.Done,
			fmt.Sprintf("%s and the %s that it owns report no failure", o.name(), parts))
		if o.remarks != "" {
			found.Statement = words.Sentences(found.Statement, o.name()+" reports "+o.remarks)
		}
		return found
	case o.reportsReady():
		found := finding.Plain(finding.Done, o.name()+" is ready, according to its status")
		isTrue := func(c health.Condition) bool { return c.Status == "true" }
		if doubts := health.Quote(generic.Without(health.Remarks(o.object), isTrue)); doubts != "" {
			found.Statement += ". It also reports " + doubts
		}
		return found
	}
	statement := o.name() + " was not checked, because it has no Ready condition and owns no workload in the input"
	if o.object != nil {
		phases := health.Phases(o.object)
		for _, field := range slices.Sorted(maps.Keys(phases)) {
			statement = words.Sentences(statement, "status."+field+" is "+words.QuotedBegin(phases[field]))
		}
	}
	return finding.Unknown(statement,
		fix.Look(o.ref.Namespace, "describe %s", o.ref))
}

// lackingPods says that an owner without workloads asks for more pods than the input has. The
// result is empty if the status of the owner shows that all pods are ready.
func lackingPods(cluster *subject.Cluster, owner plan.Object, parts []plan.Object) string {
	number := func(part string, names ...string) (int64, bool) {
		for _, name := range names {
			if n, isSet, _ := unstructured.NestedInt64(objects.Fields(owner), part, name); isSet {
				return n, true
			}
		}
		return 0, false
	}
	desired, _ := number("spec", "replicas", "instances", "numberOfInstances")
	ready, isCounted := number("status", "readyReplicas", "readyInstances", "availableReplicas")
	known := len(objects.OfType[*corev1.Pod](parts))
	switch name := kinds.Short(plan.RefTo(owner)); {
	case int64(known) >= desired || slices.ContainsFunc(parts, func(part plan.Object) bool {
		return workloads.Replicas(part) != nil
	}):
	case isCounted && ready < desired:
		return fmt.Sprintf("%s reports that %d of %s ready. The input lacks the pods that would show the cause",
			name, ready, text.Phrase(int(desired), "replica is", "replicas are"))
	case !isCounted && (known > 0 || !health.IsReady(owner)):
		return fmt.Sprintf("the state of %s is unknown, because the input has only %d of its %s",
			name, known, text.Count(int(desired), "pod"))
	}
	return ""
}

// parts returns what an owner has created, through any kind. It stops at workloads and pods, which
// explain what is below them.
func parts(cluster *subject.Cluster, owner types.UID) []plan.Object {
	ends := map[types.UID]bool{}
	return owners.Down(owner, func(uid types.UID) []plan.Object {
		if ends[uid] {
			return nil
		}
		for _, child := range cluster.Owned()[uid] {
			ends[child.GetUID()] = objects.IsWorkload(child)
		}
		return cluster.Owned()[uid]
	})
}

// labeledBy returns the workloads that an object has installed without ownerReferences, as Flux and
// Argo CD do: they have its name in a label of its API group, or as their release. Some operators
// only name a workload after their resource. A Certificate may have that name too, so the name
// counts only if the resource describes pods.
func labeledBy(cluster *subject.Cluster, ref plan.Ref, owner plan.Object) []plan.Object {
	describesPods := false
	if owner != nil {
		spec, _ := objects.Fields(owner)["spec"].(map[string]any)
		describesPods = slices.ContainsFunc([]string{
			"replicas",
			"instances",
			"numberOfInstances",
			"image",
			"resources",
		}, func(field string) bool {
			_, isList := spec[field].([]any) // of other things
			return spec[field] != nil && !isList
		})
	}
	return generic.Filter(cluster.List("", ""), func(obj plan.Object) bool {
		if !objects.IsWorkload(obj) || subject.TopController(cluster, obj) != nil {
			return false
		}
		isOfArgo := ref.Kind == "Application" && (obj.GetLabels()["app.kubernetes.io/instance"] == ref.Name ||
			strings.HasPrefix(obj.GetAnnotations()["argocd.argoproj.io/tracking-id"], ref.Name+":"))
		isNamesake := describesPods && obj.GetNamespace() == ref.Namespace && len(obj.GetOwnerReferences()) == 0 &&
			strings.HasPrefix(obj.GetName()+"-", ref.Name+"-") &&
			slices.Contains(slices.Collect(maps.Values(obj.GetLabels())), ref.Name)
		return isOfArgo || isNamesake || obj.GetLabels()[kinds.Group(ref.APIVersion)+"/name"] == ref.Name
	})
}

// isReplaced reports whether the owner of a pod has created another one since.
func isReplaced(cluster *subject.Cluster, pod *corev1.Pod) bool {
	return slices.ContainsFunc(objects.OfType[*corev1.Pod](cluster.Owned()[pod.OwnerReferences[0].UID]),
		func(other *corev1.Pod) bool {
			return other.CreationTimestamp.Sub(pod.CreationTimestamp.Time) > pods.Patience
		})
}

// isUnobserved reports whether the status of an object is about an earlier spec.
func isUnobserved(obj plan.Object) bool {
	observed, isSet, _ := unstructured.NestedInt64(objects.Fields(obj), "status", "observedGeneration")
	return isSet && observed < obj.GetGeneration()
}

// UnsavedOwner completes the ref of an owner that only ownerReferences name.
func UnsavedOwner(cluster *subject.Cluster, ref plan.Ref) (plan.Ref, bool) {
	for _, obj := range cluster.List("", ref.Namespace) {
		for _, owner := range obj.GetOwnerReferences() {
			if owner.Kind == ref.Kind && owner.Name == ref.Name && !kinds.IsWorkload(objects.OwnerRef(owner, "")) {
				return objects.OwnerRef(owner, ref.Namespace), true
			}
		}
	}
	return ref, false
}

// explainPart explains an object that an owner has created. It returns nil if it has no state
// that matters, like a ConfigMap or an old revision.
func explainPart(cluster *subject.Cluster, obj plan.Object) *finding.Finding {
	ref := plan.RefTo(obj)
	pod, isPod := obj.(*corev1.Pod)
	switch {
	case isPod && pod.Status.Phase == corev1.PodFailed && !isReplaced(cluster, pod): // some operators do not replace a failed pod
		return cluster.Explain(ref)
	case cluster.IsLeftOver(obj):
	case objects.IsWorkload(obj), ref.Kind == "Pod":
		return cluster.Explain(ref)
	case ref.Kind == "PersistentVolumeClaim", ref.Kind == "Service" && !kinds.IsCustom(ref):
		if answer := cluster.Explain(ref); answer.Verdict == finding.Stuck &&
			!slices.Contains([]reasons.Reason{reasons.ServiceSelectsNoPods, reasons.ScaledToZero}, answer.Reason) {
			return answer
		}
	case kinds.IsCustom(ref):
		if found := cluster.Trouble(obj); found != nil {
			return found.Conclude(ref)
		}
	}
	return nil
}

// Urgency orders answers. The conditions of a custom resource often only repeat that its pods fail.
func Urgency(a *finding.Finding) (sum int) {
	sum = map[finding.Verdict]int{finding.OnItsWay: 4, finding.Stuck: 8}[a.Verdict]
	if a.Reason != "" {
		sum++
		if a.Reason != reasons.ResourceNotReady && a.Reason != reasons.PodNotReady {
			sum++
		}
	}
	return sum
}

// holdsBack reports whether an operator says that it delays its work.
func holdsBack(c health.Condition) bool {
	return delay.MatchString(c.Type) || delay.MatchString(c.Message)
}

var delay = regexp.MustCompile(`(?i)defer|paus|suspend|block|wait|pending`)
