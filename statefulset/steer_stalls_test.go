package statefulset_test

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/statefulset"
)

func TestSteerExplainsItself(t *testing.T) {
	type input = *statefulset.Application
	anHourLater := func(app input) { app.Now = now.Add(time.Hour) }
	countedAnHourAgo := func(replicas int32) func(input) {
		return func(app input) {
			anHourLater(app)
			sts := app.StatefulSets[0]
			sts.Status.Replicas = replicas
			sts.ManagedFields = []metav1.ManagedFieldsEntry{{Subresource: "status", Time: &metav1.Time{Time: now}}}
		}
	}
	editedAgo := func(duration time.Duration) func(input) {
		return func(app input) {
			app.StatefulSets[0].ManagedFields = []metav1.ManagedFieldsEntry{{Time: &metav1.Time{Time: now.Add(-duration)}}}
		}
	}
	failingNewPod := func(name string) string {
		return "describe pod " + name + ". If the template is the cause, correct it, or use rollout undo with --to-revision. " +
			"Choose a revision that worked from: kubectl -n default rollout history statefulset/a"
	}
	for _, tt := range []struct {
		name, pods string
		edit       func(input)
		want       string // the end of the first action. A pod in brackets is the Delete of a Wait.
	}{
		{name: "a deletion beyond the budget", pods: "XX",
			want: "old revision, and counts as broken: it has been down for 10m0s or more"},
		{name: "a finished pod that waits for a lower ordinal does not block its repair", pods: "sf",
			edit: func(app input) { *app = application("sf") },
			want: "old revision, and counts as broken: it has been down for 10m0s or more"},
		{name: "a rollback", pods: "vnv",
			want: "old revision, and has never run"},
		{name: "a pod between two crashes", pods: "oJ",
			want: "until 2026-01-02T03:05:07Z: pod a-1 is ready, but has crashed and may crash again"},
		{name: "a template that cannot start", pods: "soW",
			want: failingNewPod("a-2")},
		{name: "a pod that has just failed does not hide it", pods: "xoW",
			want: "rollout history statefulset/a"},
		{name: "a rollback is not undone", pods: "oW",
			edit: func(app input) { startedAgo(time.Hour)(app.Pods[0]) },
			want: failingNewPod("a-1")},
		{name: "nor if currentRevision is out of date, and only a survivor shows the rollback", pods: "noW",
			edit: func(app input) {
				app.StatefulSets[0].Status.CurrentRevision = "the very first"
				startedAgo(3 * time.Hour)(app.Pods[1])
				startedAgo(2 * time.Hour)(app.Pods[2])
			},
			want: failingNewPod("a-2")},
		{name: "nor if no pod has survived", pods: "ooW",
			edit: func(app input) { app.StatefulSets[0].Status.CurrentRevision = "new" },
			want: failingNewPod("a-2")},
		{name: "nor if the bad release was rolled out, so that nothing shows the rollback", pods: "ooW",
			edit: func(app input) { app.StatefulSets[0].Status.CurrentRevision = "old" },
			want: failingNewPod("a-2")},
		{name: "a new pod that runs is no failure, so the pod that has just failed gets its time", pods: "xoq",
			want: "pod a-0 is not ready yet; it is replaced when it has been down for brokenAfter, which is 10m0s (and 1 more)"},
		{name: "nor is a new pod that is ready", pods: "xoc", edit: func(app input) { readyAgo(time.Hour)(app.Pods[2]) },
			want: "wait: pod a-0 is not ready yet"},
		{name: "nor is a new pod that terminates", pods: "xoW", edit: func(app input) { deleting(app.Pods[2]) },
			want: "wait: pod a-0 is not ready yet"},
		{name: "a pod that does not terminate", pods: "ot", edit: anHourLater,
			want: "Check its node and its finalizers: kubectl -n default get pod a-1 -o yaml"},
		{name: "the last old pod does not terminate", pods: "tn", edit: anHourLater,
			want: "Check its node and its finalizers: kubectl -n default get pod a-0 -o yaml"},
		{name: "the last old pod has just been deleted", pods: "tn",
			want: "wait: pod a-0 is being deleted"},
		{name: "pods that do not catch up", pods: "nbb", edit: anHourLater,
			want: "kubectl -n default delete pod a-1 [a-1]"},
		{name: "nobody is asked to delete the leader", pods: "oB", edit: anHourLater,
			want: "describe pod a-1"},
		{name: "an update that has just begun has not stalled", pods: "obb",
			edit: func(app input) {
				anHourLater(app)
				app.StatefulSets[0].ManagedFields = []metav1.ManagedFieldsEntry{{Time: &metav1.Time{Time: app.Now}}}
			},
			want: "wait: pod a-1 is ready, but has not caught up yet (and 1 more)"},
		{name: "a new pod that keeps failing and recovering", pods: "oy", edit: editedAgo(30 * time.Minute),
			want: "rollout history statefulset/a"},
		{name: "such pods do not block their rollback", pods: "nxx", edit: editedAgo(30 * time.Minute),
			want: "delete Pod a-2: the pod is of an old revision, and is not ready"},
		{name: "such a pod gets half an hour", pods: "oy", edit: editedAgo(29 * time.Minute),
			want: "wait: pod a-1 is not ready yet"},
		{name: "a long hold is no stall", pods: "Hy", edit: editedAgo(time.Hour),
			want: "wait: pod a-1 is not ready yet"},
		{name: "a restart may just have begun", pods: "ry", edit: editedAgo(time.Hour),
			want: "wait: pod a-1 is not ready yet"},
		{name: "a deletion is a step", pods: "ot", edit: editedAgo(time.Hour),
			want: "wait: pod a-1 is being deleted"},
		{name: "a pod that may own its claims does not hide a stall", pods: "bW",
			edit: func(app input) {
				*app = application("bW", scaledClaims)
				app.MaxUnavailable = 2
			},
			want: "rollout history statefulset/a"},
		{name: "nobody is asked if the last old pod has finished", pods: "Wf",
			edit: func(app input) { *app = application("Wf") },
			want: "wait: pod a-0 is not ready yet"},
		{name: "nobody is asked about a surplus pod that stays", pods: "oo|o", edit: countedAnHourAgo(3),
			want: "wait: StatefulSet a is being scaled down, and pod a-2 still exists"},
		{name: "a pod that is refused", pods: "oo-", edit: countedAnHourAgo(2),
			want: "kubectl -n default describe statefulset a"},
		{name: "a pod that has just terminated", pods: "oo-", edit: countedAnHourAgo(3),
			want: "wait: StatefulSet a has only 2 of its 3 pods"},
		{name: "a pod without an owner", pods: "oo",
			edit: func(app input) { orphan(app.Pods[1]) },
			want: "pod a-1 exists, but its metadata.ownerReferences or labels do not match the StatefulSet"},
		{name: "a pause", pods: "XH",
			edit: func(app input) { app.Pause = "it is Friday" },
			want: "wait: the update is paused: it is Friday"},
		{name: "a veto for each pod", pods: "oH",
			edit: func(app input) { app.Veto = func(*corev1.Pod, []*corev1.Pod) string { return "no replica" } },
			want: "wait: pod a-1 has to stay: no replica (and 1 more)"},
	} {
		app := application(tt.pods, parallel)
		if tt.edit != nil {
			tt.edit(&app)
		}
		if got := lines(steer(t, app).Actions); len(got) == 0 || !strings.HasSuffix(got[0], tt.want) {
			t.Errorf("%s: got %q, want %q", tt.name, got, tt.want)
		}
	}
}
