package grace

import (
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
)

var start = time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)

var web = &appsv1.ReplicaSet{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "web", UID: "web"}}

func after(d time.Duration) metav1.Time { return metav1.NewTime(start.Add(d)) }

// podWith returns a pod of web that was created at the start, and has one container.
func podWith(container corev1.ContainerStatus) *corev1.Pod {
	container.Name = "app"
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "shop", Name: "web-1", UID: "web-1", CreationTimestamp: after(0),
			OwnerReferences: []metav1.OwnerReference{{Kind: "ReplicaSet", Name: "web", UID: "web", Controller: new(true)}},
		},
		Spec:   corev1.PodSpec{NodeName: "n1", Containers: []corev1.Container{{Name: "app"}}},
		Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{container}},
	}
}

// restarted returns a container that has been running since some time after the start.
func restarted(since, lastRun time.Duration, restarts int32) corev1.ContainerStatus {
	c := corev1.ContainerStatus{RestartCount: restarts}
	c.State.Running = &corev1.ContainerStateRunning{StartedAt: after(since)}
	if restarts > 0 {
		c.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{
			ExitCode: 1, StartedAt: after(since - lastRun), FinishedAt: after(since),
		}
	}
	return c
}

func clusterAt(elapsed time.Duration, others ...plan.Object) *snapshot.Cluster {
	return snapshot.New(start.Add(elapsed), append(others, web)...)
}

func TestEachReasonHasOneRule(t *testing.T) {
	var all []reasons.Reason
	for _, r := range table {
		all = append(all, r.reasons...)
	}
	if len(generic.Distinct(all)) != len(all) {
		t.Error("a reason is in two rows:", all)
	}
}

func TestTimer(t *testing.T) {
	// look is one call of End. Its times count from the start.
	type look struct {
		at, atLeast time.Duration
		reason      reasons.Reason
		container   corev1.ContainerStatus

		end     time.Duration // unless it is extended
		because string
	}
	crash, image := reasons.CrashLoopBackOff, reasons.ImageNotFound
	for name, looks := range map[string][]look{
		"the period counts from the first look": {
			{reason: image, end: Short},
			{at: time.Minute, reason: image, end: Short},
		},
		"the user asks for more": {{reason: image, atLeast: time.Hour, end: time.Hour}},
		"each cause has its own period": {
			{reason: crash, end: retry},
			{at: time.Minute, reason: image, end: time.Minute + Short},
			{at: 2 * time.Minute, reason: crash, end: retry},
		},
		"a restart extends the period while the container runs": {
			{reason: crash, container: restarted(0, time.Second, 1), end: retry},
			{at: retry, reason: crash, container: restarted(retry, time.Second, 4), because: "container app is running again"},
			{at: 2 * retry, reason: crash, end: 2*retry + afterExtension},
		},
		"after many restarts, only a longer run does": {
			{reason: crash, end: retry},
			{at: retry, reason: crash, container: restarted(retry, time.Second, 6), end: retry},
			{
				at: retry + time.Minute, reason: crash, container: restarted(retry, time.Second, 6),
				because: "container app is running again",
			},
		},
	} {
		timer := Timer{Start: start}
		for _, l := range looks {
			if l.because != "" {
				l.end = l.at + Forever
			}
			answer := why.Answer{Workload: plan.RefTo(web), Reason: l.reason}
			end, because := timer.End(clusterAt(l.at, podWith(l.container)), answer, l.atLeast)
			if end.Sub(start) != l.end || because != l.because {
				t.Errorf("%s, at %s: got %s and %q, want %s and %q", name, l.at, end.Sub(start), because, l.end, l.because)
			}
		}
	}
}

// Each extension applies to its scene, and ends by itself.
func TestExtensionsEnd(t *testing.T) {
	pending, other := podWith(corev1.ContainerStatus{}), podWith(corev1.ContainerStatus{})
	pending.Spec.NodeName = ""
	other.Name, other.UID, other.OwnerReferences = "db", "db", nil
	other.Spec.RestartPolicy = corev1.RestartPolicyNever
	event := func(reason string) *corev1.Event {
		return &corev1.Event{
			ObjectMeta:     metav1.ObjectMeta{Namespace: "shop", Name: "web-1.1"},
			InvolvedObject: corev1.ObjectReference{Kind: "Pod", Name: pending.Name, UID: pending.UID},
			Reason:         reason, LastTimestamp: after(0),
		}
	}
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "n2", CreationTimestamp: after(0)}}
	for want, c := range map[string]struct {
		extend extension
		scene  []plan.Object
	}{
		"is pulling the image": {extend: isPullingAgain, scene: []plan.Object{pending, event("Pulling")}},
		"is running again":     {extend: isRunningAgain, scene: []plan.Object{podWith(restarted(0, time.Second, 1))}},
		"db is still starting": {extend: othersAreStarting, scene: []plan.Object{other}},
		"db will finish":       {extend: othersAreLeaving, scene: []plan.Object{pending, other}},
		"is adding a node":     {extend: nodesAreComing, scene: []plan.Object{pending, event("TriggeredScaleUp")}},
		"cannot be read":       {extend: nodesAreComing, scene: []plan.Object{pending}},
		"n2 is joining":        {extend: nodesAreComing, scene: []plan.Object{pending, node, event("FailedScheduling")}},
	} {
		at := func(elapsed time.Duration) string {
			return c.extend(newScene(clusterAt(elapsed, c.scene...), why.Answer{Workload: plan.RefTo(web)}))
		}
		if !strings.Contains(at(time.Minute), want) || at(time.Hour) != "" {
			t.Errorf("%s: got %q after a minute, and %q after an hour", want, at(time.Minute), at(time.Hour))
		}
	}
}

