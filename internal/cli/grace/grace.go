// Package grace decides how long a stuck workload may still recover by itself.
//
// Giving up too early is worse than giving up late: it fails a pipeline whose rollout then
// succeeds. So a grace period is short only for causes that a person must fix. The other periods
// follow the timers of Kubernetes, and a recovery that has begun extends them.
//
// The periods are a table in grace.go, and the extensions are in extensions.go. When you change
// one, add a case to internal/cli/wait_test.go, which runs on virtual time, and run "go test
// ./internal/reasons -update".
package grace

import (
	"math"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

const (
	// Short is for causes that only a person can fix. The kubelet tries again after 10 s and 30 s.
	Short = 40 * time.Second
	// retry lets a cause last for 3 minutes, and Kubernetes try once more. Its back-offs double: the
	// kubelet restarts and pulls after 150 s and 310 s, and a controller creates pods after 164 s and
	// 328 s. The period also covers the 5 minutes for which a pod tolerates a failed node.
	retry = 6 * time.Minute
	// detach covers the 6 minutes after which Kubernetes detaches a volume by force, and the longest
	// back-off of a volume operation, 2 minutes and 2 seconds.
	detach = 8*time.Minute + 30*time.Second
	// Forever leaves the decision to the timeout, or to the controller.
	Forever time.Duration = math.MaxInt64 / 2
)

// rule is the grace period of some causes, and what extends it to the timeout.
type rule struct {
	period     time.Duration
	extensions []extension
	reasons    []reasons.Reason
}

var table = []rule{
	// The spec or the image is wrong, or the rollout was stopped.
	{Short, []extension{isPullingAgain, isRunningAgain}, append([]reasons.Reason{
		reasons.InvalidPolicy, reasons.RolloutAborted, reasons.Paused,
	}, reasons.Certain...)},
	// The cluster lacks an object or a node. Secrets and ConfigMaps are not in this row, because
	// controllers in other namespaces commonly write them, and nothing shows that.
	{reasons.Settling, []extension{nodesAreComing, othersAreStarting}, []reasons.Reason{
		reasons.ServiceAccountNotFound, reasons.ReferenceNotFound, reasons.ClaimNotFound, reasons.StorageClassNotFound,
		reasons.NodeSelectorMismatch, reasons.UntoleratedTaint, reasons.RequestsExceedNode,
	}},
	{detach, nil, []reasons.Reason{reasons.VolumeInUse, reasons.FailedAttachVolume}},
	// Nothing shows that the pod will fail, or the delay is intended.
	{Forever, nil, []reasons.Reason{
		reasons.PodNotReady, reasons.Pulling, reasons.WaitingForNode, reasons.InitContainerRunning,
		reasons.SchedulingGated, reasons.Suspended, reasons.RolloutHeld,
	}},
}

// others is the rule for all other causes, also for those that are added later.
var others = rule{period: retry, extensions: []extension{
	updatesOnDelete, controllerRetries, isPullingAgain, isRunningAgain, nodesAreComing, othersAreLeaving, othersAreStarting,
}}

func ruleFor(reason reasons.Reason) rule {
	for _, r := range table {
		if slices.Contains(r.reasons, reason) {
			return r
		}
	}
	return others
}

// Period returns the grace period of a cause. docs/reasons.md lists it.
func Period(reason reasons.Reason) time.Duration { return ruleFor(reason).period }

// afterExtension is how long it may take after an extension until the answer improves.
const afterExtension = 20 * time.Second

// Timer times the causes of one workload. Start with a new Timer when the workload makes progress.
type Timer struct {
	// Start is the earliest time at which a cause can have begun.
	Start time.Time

	firstSeen    map[reasons.Reason]time.Time
	updated      int32     // pods in the group of a steered StatefulSet
	isExtended   bool      // at the last look
	extensionEnd time.Time // the first look without the extension
}

// End returns when the grace period of an answer is over. The period lasts at least atLeast. If the
// period is extended, because says why.
func (t *Timer) End(cluster *snapshot.Cluster, answer why.Answer, atLeast time.Duration) (end time.Time, because string) {
	// A steered StatefulSet may wait for the others of its group, so their progress counts, too.
	if updated := updatedInGroup(cluster, answer.Workload); t.firstSeen == nil || updated != t.updated {
		t.firstSeen, t.updated = map[reasons.Reason]time.Time{}, updated
	}
	s := newScene(cluster, answer)
	if t.firstSeen[answer.Reason].IsZero() {
		// The bounds also keep a wrong clock from doing harm.
		t.firstSeen[answer.Reason] = plan.Earliest(cluster.Now(), slices.MaxFunc([]time.Time{t.Start, s.onset()}, time.Time.Compare))
	}
	t.Start = cluster.Now() // another cause must have begun after this look
	r := ruleFor(answer.Reason)
	end = t.firstSeen[answer.Reason].Add(max(r.period, atLeast))
	for _, extension := range append([]extension{steeringHasTimer}, r.extensions...) {
		if because = extension(s); because != "" {
			t.isExtended = true
			if cluster.Now().Before(end) { // the extension does not matter yet
				return end, ""
			}
			return cluster.Now().Add(Forever), because
		}
	}
	if t.isExtended {
		t.isExtended, t.extensionEnd = false, cluster.Now()
	}
	if later := t.extensionEnd.Add(afterExtension); later.After(end) {
		end = later
	}
	return end, ""
}

func updatedInGroup(cluster *snapshot.Cluster, workload plan.Ref) (updated int32) {
	sts, _ := cluster.Find(workload).(*appsv1.StatefulSet)
	app, _ := workloads.Steered(sts, objects.List[*appsv1.StatefulSet](cluster, workload.Namespace))
	for _, member := range app.StatefulSets {
		updated += member.Status.UpdatedReplicas
	}
	return updated
}
