package why

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/network"
	"github.com/kubeplan/kubeplan/plan/why/internal/operators"
	"github.com/kubeplan/kubeplan/plan/why/internal/signs"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
)

// ExplainAll explains a namespace, or all namespaces if it is empty. Each answer is the one that
// [Options.Explain] gives. There is an answer for each workload that belongs to no other workload,
// also if an operator owns it, and for the pods that belong to none. Any other object has an answer
// if that has a Reason, unless another answer names the same culprit.
//
// The answers are sorted by namespace and name. Those that are Done and have no Reason need no
// attention.
func (o Options) ExplainAll(cluster *snapshot.Cluster, namespace string) (answers []Answer) {
	inquiry := o.inquiry(cluster)
	all := inquiry.List("", namespace)
	if namespace != "" {
		all = append(slices.Clip(all), inquiry.List("Node", "")...)
	}
	found := explainWorkloads(inquiry, all)
	for _, f := range slices.Concat(found, explainOthers(inquiry, all, found), signs.Unsaved(inquiry, namespace)) {
		answers = append(answers, answerOf(f))
	}
	slices.SortStableFunc(answers, func(a, b Answer) int {
		return cmp.Or(cmp.Compare(a.Workload.Namespace, b.Workload.Namespace),
			cmp.Compare(kinds.Short(a.Workload), kinds.Short(b.Workload)))
	})
	return answers
}

func runsPods(obj plan.Object) bool {
	_, isPod := obj.(*corev1.Pod)
	return isPod || objects.IsWorkload(obj)
}

// explainWorkloads explains each top workload. Of the pods of an unknown controller, it keeps the
// most urgent answer.
func explainWorkloads(cluster *subject.Cluster, all []plan.Object) (answers []*finding.Finding) {
	siblings := map[types.UID]int{} // the index of the answer for the pods of a controller
	for _, obj := range all {
		switch pod, isPod := obj.(*corev1.Pod); {
		case !runsPods(obj) || subject.TopController(cluster, obj) != nil || cluster.IsLeftOver(obj):
		case !isPod:
			answers = append(answers, cluster.Explain(plan.RefTo(obj)))
		case pod.Status.Phase != "" && !isSelected(cluster, pod): // without a phase it is only a manifest
			answer, controller := cluster.Explain(plan.RefTo(pod)), objects.ControllerOf(pod)
			if at, isKnown := siblings[controller]; !isKnown || controller == "" || subject.IsStatic(pod) {
				siblings[controller], answers = len(answers), append(answers, answer)
			} else if operators.Urgency(answer) > operators.Urgency(answers[at]) {
				answers[at] = answer
			}
		}
	}
	return answers
}

// explainOthers returns the answers about other objects that add something to the known answers.
func explainOthers(cluster *subject.Cluster, all []plan.Object, known []*finding.Finding) (answers []*finding.Finding) {
	told := map[plan.Ref]finding.Verdict{}
	tell := func(answer *finding.Finding) {
		if answer.Verdict != finding.Done || told[answer.Culprit] == "" {
			told[answer.Culprit] = answer.Verdict
		}
	}
	for _, answer := range known {
		tell(answer)
	}
	for _, obj := range all {
		if runsPods(obj) || !mayHaveReason(cluster, obj) {
			continue
		}
		answer := cluster.Explain(plan.RefTo(obj))
		// A note on a workload does not speak for an object that is stuck itself.
		isStuckItself := answer.Verdict == finding.Stuck && answer.Culprit == answer.Subject
		if verdict := told[answer.Culprit]; answer.Reason != "" &&
			(verdict == "" || verdict == finding.Done && isStuckItself) {
			answers = append(answers, answer)
			tell(answer)
		}
	}
	return answers
}

// mayHaveReason saves the time for objects that could only repeat the answers about their parts.
func mayHaveReason(cluster *subject.Cluster, obj plan.Object) bool {
	switch obj.(type) {
	case *corev1.Event, *appsv1.ControllerRevision:
		return false
	case *corev1.Node, *corev1.Service, *corev1.PersistentVolumeClaim:
		return true
	}
	return network.IsRoute(obj) || len(signsOf(cluster, obj)) > 0
}

// isSelected reports whether a Deployment speaks for a pod whose ReplicaSet was not saved.
func isSelected(cluster *subject.Cluster, pod *corev1.Pod) bool {
	deployment, isGuessed := subject.DeploymentOf(pod)
	return isGuessed && cluster.Get(deployment) != nil
}
