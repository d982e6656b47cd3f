package nodes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/health"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// WhyNotGone says what keeps a pod that is being deleted.
func WhyNotGone(p subject.Pod) *finding.Finding {
	if p.DeletionTimestamp == nil {
		return nil
	}
	// The Job controller removes its finalizer only after the pod has finished.
	isDue := pods.IsFinished(p.Pod) && !slices.Contains(p.Finalizers, batchv1.JobTrackingFinalizer)
	switch hasTime := p.Now().Before(p.DeletionTimestamp.Add(pods.Patience)); {
	case len(p.Finalizers) > 0 && (isDue || !hasTime):
		found := health.HeldBy(p.Finalizers, p.Pod)
		found.Fixes = found.Fixes.Warn(p.Cluster.DataWarnings(p.Pod)) // without its finalizers, the pod is gone
		if p.Spec.NodeName != "" && p.Node() == nil && p.Cluster.Knows("Node") {
			found.Add("the pod is bound to node %s, which is not in the list of nodes", p.Spec.NodeName)
		}
		return found
	case hasTime:
		return whyStillStopping(p)
	}
	if failure := p.LastEvent("FailedKillPod", "FailedPreStopHook"); failure != nil {
		found := &finding.Finding{
			Reason: reasons.PodTerminating,
			Cause: fmt.Sprintf("%s fails to stop the terminating pod%s",
				p.TheNode(), words.SayingBrief(words.Unescaped(failure.Message))),
			Facts:  p.LongNodeName(),
			Detail: words.Reported(failure.Message),
			Fixes:  fix.PodsThere(p.Spec.NodeName).With("check the CNI and CSI pods on this node"),
		}
		if strings.Contains(failure.Message, "KillContainer") ||
			strings.Contains(failure.Message, "failed to stop container") {
			found.Add("the container runtime cannot stop a container")
			found.Fixes = p.DescribeNode().
				With("check the node. Restarting its container runtime may help")
		}
		return found
	}
	found := &finding.Finding{
		Reason: reasons.PodTerminating,
		Cause:  fmt.Sprintf("pod %s is stuck terminating", p.Name),
		Facts:  []string{fmt.Sprintf("the kubelet of node %s has not stopped the pod", p.Spec.NodeName)},
		Detail: "the grace period of the pod ended " + words.Duration(p.Since(p.DeletionTimestamp.Time)) + " ago",
		Fixes: p.DescribeNode().
			With("check the node, and then read the log of its kubelet"),
	}
	// A second deletion shortens the grace period in the metadata, but not in the kubelet.
	own := generic.Deref(p.Spec.TerminationGracePeriodSeconds, 0)
	if generic.Deref(p.DeletionGracePeriodSeconds, own) < own && p.Since(p.DeletionTimestamp.Time).Seconds() < float64(own) {
		found.Facts = []string{"if it was deleted twice, its preStop hook and its containers still have the first, longer grace period"}
		found.Fixes = showShutdown(p).Then(found.Fixes)
	}
	return found
}

// showShutdown has no command that ends the wait, because a kubelet that has begun to stop a pod
// ignores a shorter grace period. A forced deletion would leave the containers running.
func showShutdown(p subject.Pod) fix.Commands {
	return fix.Look(p.Namespace, "logs %s --all-containers --tail=20", p.Name).
		With("may show what the pod waits for. Deleting the pod again does not stop it sooner")
}

// endlessGrace is a remaining grace period that is too long to wait for. Operators set days to mean
// "until the preStop hook succeeds". Pods that only finish their work get some hours at most.
const endlessGrace = 12 * time.Hour

// whyStillStopping is for a terminating pod whose grace period is not over.
func whyStillStopping(p subject.Pod) *finding.Finding {
	found := &finding.Finding{
		Reason:    reasons.PodTerminating,
		Cause:     fmt.Sprintf("pod %s is terminating", p.Name),
		Transient: true,
	}
	left := p.DeletionTimestamp.Sub(p.Now())
	if left <= pods.Patience {
		return found
	}
	// The deletionTimestamp is the end of the grace period.
	taken := time.Duration(generic.Deref(cmp.Or(p.DeletionGracePeriodSeconds, p.Spec.TerminationGracePeriodSeconds),
		0))*time.Second - left
	hooked := slices.IndexFunc(p.Spec.Containers, func(c corev1.Container) bool {
		return c.Lifecycle != nil && c.Lifecycle.PreStop != nil && objects.StatusOf(p.Pod, c.Name).State.Terminated == nil
	})
	if taken < pods.Patience {
		found.Cause += fmt.Sprintf(" and has %s of its terminationGracePeriodSeconds left", words.Duration(left))
		if hooked >= 0 {
			found.Detail = "the pod has a preStop hook"
		}
		return found
	}
	found.Cause = fmt.Sprintf("pod %s has been terminating for %s", p.Name, words.Duration(taken))
	found.Transient = taken < subject.LongPull || left < endlessGrace
	if failure := p.LastEvent("FailedPreStopHook"); failure != nil {
		found.Add("the preStop hook has failed")
		found.Detail = words.Reported(failure.Message)
	} else if hooked >= 0 {
		c := p.Spec.Containers[hooked]
		found.Add("the preStop hook of container %s started %s ago, and the container still runs",
			c.Name, words.Duration(taken))
		if exec := c.Lifecycle.PreStop.Exec; exec != nil {
			found.Detail = "the preStop hook runs " + words.QuotedBegin(strings.Join(exec.Command, " "))
		}
	}
	found.Add("the pod has %s of its terminationGracePeriodSeconds left", words.Duration(left))
	if taken >= subject.LongPull {
		found.Fixes = showShutdown(p)
	}
	return found
}
