package plannertest

import (
	"encoding/json"
	"fmt"
	"math"
	"reflect"

	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// edgeValues are valid but unusual values, by kind. Each is JSON that is merged into the spec. The
// generators of package plantest leave them out: users' own rules need not know these values.
var edgeValues = map[string][]string{
	"ReplicaSet": {
		`{"minReadySeconds": 1}`,
		`{"minReadySeconds": 2147483647}`,
		`{"template": {"metadata": {"annotations": {"controller.kubernetes.io/pod-deletion-cost": "-2147483648"}}}}`,
	},
	"DaemonSet": {
		rolling(`{"maxUnavailable": "100%", "maxSurge": "0%"}`),
		rolling(`{"maxUnavailable": "1%", "maxSurge": null}`),
		rolling(`{"maxUnavailable": 2147483647, "maxSurge": 0}`),
		rolling(`{"maxUnavailable": null, "maxSurge": null}`),
		rolling(`{"maxUnavailable": "0%", "maxSurge": "100%"}`),
		rolling(`{"maxUnavailable": 0, "maxSurge": "1%"}`),
		rolling(`{"maxUnavailable": 0, "maxSurge": 2147483647}`),
		`{"updateStrategy": {"type": "OnDelete"}}`, // a rollingUpdate may be left over
		`{"minReadySeconds": 1}`,
		`{"minReadySeconds": 2147483647}`,
		`{"revisionHistoryLimit": 2147483647}`,
	},
	"StatefulSet": {
		rolling(`{"maxUnavailable": "100%"}`),
		rolling(`{"maxUnavailable": "1%"}`),
		rolling(`{"maxUnavailable": 2147483647}`),
		rolling(`{"partition": 0}`),
		rolling(`{"partition": 2}`), // often as many as the replicas
		rolling(`{"partition": 2147483647}`),
		`{"replicas": 0}`,
		`{"replicas": 1}`,
		`{"ordinals": {"start": 2}}`, // the lowest pods are surplus
		`{"ordinals": {"start": 9}}`, // web-10 sorts before web-9
		`{"minReadySeconds": 1}`,
		`{"minReadySeconds": 2147483647}`,
		`{"revisionHistoryLimit": 2147483647}`,
	},
	"Job": {
		`{"completions": 1, "parallelism": 1, "successPolicy": null}`,
		`{"completions": 5, "parallelism": 100000}`,
		`{"backoffLimit": 2147483647}`,
		`{"activeDeadlineSeconds": 1}`,
		`{"activeDeadlineSeconds": 9223372036854775807}`,
		`{"ttlSecondsAfterFinished": 2147483647}`,
		`{"suspend": false, "managedBy": "kubernetes.io/job-controller"}`,
		`{"podReplacementPolicy": "TerminatingOrFailed", "podFailurePolicy": null}`,
	},
	"CronJob": {
		`{"schedule": "@hourly"}`,
		`{"timeZone": "Pacific/Kiritimati"}`, // it is already tomorrow there
		`{"timeZone": "Asia/Kathmandu"}`,     // an odd number of minutes ahead
		`{"startingDeadlineSeconds": 1}`,
		`{"startingDeadlineSeconds": 9223372036854775807}`,
		`{"successfulJobsHistoryLimit": 2147483647, "failedJobsHistoryLimit": 2147483647}`,
		`{"suspend": false}`,
	},
}

func rolling(limits string) string {
	return `{"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": ` + limits + `}}`
}

// WithEdgeValues gives some snapshots an edge value in their spec, and some an unlimited burst.
func WithEdgeValues(subject plantest.Subject) plantest.Subject {
	draw, specs := subject.Draw, edgeValues[subject.Kind(nil).Name]
	subject.Draw = func(t *rapid.T) plantest.Snapshot {
		at := draw(t)
		if plantest.Rarely(t, "has an edge value", 3) {
			workload, spec := generic.DeepCopy(at.Workload), plantest.Pick(t, "edge value", specs...)
			merge(t, workload, `{"spec": `+spec+`}`)
			if err := at.Server.Load(workload); err != nil {
				t.Fatal(err)
			}
			at.Workload, _ = at.Server.Get(plan.RefTo(workload))
		}
		if plantest.Rarely(t, "unlimited burst", 10) {
			policy := reflect.New(reflect.TypeOf(at.Policy))
			policy.Elem().Set(reflect.ValueOf(at.Policy))
			merge(t, policy.Interface(), fmt.Sprintf(`{"burst": %d}`, math.MaxInt))
			at.Policy = policy.Elem().Interface()
		}
		return at
	}
	return subject
}

func merge(t *rapid.T, into any, fields string) {
	if err := json.Unmarshal([]byte(fields), into); err != nil {
		t.Fatal(err)
	}
}
