package statefulset_test

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/statefulset"
)

func notReadyFor(duration time.Duration) func(*corev1.Pod) {
	return func(pod *corev1.Pod) {
		since := metav1.NewTime(now.Add(-duration))
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: "False", LastTransitionTime: since}}
	}
}

func readyAgo(duration time.Duration) func(*corev1.Pod) {
	return func(pod *corev1.Pod) {
		notReadyFor(duration)(pod)
		pod.Status.Conditions[0].Status = corev1.ConditionTrue
	}
}

func startedAgo(duration time.Duration) func(*corev1.Pod) {
	return func(pod *corev1.Pod) {
		pod.CreationTimestamp = metav1.NewTime(now.Add(-duration))
		pod.Status.StartTime = &pod.CreationTimestamp
	}
}

func TestReplaceBrokenPods(t *testing.T) {
	const minute = time.Minute
	isNew, old, young := updated(0).runs("app:2"), startedAgo(time.Hour), startedAgo(minute)
	besideBadPod := func(edits ...func(*corev1.Pod)) *cluster { return updated(2).pod(0, edits...).pod(1, isNew, unready) }
	inInitContainer := func(pod *corev1.Pod) {
		pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses = pod.Status.ContainerStatuses, nil
	}
	for name, tt := range map[string]struct {
		c     *cluster
		after time.Duration // when web-0 is replaced
	}{
		"it alone is down":          {updated(2).pod(0, old, notReadyFor(0)).pod(1), 0},
		"another pod is down":       {besideBadPod(old, notReadyFor(minute)), 9 * minute},
		"it has been down for long": {besideBadPod(old, notReadyFor(10*minute)), 0},
		"maxUnavailable allows two": {updated(2, maxUnavailable(intstr.FromInt32(2))).pod(0, old, notReadyFor(0)), 0},

		"the update has deleted the next pod": {updated(2).pod(0, old, notReadyFor(minute)), 9 * minute},
		"its probe has never succeeded":       {updated(3).pod(0, young, notReadyFor(minute)), 0},
		"it is pending":                       {updated(3).pod(0, young, pending, notReadyFor(0)), 0},
		"it has no conditions":                {updated(3).pod(0, young, unready), 0},
		"it crashes":                          {updated(3).pod(0, young, notReadyFor(0), crashing(1)), 0},
		"it never ran, and nor did another":   {besideBadPod(young, pending), 9 * minute},

		"it never ran, and a new pod works": {updated(3).pod(0, young, pending).pod(1, isNew).pod(2, unready), 0},
		"a new pod is between two crashes": {
			updated(2).pod(0, old, notReadyFor(0)).pod(1, isNew, justRestarted), minute + 2*time.Second},
		"it runs, and a new pod may need a quorum": {
			updated(2).pod(0, old, unready, runningFor(time.Hour)).pod(1, isNew, young, unready, runningFor(minute)),
			9 * minute},

		"a short crash loop":       {besideBadPod(old, notReadyFor(0), crashing(5)), 10 * minute},
		"a longer one":             {besideBadPod(old, notReadyFor(0), crashing(6)), 5 * minute},
		"in a sidecar":             {besideBadPod(old, notReadyFor(0), crashing(1<<31-1), inInitContainer), 0},
		"is no older than its pod": {besideBadPod(young, notReadyFor(0), crashing(9)), 9 * minute},
	} {
		deletes := func(later time.Duration) (bool, time.Time) {
			tt.c.Now = now.Add(later)
			result := tt.c.plan(t, statefulset.Policy{ReplaceBrokenPods: true})
			_, isDelete := result.Actions[0].(plan.Delete)
			return isDelete, result.Wake
		}
		if is, _ := deletes(tt.after); !is {
			t.Errorf("%s: the pod is not replaced after %v", name, tt.after)
		}
		if is, wake := deletes(tt.after - 1); tt.after > 0 && (is || !wake.Equal(now.Add(tt.after))) {
			t.Errorf("%s: just before %v, the pod is replaced (%t), or the plan wakes at %v", name, tt.after, is, wake)
		}
	}
}

func TestReplaceBrokenPodsSparesAPodThatStillRuns(t *testing.T) {
	c := updated(2)
	c.pod(0, startedAgo(2*time.Hour), notReadyFor(time.Hour), runningFor(2*time.Hour))
	c.pod(1, c.runs("app:2"), startedAgo(time.Hour), unready, neverStarted)
	result := c.plan(t, statefulset.Policy{ReplaceBrokenPods: true}).Result
	if len(actionsOf[plan.Delete](result, "Pod")) > 0 || actionsOf[plan.Wait](result, "Pod")[0].For != plan.WaitPerson {
		t.Errorf("got %v, want no deletion, and a request for a person", result.Actions)
	}
}

// The old pod counts as broken in nine minutes. Then it still has to wait for the new pod.
func TestReplaceBrokenPodsDoesNotWakeInVain(t *testing.T) {
	c := updated(2)
	c.pod(0, startedAgo(2*time.Hour), notReadyFor(time.Minute), runningFor(2*time.Hour))
	c.pod(1, c.runs("app:2"), startedAgo(time.Hour), unready, neverStarted)
	if wake := c.plan(t, statefulset.Policy{ReplaceBrokenPods: true}).Wake; !wake.IsZero() {
		t.Errorf("the plan wakes at %v, when it has nothing to do", wake)
	}
}
