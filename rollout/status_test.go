package rollout_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/rollout"
)

// progressing gives the Deployment a condition Progressing that was last updated some time ago.
func progressing(reason string, ago time.Duration) editDeployment {
	status := corev1.ConditionTrue
	switch reason {
	case "ProgressDeadlineExceeded", "ReplicaSetCreateError":
		status = corev1.ConditionFalse
	case "DeploymentPaused":
		status = corev1.ConditionUnknown
	}
	at := metav1.NewTime(now.Add(-ago))
	return func(d *appsv1.Deployment) {
		d.Status.Conditions = []appsv1.DeploymentCondition{{Type: appsv1.DeploymentProgressing, Status: status, Reason: reason, LastUpdateTime: at, LastTransitionTime: at}}
	}
}

// about makes the condition Progressing tell of a ReplicaSet.
func about(name string) editDeployment {
	return func(d *appsv1.Deployment) { d.Status.Conditions[0].Message = fmt.Sprintf("about %q", name) }
}

func withDeadline(seconds int32) editDeployment {
	return func(d *appsv1.Deployment) { d.Spec.ProgressDeadlineSeconds = &seconds }
}

// condition describes a condition: its status, reason and message, and how long ago it was updated
// and changed.
func condition(status appsv1.DeploymentStatus, kind appsv1.DeploymentConditionType) string {
	for _, c := range status.Conditions {
		if c.Type == kind {
			return fmt.Sprintf("%s %s %q %v %v", c.Status, c.Reason, c.Message, now.Sub(c.LastUpdateTime.Time), now.Sub(c.LastTransitionTime.Time))
		}
	}
	return ""
}