func TestControllerRetries(t *testing.T) {
	job := &batchv1.Job{ObjectMeta: web.ObjectMeta}
	pod := func(name string, policy corev1.RestartPolicy, phase corev1.PodPhase, sidecarRestarts int32) plan.Object {
		pod := podWith(corev1.ContainerStatus{})
		pod.Name, pod.UID, pod.OwnerReferences[0].Kind = name, types.UID(name), "Job"
		pod.Spec.RestartPolicy, pod.Status.Phase = policy, phase
		pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: "proxy", RestartCount: sidecarRestarts}}
		return pod
	}
	failed, hangs := pod("a", "Never", "Failed", 0), pod("b", "Never", "Pending", 3)
	for name, c := range map[string]struct {
		pods    []plan.Object
		retries bool
	}{
		"a pod has failed":                 {pods: []plan.Object{failed, pod("b", "Never", "Pending", 0)}, retries: true},
		"restarts count with OnFailure":    {pods: []plan.Object{pod("b", "OnFailure", "Pending", 3)}, retries: true},
		"a sidecar never starts":           {pods: []plan.Object{hangs}},
		"it never starts after a failure":  {pods: []plan.Object{failed, hangs}},
		"it restarts beside a running pod": {pods: []plan.Object{pod("b", "Never", "Running", 3)}},
	} {
		s := newScene(snapshot.New(start, append(c.pods, job)...), why.Answer{Workload: plan.RefTo(job)})
		if because := controllerRetries(s); (because != "") != c.retries {
			t.Errorf("%s: got %q", name, because)
		}
	}
}

// Even a short period lasts while the leader is unclear, and no longer.
func TestLeaderUnclear(t *testing.T) {
	sts := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "db", UID: "db"}}
	event := &corev1.Event{
		ObjectMeta:     metav1.ObjectMeta{Namespace: "shop", Name: "db.1"},
		InvolvedObject: corev1.ObjectReference{Kind: "StatefulSet", Name: sts.Name, UID: sts.UID},
		Reason:         "LeaderUnclear", LastTimestamp: after(0),
	}
	timer, answer := Timer{Start: start}, why.Answer{Workload: plan.RefTo(sts), Reason: reasons.ImageNotFound}
	timer.End(clusterAt(0, sts), answer, 0)
	_, during := timer.End(clusterAt(50*time.Second, sts, event), answer, 0)
	_, later := timer.End(clusterAt(61*time.Second, sts, event), answer, 0)
	if !strings.Contains(during, "leader") || later != "" {
		t.Errorf("got %q, and then %q", during, later)
	}
}

func TestProbation(t *testing.T) {
	for name, c := range map[string]struct {
		container  corev1.ContainerStatus
		end        time.Duration
		hasCrashed bool
	}{
		"first run":                 {container: restarted(0, 0, 0), end: 10 * time.Second},
		"the node's clock is ahead": {container: restarted(time.Hour, 0, 0), end: 10 * time.Second},
		"after a short run":         {container: restarted(0, 5*time.Second, 1), end: 20 * time.Second, hasCrashed: true},
		"after a long run":          {container: restarted(0, time.Hour, 1), end: 70 * time.Second, hasCrashed: true},
		"an old crash":              {container: restarted(-time.Minute, 0, 1), end: -50 * time.Second},
	} {
		var p Probation
		p.Observe(clusterAt(0, podWith(c.container)), web)
		p.Observe(clusterAt(time.Second, podWith(c.container)), web)
		if p.End.Sub(start) != c.end || p.HasCrashed != c.hasCrashed {
			t.Errorf("%s: it ends after %s, and HasCrashed is %t", name, p.End.Sub(start), p.HasCrashed)
		}
	}
}
