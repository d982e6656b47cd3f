package statefulset_test

import (
	"testing"
	"time"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/statefulset"
)

// A pod is missing whether the plan creates it, or has to wait before it can.
func TestDeletionsBesideMissingPod(t *testing.T) {
	withOldPod := func() *cluster {
		return updated(2, parallel, claims("data")).claim("data", 1).pod(1, notReadyFor(time.Minute))
	}
	withSurplusPod := func() *cluster {
		return web(1, parallel, scaledClaims).claim("data", 1, ownedByPod(1)).pod(1)
	}
	for _, tt := range []struct {
		name    string
		c       *cluster
		deleted []string
	}{
		{name: "an unready old pod is deleted if no pod is missing",
			c: withOldPod().claim("data", 0).pod(0), deleted: []string{"web-1"}},
		{name: "an unready old pod stays while a pod is created",
			c: withOldPod().claim("data", 0)},
		{name: "an unready old pod stays while a claim is created",
			c: withOldPod()},
		{name: "an unready old pod stays while a pod waits for its name",
			c: withOldPod().claim("data", 0).pod(0, foreign)},
		{name: "an unready old pod stays while a pod waits for a terminating claim",
			c: withOldPod().claim("data", 0, claimDeleting)},
		{name: "an old pod that cannot start is deleted",
			c: updated(2, parallel).pod(1, unready, neverStarted), deleted: []string{"web-1"}},

		{name: "a surplus pod is deleted with its claim if no pod is missing",
			c: withSurplusPod().claim("data", 0).pod(0), deleted: []string{"web-1"}},
		{name: "a surplus pod stays while a pod waits for its name",
			c: withSurplusPod().claim("data", 0).pod(0, foreign)},
		{name: "a surplus pod stays while a pod waits for a terminating claim",
			c: withSurplusPod().claim("data", 0, claimDeleting)},
	} {
		t.Run(tt.name, func(t *testing.T) {
			var deleted []string
			for _, deletion := range actionsOf[plan.Delete](tt.c.plan(t, statefulset.Policy{}).Result, "Pod") {
				deleted = append(deleted, deletion.Object.Name)
			}
			expect(t, "deleted pods", deleted, tt.deleted...)
		})
	}
}
