package rollout_test

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/rollout"
)

func TestOwnership(t *testing.T) {
	run(t, []sizesTest{
		{
			name: "orphans are adopted before anything else is decided",
			d:    web(3),
			sets: sets(set("v1 3/3/3", orphan), set("v2 1/1/1")),
			want: "adopt v1",
		},
		{
			name: "a ReplicaSet that no longer matches is released",
			d:    web(3),
			sets: sets(set("v1 3/3/3", relabeled), set("v2 3/3/3")),
			want: "release v1",
		},
		{
			name: "not if it is being deleted",
			d:    web(3),
			sets: sets(set("v1 3/3/3", relabeled, vanishing), set("v2 3/3/3")),
			want: "",
		},
		{name: "a ReplicaSet of an earlier Deployment of the name is not ours", d: web(3), want: "create 3",
			sets: sets(set("v0 3/3/3", func(rs *appsv1.ReplicaSet) { rs.OwnerReferences[0].UID = "earlier" }))},
		{
			name: "a Deployment that is being deleted changes nothing",
			d:    web(3, beingDeleted),
			sets: sets(set("v1 3/3/3", orphan), set("v2 1/1/1")),
			want: "",
		},
	})
}

// An object that the API server always refuses delays the others only if they could take its room.
func TestRefusals(t *testing.T) {
	refused := func(rs *appsv1.ReplicaSet) []plan.Undone {
		return []plan.Undone{{Action: plan.Update{
			Before: rs,
			After:  rs,
		}, Refusal: &metav1.Status{Reason: metav1.StatusReasonForbidden}}}
	}
	for _, test := range []struct {
		name    string
		d       *appsv1.Deployment
		refused *appsv1.ReplicaSet
		others  []*appsv1.ReplicaSet
		want    string
	}{
		{name: "an orphan that cannot be adopted", d: web(3), refused: set("v2 3/3/3", orphan), want: "create 3"},
		{
			name:    "it is tried again when nothing else is to be done",
			d:       web(3),
			refused: set("v1 3/3/3", orphan),
			others:  sets(set("v2 3/3/3")),
			want:    "adopt v1",
		},
		{
			name:    "a refused scale-down is tried again when no old pod is left",
			d:       web(1),
			refused: set("v2 2/2/2", scaledFor("2", "3")),
			want:    "v2 2->1",
		},
		{
			name:    "and when the new ReplicaSet has D pods, but more than its share",
			d:       web(5, limits(2, 1)),
			refused: set("v2 5/0/0", scaledFor("10", "12")),
			others:  sets(set("v1 4/4/4", scaledFor("5", "7"))),
			want:    "v2 5->3",
		},
		{
			name:    "a refused annotation is tried again",
			d:       web(3),
			refused: set("v2 3/3/3", scaledFor("2", "3")),
			want:    "annotate v2",
		},
		{
			name:    "an old ReplicaSet that cannot be scaled",
			d:       web(4),
			refused: set("v0 2/2/2"),
			others:  sets(set("v1 2/2/2"), set("v2 1/1/1")),
			want:    "v1 2->0",
		},
		{
			name:    "an old ReplicaSet that cannot follow spec.replicas stops the rollout",
			d:       web(4),
			refused: set("v0 2/2/2", scaledFor("3", "4")),
			others:  sets(set("v1 2/2/2"), set("v2 1/1/1")),
			want:    "annotate v0",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			observed := rollout.Observed{ReplicaSets: append(test.others, test.refused), Undone: refused(test.refused)}
			if got := summary(mustPlan(t, test.d, observed).Actions); got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}