func TestNumbers(t *testing.T) {
	failing := func(rs *appsv1.ReplicaSet) {
		rs.Status.Conditions = []appsv1.ReplicaSetCondition{{
			Type: appsv1.ReplicaSetReplicaFailure, Status: corev1.ConditionTrue, Reason: "FailedCreate", Message: "quota of " + rs.Name, LastTransitionTime: metav1.NewTime(now),
		}}
	}
	silent := func(rs *appsv1.ReplicaSet) { rs.Status.TerminatingReplicas = nil }
	one, none := int32(1), int32(0)
	for _, test := range []struct {
		name    string
		d       *appsv1.Deployment
		sets    []*appsv1.ReplicaSet
		want    appsv1.DeploymentStatus // without the conditions
		failure string
	}{
		{
			name: "the sums of all ReplicaSets",
			d:    web(4),
			sets: sets(set("v1 3/2/1"), set("v2 2/2/1", terminating(1))),
			want: appsv1.DeploymentStatus{
				ObservedGeneration:  1,
				Replicas:            5,
				UpdatedReplicas:     2,
				ReadyReplicas:       4,
				AvailableReplicas:   2,
				UnavailableReplicas: 3,
				TerminatingReplicas: &one,
			},
		},
		{
			name: "unavailableReplicas is never negative",
			d:    web(1),
			sets: sets(set("v2 1/3/3")),
			want: appsv1.DeploymentStatus{
				ObservedGeneration:  1,
				Replicas:            1,
				UpdatedReplicas:     1,
				ReadyReplicas:       3,
				AvailableReplicas:   3,
				TerminatingReplicas: &none,
			},
		},
		{
			name: "terminatingReplicas is unknown if a ReplicaSet does not report it",
			d:    web(1),
			sets: sets(set("v1 0/0/0", silent), set("v2 1/1/1")),
			want: appsv1.DeploymentStatus{
				ObservedGeneration: 1,
				Replicas:           1,
				UpdatedReplicas:    1,
				ReadyReplicas:      1,
				AvailableReplicas:  1,
			},
		},
		{
			name: "a ReplicaSet without a status does not count",
			d:    web(1),
			sets: sets(
				set("v1 0/0/0", silent, func(rs *appsv1.ReplicaSet) { rs.Status.ObservedGeneration = 0 }),
				set("v2 1/1/1"),
			),
			want: appsv1.DeploymentStatus{
				ObservedGeneration:  1,
				Replicas:            1,
				UpdatedReplicas:     1,
				ReadyReplicas:       1,
				AvailableReplicas:   1,
				TerminatingReplicas: &none,
			},
		},
		{
			name: "the failure of the new ReplicaSet matters most",
			d:    web(1),
			sets: sets(set("v1 0/0/0", failing), set("v2 1/1/1", failing)),
			want: appsv1.DeploymentStatus{
				ObservedGeneration:  1,
				Replicas:            1,
				UpdatedReplicas:     1,
				ReadyReplicas:       1,
				AvailableReplicas:   1,
				TerminatingReplicas: &none,
			},
			failure: `True FailedCreate "quota of web-v2" 0s 0s`,
		},
		{
			name: "the status waits for the new ReplicaSet",
			d:    web(3, func(d *appsv1.Deployment) { d.Status.Replicas = 3 }),
			sets: sets(set("v1 3/1/1")),
			want: appsv1.DeploymentStatus{Replicas: 3},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			got := mustPlan(t, test.d, rollout.Observed{ReplicaSets: test.sets}).Status
			if failure := condition(got, appsv1.DeploymentReplicaFailure); failure != test.failure {
				t.Errorf("ReplicaFailure: %s, want %s", failure, test.failure)
			}
			got.Conditions = nil
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestProgressing(t *testing.T) {
	bornNow := func(rs *appsv1.ReplicaSet) { rs.CreationTimestamp = metav1.NewTime(now) }
	complete := sets(set("v1 0/0/0"), set("v2 3/3/3"))
	halfway := sets(set("v1 3/3/3"), set("v2 1/0/0"))
	reported := func(d *appsv1.Deployment) {
		d.Status.Replicas, d.Status.UpdatedReplicas, d.Status.ReadyReplicas, d.Status.AvailableReplicas = 4, 1, 3, 3
	}
	minute := time.Minute
	for _, test := range []struct {
		name string
		d    *appsv1.Deployment
		sets []*appsv1.ReplicaSet
		want string
		wake time.Duration // from now, 0 if nothing is due
	}{
		{
			name: "complete",
			d:    web(3, progressing("ReplicaSetUpdated", minute)),
			sets: complete,
			want: `True NewReplicaSetAvailable "ReplicaSet \"web-v2\" has successfully progressed." 0s 1m0s`,
		},
		{
			name: "once complete, pods that fail do not start the deadline",
			d:    web(3, progressing("NewReplicaSetAvailable", time.Hour)),
			sets: sets(set("v2 3/1/1")),
			want: `True NewReplicaSetAvailable "" 1h0m0s 1h0m0s`,
		},
		{
			name: "more new pods",
			d:    web(3, progressing("ReplicaSetUpdated", minute)),
			sets: halfway,
			want: `True ReplicaSetUpdated "ReplicaSet \"web-v2\" is progressing." 0s 1m0s`,
			wake: 10 * minute,
		},
		{
			name: "no progress",
			d:    web(3, reported, progressing("ReplicaSetUpdated", minute)),
			sets: halfway,
			want: `True ReplicaSetUpdated "" 1m0s 1m0s`,
			wake: 9 * minute,
		},
		{
			name: "no progress until the deadline",
			d:    web(3, reported, progressing("ReplicaSetUpdated", 10*minute)),
			sets: halfway,
			want: `False ProgressDeadlineExceeded "ReplicaSet \"web-v2\" has timed out progressing." 0s 0s`,
		},
		{
			name: "another deadline",
			d:    web(3, reported, withDeadline(30), progressing("ReplicaSetUpdated", minute)),
			sets: halfway,
			want: `False ProgressDeadlineExceeded "ReplicaSet \"web-v2\" has timed out progressing." 0s 0s`,
		},
		{
			name: "no deadline",
			d:    web(3, withDeadline(2147483647), progressing("ReplicaSetUpdated", minute)),
			sets: halfway,
			want: "",
		},
		{
			name: "paused",
			d:    web(3, paused, progressing("ReplicaSetUpdated", minute)),
			sets: halfway,
			want: `Unknown DeploymentPaused "Deployment is paused" 0s 0s`,
		},
		{
			name: "still paused",
			d:    web(3, paused, progressing("DeploymentPaused", minute)),
			sets: halfway,
			want: `Unknown DeploymentPaused "" 1m0s 1m0s`,
		},
		{
			name: "a pause does not hide that the deadline was exceeded",
			d:    web(3, paused, progressing("ProgressDeadlineExceeded", minute)),
			sets: halfway,
			want: `False ProgressDeadlineExceeded "" 1m0s 1m0s`,
		},
		{
			name: "a pause keeps the condition even without a deadline",
			d:    web(3, paused, withDeadline(2147483647), progressing("ReplicaSetUpdated", minute)),
			sets: halfway,
			want: `True ReplicaSetUpdated "" 1m0s 1m0s`,
		},
		{
			name: "a change of spec.replicas is no reason to fail",
			d:    web(3, reported, progressing("ReplicaSetUpdated", time.Hour)),
			sets: sets(set("v1 3/3/3", scaledFor("2", "3")), set("v2 1/0/0")),
			want: `True ReplicaSetUpdated "" 1h0m0s 1h0m0s`,
		},
		{
			name: "a new template without pods is complete at once",
			d:    web(0, progressing("NewReplicaSetAvailable", minute), about("web-v1")),
			sets: sets(set("v1 0/0/0"), set("v2 0/0/0", bornNow)),
			want: `True NewReplicaSetAvailable "ReplicaSet \"web-v2\" has successfully progressed." 0s 1m0s`,
		},
		{
			name: "the time of a pause does not count",
			d:    web(3, reported, progressing("DeploymentPaused", time.Hour)),
			sets: halfway,
			want: `Unknown DeploymentResumed "Deployment is resumed" 0s 1h0m0s`,
			wake: 10 * minute,
		},
		{
			name: "a Deployment that is being deleted has no deadline",
			d:    web(3, beingDeleted, reported, progressing("ReplicaSetUpdated", time.Hour)),
			sets: halfway,
			want: `True ReplicaSetUpdated "" 1h0m0s 1h0m0s`,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			result := mustPlan(t, test.d, rollout.Observed{ReplicaSets: test.sets})
			if got := condition(result.Status, appsv1.DeploymentProgressing); got != test.want {
				t.Errorf("got  %s\nwant %s", got, test.want)
			}
			if wake := result.Wake; !wake.IsZero() && wake.Sub(now) != test.wake || wake.IsZero() && test.wake != 0 {
				t.Errorf("wake at %v, want in %v", wake, test.wake)
			}
		})
	}
}

func TestAvailable(t *testing.T) {
	for _, test := range []struct {
		d    *appsv1.Deployment
		sets []*appsv1.ReplicaSet
		want string
	}{
		{
			d:    web(3),
			sets: sets(set("v2 3/2/2")),
			want: `True MinimumReplicasAvailable "Deployment has minimum availability." 0s 0s`,
		},
		{
			d:    web(3),
			sets: sets(set("v2 3/3/1")),
			want: `False MinimumReplicasUnavailable "Deployment does not have minimum availability." 0s 0s`,
		},
		{
			d:    web(3, recreate),
			sets: sets(set("v2 3/2/2")),
			want: `False MinimumReplicasUnavailable "Deployment does not have minimum availability." 0s 0s`,
		},
	} {
		if got := condition(mustPlan(t, test.d, rollout.Observed{ReplicaSets: test.sets}).Status, appsv1.DeploymentAvailable); got != test.want {
			t.Errorf("got  %s\nwant %s", got, test.want)
		}
	}
}

// Only a rollout changes the condition ReplicaFailure.
func TestReplicaFailureStays(t *testing.T) {
	failed := func(d *appsv1.Deployment) {
		d.Status.Conditions = append(d.Status.Conditions, appsv1.DeploymentCondition{
			Type:   appsv1.DeploymentReplicaFailure,
			Status: corev1.ConditionTrue,
			Reason: "FailedCreate",
		})
	}
	for name, test := range map[string]struct {
		d     *appsv1.Deployment
		stays bool
	}{
		"in a rollout": {web(3, failed), false}, "paused": {web(3, failed, paused), true}, "being deleted": {web(3, failed, beingDeleted), true},
	} {
		status := mustPlan(t, test.d, rollout.Observed{ReplicaSets: sets(set("v2 3/3/3"))}).Status
		if stays := condition(status, appsv1.DeploymentReplicaFailure) != ""; stays != test.stays {
			t.Errorf("%s: ReplicaFailure stays: %v, want %v", name, stays, test.stays)
		}
	}
}

// The status that first shows the new ReplicaSet says whether it was created or found.
func TestNewReplicaSetIsReported(t *testing.T) {
	const wasCreated, wasFound = `NewReplicaSetCreated "Created new replica set \"web-v2\"" 0s`, `FoundNewReplicaSet "Found new replica set \"web-v2\"" 0s`
	born := func(ago time.Duration) editDeployment {
		return func(d *appsv1.Deployment) { d.CreationTimestamp = metav1.NewTime(now.Add(-ago)) }
	}
	before := annotated(prefix+"revision", "1")
	minute := time.Minute
	for _, test := range []struct {
		name string
		d    *appsv1.Deployment
		age  time.Duration // of the new ReplicaSet
		want string
	}{
		{"the first one", web(3, born(minute)), minute, wasCreated},
		{"older than the Deployment: adopted", web(3, born(minute)), time.Hour, wasFound},
		{"created after the last progress", web(3, before, progressing("NewReplicaSetAvailable", minute)), time.Second, wasCreated},
		{"created in the same second", web(3, before, progressing("ReplicaSetUpdated", minute)), minute, wasCreated},
		{"created for another rollout: a rollback", web(3, before, progressing("ReplicaSetUpdated", minute)), time.Hour, `ReplicaSetUpdated "" 1m0s`},
		{"reported already", web(3, progressing("ReplicaSetUpdated", minute), about("web-v2")), time.Second, `ReplicaSetUpdated "about \"web-v2\"" 1m0s`},
		{"created after somebody has deleted one of the same revision", web(3, progressing("NewReplicaSetAvailable", minute), about("web-v1")), time.Second, wasCreated},
	} {
		t.Run(test.name, func(t *testing.T) {
			new := set("v2 1/0/0", withPods(0), func(rs *appsv1.ReplicaSet) {
				rs.CreationTimestamp = metav1.NewTime(now.Add(-test.age))
			})
			result := mustPlan(t, test.d, rollout.Observed{ReplicaSets: sets(set("v1 1/0/0", withPods(0)), new)})
			if got := condition(result.Status, appsv1.DeploymentProgressing); !strings.HasPrefix(got, "True "+test.want) {
				t.Errorf("got %s, want True %s", got, test.want)
			}
			for _, a := range result.Actions {
				if write, ok := a.(plan.UpdateStatus); ok && write.After.GetAnnotations()[prefix+"revision"] != "2" {
					t.Errorf("the Deployment does not get the revision of the new ReplicaSet: %v", write.After.GetAnnotations())
				}
			}
		})
	}
}

// What follows when the API server refuses the new ReplicaSet.
func TestRefusedCreation(t *testing.T) {
	old := sets(set("v1 3/3/3"))
	first := create(t, web(3), rollout.Observed{ReplicaSets: old})
	refused := func(status metav1.Status) rollout.Observed {
		return rollout.Observed{ReplicaSets: old, Undone: []plan.Undone{{Action: first, Refusal: &status}}}
	}
	message := fmt.Sprintf("Failed to create new replica set %q: exceeded quota", first.Object.GetName())
	quota := metav1.Status{Reason: metav1.StatusReasonForbidden, Message: "exceeded quota"}

	result := mustPlan(t, web(3), refused(quota))
	want := fmt.Sprintf("False ReplicaSetCreateError %q 0s 0s", message)
	if got := condition(result.Status, appsv1.DeploymentProgressing); got != want || summary(result.Actions) != "create 1" {
		t.Errorf("%s\ngot  %s\nwant %s", summary(result.Actions), got, want)
	}
	if event, ok := plan.EventFor(first, &quota); !ok || event != plan.Warning("ReplicaSetCreateError", "%s", message) {
		t.Errorf("event %v", event)
	}

	late := mustPlan(t, web(3, progressing("ReplicaSetCreateError", time.Hour)), refused(quota))
	if got := condition(late.Status, appsv1.DeploymentProgressing); got != `False ReplicaSetCreateError "" 1h0m0s 1h0m0s` || !late.Wake.IsZero() {
		t.Errorf("the status is written again: %s, wake at %v", got, late.Wake)
	}

	ending := metav1.Status{
		Details: &metav1.StatusDetails{Causes: []metav1.StatusCause{{Type: corev1.NamespaceTerminatingCause}}},
	}
	result = mustPlan(t, web(3), refused(ending))
	if wait := result.Actions[len(result.Actions)-1].(plan.Wait); wait.For != plan.WaitNamespace || summary(result.Actions) != "" {
		t.Errorf("in a namespace that is being deleted: %v", result.Actions)
	}
}

// An API server that does not know the field terminatingReplicas drops it.
func TestDroppedTerminatingReplicas(t *testing.T) {
	d, observed := web(3), rollout.Observed{ReplicaSets: sets(set("v2 3/3/3"))}
	d.Status = mustPlan(t, d, observed).Status
	d.Status.TerminatingReplicas = nil
	if result := mustPlan(t, d, observed); !result.Empty() {
		t.Errorf("the status is written for ever: %v", result.Actions)
	}
}

func TestScalingEvents(t *testing.T) {
	var events []string
	for _, observed := range [][]*appsv1.ReplicaSet{nil, sets(set("v1 3/3/3")), sets(set("v1 2/2/2"), set("v2 1/1/1")), sets(set("v1 2/2/2"), set("v2 2/2/2")), sets(set("v1 4/4/4"))} {
		for _, a := range mustPlan(t, web(3), rollout.Observed{ReplicaSets: observed}).Actions {
			if event, ok := plan.EventFor(a, nil); ok {
				events = append(events, strings.ReplaceAll(event.Message, a.Target().Name, "web-x"))
			}
		}
	}
	want := []string{
		"Scaled up replica set web-x from 0 to 3",
		"Scaled up replica set web-x from 0 to 1",
		"Scaled up replica set web-x from 1 to 2",
		"Scaled down replica set web-x from 2 to 0",
	}
	if diff := cmp.Diff(want, events); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// A custom resource with []metav1.Condition does not store lastUpdateTime.
func TestDeadlineWithoutLastUpdateTime(t *testing.T) {
	all := sets(set("v1 2/2/2"), set("v2 2/1/1"))
	pending := func(age time.Duration) *corev1.Pod { return unscheduled(all[1], age) }
	ready := func(age time.Duration) *corev1.Pod {
		pod := pending(time.Hour)
		pod.Status.Conditions = []corev1.PodCondition{{
			Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(now.Add(-age)),
		}}
		return pod
	}
	for name, test := range map[string]struct {
		pods     []*corev1.Pod
		wake     time.Time
		timesOut bool
	}{
		"no pod is observed":           {},
		"all new pods are ready":       {pods: []*corev1.Pod{ready(time.Hour)}},
		"a pod was just created":       {pods: []*corev1.Pod{pending(minute)}, wake: now.Add(9 * minute)},
		"another pod has become ready": {pods: []*corev1.Pod{pending(time.Hour), ready(minute)}, wake: now.Add(9 * minute)},
		"a pod does not start":         {pods: []*corev1.Pod{pending(10 * minute), ready(time.Hour)}, timesOut: true},
	} {
		d := web(3, progressing("ReplicaSetUpdated", 24*time.Hour), about("web-v2"))
		d.Status.Replicas, d.Status.UpdatedReplicas, d.Status.ReadyReplicas, d.Status.AvailableReplicas = 4, 2, 3, 3
		d.Status.Conditions[0].LastUpdateTime = metav1.Time{}
		result := mustPlan(t, d, rollout.Observed{ReplicaSets: all, Pods: test.pods})
		got := condition(result.Status, appsv1.DeploymentProgressing)
		if strings.Contains(got, "ProgressDeadlineExceeded") != test.timesOut || !result.Wake.Equal(test.wake) {
			t.Errorf("%s: %s, and the wake-up is at %s", name, got, result.Wake)
		}
	}
}
