package why

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// TestFlapsNeedProof edits a real fight. One writer alone can cause the same events of the
// Deployment, so only the autoscaler can show that there are two.
func TestFlapsNeedProof(t *testing.T) {
	type edits = []string // pairs of an old and a new text
	const (
		rescale = "New size: 5; reason: Current number of replicas below Spec.MinReplicas"
		revert  = "Scaled down replica set web-6d8f9c7b5d from 5 to 2"
		status  = "status: {replicas: 2, updatedReplicas: 2,"
	)
	alsoReports := func(message string) edits {
		return edits{"items:\n", fmt.Sprintf(`items:
- {apiVersion: v1, kind: Event, metadata: {name: web.1, namespace: default}, type: Normal,
   involvedObject: {kind: HorizontalPodAutoscaler, name: web, uid: hpa-web, namespace: default},
   reason: SuccessfulRescale, message: %q, lastTimestamp: 2026-09-14T01:40:00Z}
`, message)}
	}
	progressing := func(reason, at string) edits {
		return edits{status, fmt.Sprintf(`status: {replicas: 2, updatedReplicas: 2, conditions: [
    {type: Progressing, status: 'True', reason: %s, lastUpdateTime: 2026-09-14T%sZ}],`, reason, at)}
	}
	window := func(seconds int) edits {
		behavior := fmt.Sprintf("behavior: {scaleDown: {stabilizationWindowSeconds: %d}}", seconds)
		return edits{"maxReplicas: 10", "maxReplicas: 10\n    " + behavior}
	}
	inRange := edits{"minReplicas: 5", "minReplicas: 1", rescale, "New size: 5; reason: cpu above target"}
	agrees := edits{"desiredReplicas: 5", "desiredReplicas: 2"}
	upward := edits{
		rescale, "New size: 1; reason: All metrics below target",
		"minReplicas: 5", "minReplicas: 1",
		revert, "Scaled up replica set web-6d8f9c7b5d from 1 to 2",
		"Scaled up replica set web-6d8f9c7b5d from 2 to 5", "Scaled down replica set web-6d8f9c7b5d from 2 to 1",
	}

	for _, test := range []struct {
		name  string
		edits []edits
		flaps bool
		sign  bool // nothing proves a fight, and no autoscaler explains the turns
	}{
		{name: "the value of Git is in the range", edits: []edits{inRange}, flaps: true},
		{name: "the words of Kubernetes 1.31", edits: []edits{{"from 5 to 2", "to 2 from 5", "from 2 to 5", "to 5 from 2"}}, flaps: true},
		{name: "the autoscaler climbs in steps", edits: []edits{alsoReports("New size: 4; reason: cpu above target")}, flaps: true},
		{name: "the autoscaler scales down itself", edits: []edits{inRange, alsoReports("New size: 2; reason: All metrics below target")}},
		{
			name:  "a combined event",
			edits: []edits{inRange, alsoReports("(combined from similar events): New size: 7; reason: cpu above target")},
		},
		{name: "the autoscaler of another workload", edits: []edits{{"Deployment, name: web}", "Deployment, name: api}"}}, sign: true},
		{name: "the autoscaler reports nothing", edits: []edits{{"name: web, uid: hpa-web, n", "name: api, uid: hpa-api, n"}}, sign: true},
		{name: "KEDA scales to zero", edits: []edits{inRange, {"from 5 to 2", "from 5 to 0", "from 2 to 5", "from 0 to 5"}}},
		{
			name:  "KEDA has woken the workload again",
			edits: []edits{inRange, agrees, {"from 5 to 2", "from 5 to 0", "02:29:30Z", "02:29:00Z"}},
		},

		{name: "two turns", edits: []edits{{"count: 21", "count: 2"}}},
		{name: "one turn a day", edits: []edits{{"firstTimestamp: 2026-09-14", "firstTimestamp: 2026-08-25"}}},
		{name: "the fight is over", edits: []edits{{"lastTimestamp: 2026-09-14T02:29", "lastTimestamp: 2026-09-14T02:05"}}},

		{name: "after a rollout", edits: []edits{progressing("NewReplicaSetAvailable", "02:20:00")}, flaps: true},
		{name: "a rollback has scaled", edits: []edits{progressing("NewReplicaSetAvailable", "02:29:42")}},
		{name: "two ReplicaSets share the replicas", edits: []edits{progressing("ReplicaSetUpdated", "02:20:00")}},

		{name: "a scale-down after 5 minutes is never dropped", edits: []edits{inRange, agrees, window(300)}, flaps: true},
		{name: "a quick scale-down may be dropped", edits: []edits{inRange, agrees, window(60)}},
		{name: "the status shows what is dropped", edits: []edits{inRange, window(60)}, flaps: true},
		{name: "the status shows a dropped revert", edits: []edits{inRange, {revert, "dropped"}}, flaps: true},
		{name: "only the scale-ups are left", edits: []edits{inRange, agrees, {revert, "dropped"}}},
		{name: "a scale-up may be dropped", edits: []edits{upward, agrees}},
		{name: "the status shows a dropped scale-up", edits: []edits{upward, {"desiredReplicas: 5", "desiredReplicas: 1"}}, flaps: true},
		{name: "few events are never dropped", edits: []edits{upward, agrees, {"count: 21", "count: 5"}}, flaps: true},
	} {
		t.Run(test.name, func(t *testing.T) {
			data := read(t, caseFile(t, "autoscaler-against-git"))
			for _, pairs := range test.edits {
				before := data
				if data = strings.NewReplacer(pairs...).Replace(data); data == before {
					t.Fatalf("the file lacks %q", pairs[0])
				}
			}
			cluster, err := snapshot.Read([]byte(data))
			if err != nil {
				t.Fatal(err)
			}
			answer := Explain(cluster, find(t, cluster, "deploy/web"))
			hasReason, isStuck := answer.Reason == reasons.ReplicasFlapping, answer.State == Stuck
			if isStuck != test.flaps || hasReason != (test.flaps || test.sign) {
				t.Errorf("want flaps to be %t, and sign to be %t:\n%s", test.flaps, test.sign, answer)
			}
		})
	}
}
