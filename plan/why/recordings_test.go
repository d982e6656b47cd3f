package why

import (
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/recordings"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why/internal/nodes"
)

// recordedCauses are the reasons that are true at some time of a scene. The last is true in the end.
var recordedCauses = map[string][]Reason{
	"crash-loop":            {reasons.CrashLoopBackOff},
	"dead-node":             {reasons.NodeNotReady},
	"deleted-before-start":  {reasons.Pulling, reasons.ImageNotFound, reasons.PodTerminating},
	"exits-at-once":         {reasons.CrashLoopBackOff},
	"hook":                  {reasons.PodNotReady},
	"liveness-kill":         {reasons.RepeatedWarning, reasons.LivenessProbeFailed},
	"missing-config":        {reasons.ConfigMapNotFound},
	"missing-image":         {reasons.Pulling, reasons.ImageNotFound},
	"missing-volume":        {reasons.ConfigMapNotFound},
	"probe-fails":           {reasons.ReadinessProbeFailed, ""},
	"reboot":                afterReboot(),
	"reboot-crash-loop":     afterReboot(reasons.ReadinessProbeFailed, reasons.CrashLoopBackOff),
	"reboot-init-container": afterReboot(),
	"reboot-missing-config": afterReboot(reasons.ConfigMapNotFound),
	"start-error":           {reasons.InvalidCommand},
}

func afterReboot(more ...Reason) []Reason {
	return append([]Reason{reasons.NodeNotReady, reasons.ContainerRuntimeUnavailable}, more...)
}

// TestRecordings asks at each moment that real kubelets have recorded. A scene that recovers is
// never Stuck, and is Done in the end. A scene that keeps failing is never plain Done after its
// first failure, and has its cause in the end. No answer names a cause that the scene lacks.
func TestRecordings(t *testing.T) {
	for _, recording := range recordings.All() {
		for _, kind := range longRunning {
			t.Run(recording.Name+"/"+kind, func(t *testing.T) { checkRecording(t, recording, kind) })
		}
	}
}

func checkRecording(t *testing.T, recording recordings.Recording, kind string) {
	first := recording.Moments[0]
	template := first.Pod.Spec
	template.NodeName, template.NodeSelector = "", nil
	all := deployed(t, kind, template, first.Pod.CreationTimestamp.Time)
	var answer Answer
	hasFailed := false
	causes := recordedCauses[recording.Name]
	for _, moment := range withPauses(recording.Moments) {
		if moment.Pod == nil || pods.IsFinished(moment.Pod) || kind == "Deployment" && moment.Pod.DeletionTimestamp != nil {
			return // the workload gets another pod now, which nobody has recorded
		}
		hasFailed = hasFailed || reportsFailure(moment)
		before := answer
		cluster := clusterAt(t, moment, all)
		answer = Explain(cluster, plan.RefTo(all[0]))
		if answer.State != before.State || answer.Reason != before.Reason {
			t.Logf("after %s: %s, %s: %s", moment.At.Sub(first.At), answer.State, answer.Reason, answer.Summary)
		}
		if recording.Recovers {
			checkHealthy(t, answer)
		}
		isPlainDone := answer.State == Done && answer.Reason == ""
		if recording.Recovers && answer.State == Stuck || !recording.Recovers && hasFailed && isPlainDone {
			t.Fatal(answer)
		}
		if less := Explain(withoutEventsAndNodes(cluster), plan.RefTo(all[0])); recording.Recovers && less.State == Stuck {
			t.Fatal("without events and nodes:", less)
		}
		if answer.Reason != "" && !slices.Contains(causes, answer.Reason) {
			t.Fatalf("%s is not true: %s", answer.Reason, answer)
		}
	}
	if recording.Recovers && answer.State != Done || !recording.Recovers && (!hasFailed || answer.Reason != causes[len(causes)-1]) {
		t.Errorf("in the end (has failed: %t): %s", hasFailed, answer)
	}
	if recording.Recovers {
		checkDayAfter(t, clusterAt(t, recording.Moments[len(recording.Moments)-1], all), plan.RefTo(all[0]))
	}
}

// withPauses repeats a moment while nothing changes, because time alone may change an answer.
func withPauses(moments []recordings.Moment) (all []recordings.Moment) {
	const step = 15 * time.Second
	for i, moment := range moments {
		all = append(all, moment)
		for i+1 < len(moments) && moments[i+1].At.Sub(moment.At) > step {
			moment.At = moment.At.Add(step)
			all = append(all, moment)
		}
	}
	return all
}

// reportsFailure reports whether anything that kubectl shows tells of a failure.
func reportsFailure(moment recordings.Moment) bool {
	hasFailed := func(status corev1.ContainerStatus) bool {
		return status.RestartCount > 0 || status.State.Terminated != nil
	}
	isWarning := func(event corev1.Event) bool { // a probe also fails in a healthy start
		return event.Type == corev1.EventTypeWarning && (event.Reason != "Unhealthy" || event.Count > 5)
	}
	return slices.ContainsFunc(moment.Pod.Status.ContainerStatuses, hasFailed) ||
		slices.ContainsFunc(moment.Events, isWarning)
}

// clusterAt returns a workload whose only pod is the recorded one. Its objects come from deployed.
func clusterAt(t *testing.T, moment recordings.Moment, workload []plan.Object) *snapshot.Cluster {
	all := slices.Clone(workload)
	pod := all[len(all)-1].(*corev1.Pod).DeepCopy()
	pod.Spec, pod.Status = moment.Pod.Spec, moment.Pod.Status
	pod.DeletionTimestamp, pod.DeletionGracePeriodSeconds = moment.Pod.DeletionTimestamp, moment.Pod.DeletionGracePeriodSeconds
	all[len(all)-1] = pod
	for _, event := range moment.Events {
		event.Namespace = pod.Namespace
		event.InvolvedObject.Namespace, event.InvolvedObject.Name, event.InvolvedObject.UID = pod.Namespace, pod.Name, pod.UID
		all = append(all, &event)
	}
	all = append(all, moment.Node)
	if nodes.IsUnreachable(moment.Node) { // a recording does not have each renewal of a Lease
		moment.Lease.APIVersion, moment.Lease.Kind = "coordination.k8s.io/v1", "Lease"
		all = append(all, moment.Lease)
	}
	return snapshot.New(moment.At, settled(t, moment.At, all)...).WithAll("Lease")
}

func withoutEventsAndNodes(cluster *snapshot.Cluster) *snapshot.Cluster {
	return snapshot.New(cluster.Now(), generic.Without(cluster.List("", ""), func(obj plan.Object) bool {
		return slices.Contains([]string{"Event", "Node", "Lease"}, plan.KindOf(obj).Kind)
	})...)
}
