package why

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why/internal/controllers"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/network"
	"github.com/kubeplan/kubeplan/plan/why/internal/operators"
	"github.com/kubeplan/kubeplan/plan/why/internal/signs"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Explain says how far a workload is, and why it is not rolled out. It also explains a pod, a
// claim, a Service, and a node: what is wrong with it, or why it cannot be drained. For any other
// kind, such as a custom resource, it explains what the object owns, and then the object's own
// conditions.
func Explain(cluster *snapshot.Cluster, object plan.Ref) Answer {
	return Options{}.Explain(cluster, object)
}

// Options change how objects are explained. The zero value is what [Explain] uses.
type Options struct {
	// Kinds are the planners whose policies the workloads follow. Other kinds follow Kubernetes.
	Kinds []workloads.Kind
	// Logs returns the last lines of the log of a container, or of its previous run. It returns ""
	// if there are none. It is called only for containers that fail, and may be nil.
	Logs func(pod *corev1.Pod, container string, previous bool) string
}

// Explain is like the function [Explain], with these options.
func (o Options) Explain(cluster *snapshot.Cluster, object plan.Ref) Answer {
	return o.Explainer(cluster)(object)
}

// Explainer returns a function that gives the answers of [Options.Explain] for one cluster. Use it
// for many objects: it indexes the cluster only once. It is not safe for concurrent use.
func (o Options) Explainer(cluster *snapshot.Cluster) func(object plan.Ref) Answer {
	inquiry := o.inquiry(cluster)
	return func(object plan.Ref) Answer { return answerOf(explain(inquiry, object)) }
}

func (o Options) inquiry(cluster *snapshot.Cluster) *subject.Cluster {
	return subject.NewCluster(cluster, subject.Settings{
		Planners: o.Kinds, Logs: o.Logs,
		ExplainObject: explain, DiagnosePod: diagnose, AddHints: addHints,
		WhyNotScheduled: whyNotScheduled, WhyNoTraffic: whyNoTraffic, FindTrouble: findTrouble,
	})
}

// explain asks the rules for the kind of an object, and returns the concluded finding.
func explain(cluster *subject.Cluster, ref plan.Ref) (found *finding.Finding) {
	inAnyGroup := plan.Ref{Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name}
	obj := cmp.Or(cluster.Get(ref), cluster.Get(inAnyGroup))
	if obj != nil {
		ref = plan.RefTo(obj)
	}
	switch obj := obj.(type) {
	case nil:
		owner, isNamed := operators.UnsavedOwner(cluster, ref)
		if !isNamed {
			for _, sign := range signs.Unsaved(cluster, ref.Namespace) {
				if sign.Subject.Kind == ref.Kind && sign.Subject.Name == ref.Name {
					return sign
				}
			}
			found = finding.Plain(finding.Stuck, kinds.Short(ref)+" does not exist")
			found.Reason, found.Culprit = reasons.NotFound, ref
			break
		}
		ref = owner
		found = first(ownerRules, operators.Examine(cluster, ref, nil, nil))
	case *corev1.Node:
		found = first(nodeRules, object{obj, cluster})
	case *corev1.PersistentVolumeClaim:
		found = first(claimRules, object{obj, cluster})
	case *corev1.Pod:
		found = explainPod(cluster, obj)
	case *corev1.Service:
		found = explainService(cluster, obj)
	default:
		if !objects.IsWorkload(obj) {
			found = first(ownerRules, operators.Examine(cluster, ref, obj, whyItFails(cluster, obj)))
		} else {
			found = explainWorkload(cluster, obj)
		}
	}
	found.Conclude(ref)
	if obj != nil {
		var explained plan.Object
		if found.Object.Kind == "Pod" && found.Verdict == finding.Stuck {
			explained = cluster.Get(found.Object)
		}
		found = withSigns(found, signsOf(cluster, signs.Related(cluster, obj, explained)...))
	}
	if found.Verdict == finding.OnItsWay && found.Reason != "" && !found.Unknown && cluster.IsClockBehind(ref.Namespace) {
		found.Unknown = true
		found.Statement = words.Sentences(found.Statement,
			"the age of the cause is unknown, because the input has timestamps in the future. Check the clock")
	}
	if found.IsPlainDone() {
		found.Statement = words.Sentences(found.Statement, found.Aside)
	}
	found.Fixes, found.Aside = operators.RespectOwners(cluster, found.Fixes), ""
	return found
}

func explainWorkload(cluster *subject.Cluster, workload plan.Object) *finding.Finding {
	w := controllers.PlanNow(cluster, workload)
	found := first(asAWhole, w)
	if found == nil {
		found = first(onTheWay, w)
		if found != nil {
			found.State = cmp.Or(found.State, w.Progress())
		}
	}
	if found == nil {
		found = controllers.IsRolledOut(w)
	}
	if found.Conclude(plan.RefTo(workload)).IsPlainDone() {
		found = found.But(first(notes, w))
	}
	network.AddServiceName(cluster, workload, found)
	found.Impact = controllers.Impact(cluster, workload)
	return found
}

// explainPod answers about the workload of a pod, if it has one.
func explainPod(cluster *subject.Cluster, pod *corev1.Pod) *finding.Finding {
	p := cluster.Examine(pod)
	found := controllers.AsAttempt(p, first(podRules, p))
	if p.Workload != nil {
		found.Subject, found.Impact = plan.RefTo(p.Workload), controllers.Impact(cluster, p.Workload)
	}
	return found
}

// explainService follows a Service to its pods. If they serve, it looks at the way to the Service.
func explainService(cluster *subject.Cluster, service *corev1.Service) *finding.Finding {
	found := first(serviceRules, network.PathOf(cluster, service))
	if !found.IsPlainDone() {
		return found
	}
	if blocked := whyNoTraffic(cluster, service); blocked != nil {
		if blocked.Guess {
			return found.But(blocked)
		}
		blocked.Impact = found.Impact
		return blocked
	}
	found.Aside = network.WhyOnlyLocal(cluster, service)
	return found
}
