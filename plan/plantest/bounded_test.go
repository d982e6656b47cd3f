package plantest_test

import (
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// setSpec overwrites the fields that a piece of YAML names.
func setSpec(workload plan.Object, fields string) {
	if err := yaml.UnmarshalStrict([]byte("spec: {"+fields+"}"), workload); err != nil {
		panic(err)
	}
}

func showingSpec(fields string) plannertest.Bug {
	return plannertest.Misreading(func(workload plan.Object) { setSpec(workload, fields) })
}

func rollingStrategy(fields string) string {
	return "strategy: {type: RollingUpdate, rollingUpdate: {" + fields + "}}"
}

func rollingUpdateStrategy(fields string) string {
	return "updateStrategy: {type: RollingUpdate, rollingUpdate: {" + fields + "}}"
}

// Each workload has two pods, unless the case says otherwise.
func TestBoundedScopeComparesLimits(t *testing.T) {
	deployments, daemonSets := plantest.Deployments(), plantest.DaemonSets()
	for name, test := range map[string]struct {
		subject       plantest.Subject
		stored, shown string
		want          string // empty if the wrapper is accepted
	}{
		"a lower maxSurge": {
			subject: deployments,
			stored:  rollingStrategy("maxSurge: 2"),
			shown:   rollingStrategy("maxSurge: 1"),
		},
		"the default as a number": {
			subject: deployments,
			shown:   rollingStrategy("maxSurge: 1, maxUnavailable: 0"),
		},
		"more replicas with the same percentages": {
			subject: deployments,
			shown:   "replicas: 20",
		},
		"no replicas": {
			subject: deployments,
			stored:  "replicas: 0",
			shown:   rollingStrategy("maxSurge: 1"),
		},
		"a percentage above the default": {
			subject: deployments,
			stored:  "replicas: 10",
			shown:   rollingStrategy("maxSurge: 50%"),
			want:    "raises the stored maxSurge from 3 to 5",
		},
		"a dropped strategy": {
			subject: deployments,
			stored:  rollingStrategy("maxSurge: 0"),
			shown:   "strategy: {rollingUpdate: null}",
			want:    "raises the stored maxSurge from 0 to 1",
		},
		"both limits round to 0": {
			subject: deployments,
			shown:   rollingStrategy("maxSurge: 0"),
			want:    "raises the stored maxUnavailable from 0 to 1",
		},
		"Recreate for a rolling update": {
			subject: deployments,
			shown:   "strategy: {type: Recreate}",
			want:    "raises the stored maxUnavailable from 0 to 2",
		},
		"a rolling update for Recreate": {
			subject: deployments,
			stored:  "strategy: {type: Recreate}",
			shown:   rollingStrategy("maxSurge: 0"),
			want:    "changes the stored strategy from Recreate to RollingUpdate",
		},
		"an inner wrapper loosens": {
			subject: wrap(deployments, showingSpec(rollingStrategy("maxSurge: 2"))),
			want:    "raises the stored maxSurge from 1 to 2",
		},
		"an inner wrapper restores the limit": {
			subject: wrap(deployments, showingSpec(rollingStrategy("maxSurge: 1"))),
			shown:   rollingStrategy("maxSurge: 2"),
		},
		"a DaemonSet rounds up": {
			subject: daemonSets,
			shown:   rollingUpdateStrategy("maxUnavailable: 51%"),
			want:    "raises the stored maxUnavailable from 1 to 2",
		},
		"a DaemonSet surges": {
			subject: daemonSets,
			shown:   rollingUpdateStrategy("maxSurge: 1, maxUnavailable: 0"),
			want:    "raises the stored maxSurge from 0 to 1",
		},
		"a rolling update for OnDelete": {
			subject: daemonSets,
			stored:  "updateStrategy: {type: OnDelete, rollingUpdate: null}",
			shown:   rollingUpdateStrategy(""),
			want:    "changes the stored strategy from OnDelete to RollingUpdate",
		},
		"a StatefulSet rounds down": {
			subject: parallel,
			shown:   rollingUpdateStrategy("maxUnavailable: 99%"),
		},
		"a StatefulSet with Recreate": {
			subject: parallel,
			shown:   "updateStrategy: {type: Recreate}",
			want:    "raises the stored maxUnavailable from 1 to 2",
		},
		"OnDelete for a partition": {
			subject: parallel,
			stored:  rollingUpdateStrategy("partition: 1"),
			shown:   "updateStrategy: {type: OnDelete, rollingUpdate: null}",
		},
		"a full partition for OnDelete": {
			subject: parallel,
			stored:  "updateStrategy: {type: OnDelete, rollingUpdate: null}",
			shown:   rollingUpdateStrategy("partition: 2"),
		},
		"a lower partition": {
			subject: parallel,
			stored:  rollingUpdateStrategy("partition: 2"),
			shown:   rollingUpdateStrategy("partition: 1"),
			want:    "lowers the stored partition from 2 to 1",
		},
		"a partition does not excuse maxUnavailable": {
			subject: parallel,
			shown:   rollingUpdateStrategy("partition: 1, maxUnavailable: 2"),
			want:    "raises the stored maxUnavailable from 1 to 2",
		},
		"a Job": {
			subject: plantest.Jobs(),
			stored:  "parallelism: 0",
			shown:   "parallelism: null",
			want:    "raises the stored parallelism from 0 to 1",
		},
		"a CronJob": {
			subject: plantest.CronJobs(),
			shown:   "jobTemplate: {spec: {parallelism: 2}}",
			want:    "raises the stored parallelism from 1 to 2",
		},
		"minReadySeconds of a ReplicaSet": {
			subject: plantest.ReplicaSets(),
			stored:  "minReadySeconds: 5",
			shown:   "minReadySeconds: 4",
			want:    "lowers the stored minReadySeconds from 5 to 4",
		},
		"minReadySeconds of a Deployment": {
			subject: deployments,
			stored:  "minReadySeconds: 5",
			shown:   "minReadySeconds: 4",
			want:    "lowers the stored minReadySeconds from 5 to 4",
		},
		"minReadySeconds of a DaemonSet": {
			subject: daemonSets,
			stored:  "minReadySeconds: 5",
			shown:   "minReadySeconds: 4",
			want:    "lowers the stored minReadySeconds from 5 to 4",
		},
		"minReadySeconds of a StatefulSet": {
			subject: parallel,
			stored:  "minReadySeconds: 5",
			shown:   "minReadySeconds: 4",
			want:    "lowers the stored minReadySeconds from 5 to 4",
		},
	} {
		t.Run(name, func(t *testing.T) {
			wrapper := asWrapper(showingSpec(test.shown))
			scope := plantest.BoundedScope(test.subject, wrapper)
			workload := generic.DeepCopy(scope.Start[0])
			setSpec(workload, test.stored)
			at := plantest.NewSnapshot(nil, workload, scope.Start[1:]...)

			got := ""
			if err := scope.Step(at, at); err != nil {
				got, _, _ = strings.Cut(strings.TrimPrefix(err.Error(), "the wrapper "), " [")
			}
			if got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
			if err := plantest.WrapperScope(test.subject, wrapper).Step(at, at); err != nil {
				t.Errorf("WrapperScope fails: %v", err)
			}
		})
	}
}

// hurries loosens a limit only when a ReplicaSet exists. From then on, two hosts write.
func hurries(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
	if len(observed.List("ReplicaSet")) == 0 {
		return planner(workload, observed)
	}
	return showingSpec(rollingStrategy("maxSurge: 100%"))(planner, workload, observed)
}

func TestLooserLimitBlamesNoWrite(t *testing.T) {
	scope := plantest.BoundedScope(plantest.Deployments(), asWrapper(hurries))
	for _, rule := range []plantest.Rule{ruleOf(scope.Subject, "every subset is safe"), plantest.Histories(scope)} {
		failure := failureOf(rule, 100)
		if !strings.HasPrefix(failure, "the wrapper ") || !strings.Contains(failure, "on purpose, use WrapperScope") {
			t.Errorf("%s: got %q", rule.Name, failure)
		}
	}
}

func TestLooserLimitBlamesNoOtherHost(t *testing.T) {
	// After the first status, only the host of the ReplicaSet has something to write.
	afterTheStatus := plannertest.Misreading(func(d *appsv1.Deployment) {
		if d.Status.UnavailableReplicas > 0 {
			setSpec(d, rollingStrategy("maxUnavailable: 1"))
		}
	})
	scope := plantest.BoundedScope(plantest.Deployments(), asWrapper(afterTheStatus))
	scope.Budget = plantest.Budget{}
	_, found := plantest.Explore(scope, 1000)
	if found == nil {
		t.Fatal("the looser limit is not found")
	}
	if strings.LastIndex(found.Script, "the ReplicaSet host") > strings.LastIndex(found.Script, "the Deployment host") {
		t.Errorf("the history ends with another host:\n%s", found.Script)
	}
}

// A wrapper can also exceed a limit with a plan that it has made without its planner.
func TestBoundedScopeCountsPods(t *testing.T) {
	bypasses := func(_ plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		return hurries(plantest.Deployments().Kind(nil).Plan, workload, observed)
	}
	expectTooManyPods(t, plantest.BoundedScope(plantest.Deployments(), asWrapper(bypasses)))
}

// Tests of users check the stored limits with the Step of a second wrapper, which changes no limit.
func TestStepOfASecondWrapper(t *testing.T) {
	sidecar := asWrapper(plannertest.Misreading(func(d *appsv1.Deployment) { addSidecar(&d.Spec.Template) }))
	scopeOf := func(limits plannertest.Bug) plantest.Scope {
		whole := func(kind workloads.Kind) workloads.Kind { return sidecar(asWrapper(limits)(kind)) }
		scope := plantest.WrapperScope(plantest.Deployments(), whole)
		scope.Step = plantest.Wrap(plantest.Deployments(), sidecar).Step
		return scope
	}
	if failure := failureOf(plantest.Histories(scopeOf(unchanged)), 10); failure != "" {
		t.Error(failure)
	}
	expectTooManyPods(t, scopeOf(hurries))
}

func expectTooManyPods(t *testing.T, scope plantest.Scope) {
	t.Helper()
	scope.Budget, scope.Order = plantest.Budget{Edits: 1}, nil
	_, found := plantest.Explore(scope, 10_000)
	if got := fmt.Sprint(found); !strings.Contains(got, `": guarantee MaxSurge`) {
		t.Errorf("got %s, want a write that exceeds maxSurge", got)
	}
}
