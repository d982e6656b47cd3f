package scheduler

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// addUncordon adds the closed nodes to a finding about an old pod that blocks a new pod. An uncordon
// costs no availability, so it is the first advice if it ends the rollout.
func (p pendingPod) addUncordon(found *finding.Finding, nodes []candidate) {
	// The scheduler ignores where a volume is attached, but the pod could not start on such a node.
	nodes = generic.Filter(nodes, func(c candidate) bool {
		return c.isOpen() || len(p.Cluster.Scheduling().AttachedElsewhere(p.Pod, c.Name)) == 0
	})
	cordoned := generic.Filter(nodes, candidate.isOnlyCordoned)
	if _, isDeployment := p.Workload.(*appsv1.Deployment); !isDeployment || len(cordoned) == 0 {
		p.addClosedNode(found, nodes)
		return
	}
	type trialOf types.UID // all new pods have the same result
	trial := subject.Memo(p.Cluster, trialOf(objects.ControllerOf(p.Pod)), func() *rolloutTrial {
		return p.tryRollout(cordoned)
	})
	if len(trial.uncordoned) == 0 {
		return
	}
	found.AddStep(plan.RefTo(trial.uncordoned[0]), cordonedState)
	uncordon := fix.Change("", "uncordon")
	uncordon[0].Args = append(uncordon[0].Args, words.NamesOf(trial.uncordoned)...)
	if trial.ends {
		found.Add("%s", p.whyCordoned(obstacle{count: len(trial.uncordoned), nodes: trial.uncordoned}).Cause)
		found.Fixes = uncordon.
			With("run this if the maintenance is over. The rollout then has enough room, unless other pending pods take it").
			Then(found.Fixes)
		return
	}
	found.Fixes = found.Fixes.Then(uncordon.
		With("also run this when the maintenance is over. It adds room for pending pods, but too little for the whole rollout"))
}

const cordonedState = "the node is cordoned, so the pod cannot be scheduled there"

// isOnlyCordoned reports whether the node would take the pod after an uncordon.
func (c candidate) isOnlyCordoned() bool {
	remains := func(r scheduling.Refusal) bool {
		return r.Rule != scheduling.Cordoned && (r.Taint == nil || !isCordon(*r.Taint))
	}
	return c.breaks(scheduling.Cordoned) && !slices.ContainsFunc(c.refusals, remains)
}

func isCordon(taint corev1.Taint) bool { return taint.Key == corev1.TaintNodeUnschedulable }

// A rolloutTrial schedules the remaining pods of a rollout, and uncordons nodes as they are needed.
type rolloutTrial struct {
	rules      *scheduling.Cluster // not shared with other rules, because the trial changes it
	cordoned   []candidate
	uncordoned []*corev1.Node
	ends       bool // all new pods have found a node
}

// tryRollout plays the rest of a rollout whose maxUnavailable is 0. Room for the next pod does not
// prove that the rollout ends. For example, anti-affinity keeps 3 replicas on 3 nodes, and one node
// is drained. An uncordon brings the third replica back, but the rollout needs a fourth node.
func (p pendingPod) tryRollout(cordoned []candidate) *rolloutTrial {
	trial := &rolloutTrial{rules: scheduling.New(p.Cluster.Cluster, p.Cluster.Lists), cordoned: cordoned}
	replicas := int(objects.Replicas(p.Workload))
	active := generic.Filter(p.Cluster.PodsOf(p.Workload), pods.IsActive)
	hasNode := func(pod *corev1.Pod) bool { return pod.Spec.NodeName != "" }
	updated := len(generic.Filter(generic.Filter(active, p.HasSameController), hasNode))

	var old []*corev1.Pod
	for _, pod := range generic.Without(active, p.HasSameController) {
		// A pending old pod competes for the uncordoned node, and can win.
		if hasNode(pod) || trial.schedule(pod) {
			old = append(old, pod)
		}
	}
	for updated < replicas {
		next := *p.Pod
		next.Name = fmt.Sprintf("%s-%d", p.Name, updated)
		if !trial.schedule(&next) {
			return trial
		}
		updated++
		for updated+len(old) > replicas {
			trial.rules.Follow("Pod", old[0], nil) // the rollout deletes the pod
			old = old[1:]
		}
	}
	trial.ends = true
	return trial
}

// schedule puts a pod on a node, and reports whether it has found one.
func (t *rolloutTrial) schedule(pod *corev1.Pod) bool {
	for {
		if nodes := t.rules.Fit(pod).Nodes(); len(nodes) > 0 {
			t.rules.Place(pod, nodes[0].Name)
			return true
		}
		if len(t.cordoned) == 0 {
			return false
		}
		t.uncordonNext()
	}
}

func (t *rolloutTrial) uncordonNext() {
	node := t.cordoned[0].Node
	t.cordoned, t.uncordoned = t.cordoned[1:], append(t.uncordoned, node)
	open := node.DeepCopy()
	open.Spec.Unschedulable = false
	open.Spec.Taints = slices.DeleteFunc(open.Spec.Taints, isCordon)
	t.rules.Follow("Node", node, open)
}
