// Package plannertest has what the property tests of the built-in planners share. The tests are in
// the folder of each planner:
//
//	guarantees_test.go    the named guarantees, each with a mutant, for a [Runner]
//	properties_test.go    the rules of all planners, and the edge values that snapshots must have
//	states_test.go        the scopes of the model checker
//	mutants_test.go       planners with one bug, and the rule that must find each
//
// The properties themselves are the strict Subjects of package plantest. The simpler tests in
// bounds_test.go use only package plain. Read them first.
//
// To check more and other snapshots, or all states:
//
//	go test ./rollout -run Guarantee -rapid.checks 1000 -rapid.seed 0
//	go test ./rollout -run 'States$' -states 300000
//
// The defaults of -rapid.checks and -states depend on the switch of package testsize. Without it,
// the search for a mutant begins with a saved seed. If such tests become slow after you have
// changed a generator or added a mutant, save the seeds again:
//
//	go test ./rollout -run 'Guarantee|Mutant' -save-seeds
//
// # Add a guarantee
//
// Write the bound in plan/plantest/KIND_guarantees.go, and name its error with guarantee("Name",
// err). Users run these checks on their wrappers, so put a new demand behind plantest.Strict, or
// into the tests of the planner. The check must not call the code under test. Then add
// TestGuaranteeName to the planner's guarantees_test.go. It passes the name and a mutant to a
// [Runner].
//
// The comment of that test states the guarantee in one sentence. Each exception is a paragraph that
// begins with its class, such as "Limit:". docs/guarantees-reference.md explains the classes, and
// "go test ./internal/repository -update" copies the comments into that page. Fix a defect if you
// can. Otherwise add its title to docs/guarantees.md, with what the user should do.
//
// A property of all kinds is a function that plan/plantest/rules.go lists. The generators are in
// KIND_draw.go there. Add the edge values of a new field to edges_draw.go and to
// TestEdgeValuesOccur.
package plannertest

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/testsize"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// Main makes the normal run the same every time. -rapid.seed=0 draws another seed.
func Main(m *testing.M) {
	defaults := map[string]string{"rapid.seed": "1", "rapid.nofailfile": "true"}
	hasOwnChecks := os.Getenv("RAPID_CHECKS") != ""
	flag.Visit(func(set *flag.Flag) { hasOwnChecks = hasOwnChecks || set.Name == "rapid.checks" }) // by the TestMain
	if !testsize.IsFull() && !hasOwnChecks {
		defaults["rapid.checks"] = "10" // instead of 100
	}
	for name, value := range defaults {
		if err := flag.Set(name, value); err != nil {
			panic(err)
		}
	}
	flag.Parse()
	if seed := flag.Lookup("rapid.seed").Value; seed.String() == "0" {
		_ = seed.Set(fmt.Sprint(rand.Uint32())) // a Runner repeats its run after a failure
		fmt.Printf("-rapid.seed=%s\n", seed)
	}
	testsize.Main(m)
}

// Subjects are the built-in planners, by name.
var Subjects = map[string]plantest.Subject{
	"ReplicaSet":              WithEdgeValues(plantest.Strict(plantest.ReplicaSets())),
	"Deployment":              plantest.Strict(plantest.Deployments()),
	"DaemonSet":               WithEdgeValues(plantest.Strict(plantest.DaemonSets())),
	"StatefulSet":             WithEdgeValues(plantest.Strict(plantest.StatefulSets(appsv1.OrderedReadyPodManagement))),
	"StatefulSet in Parallel": WithEdgeValues(plantest.Strict(plantest.StatefulSets(appsv1.ParallelPodManagement))),
	"Job":                     WithEdgeValues(plantest.Strict(plantest.Jobs())),
	"CronJob":                 WithEdgeValues(plantest.Strict(plantest.CronJobs())),
}

// Run runs a check in a subtest for each of the named [Subjects].
func Run(t *testing.T, check func(*testing.T, plantest.Subject), names ...string) {
	for _, name := range names {
		t.Run(name, func(t *testing.T) { check(t, Subjects[name]) })
	}
}

// WithFaults is a scope in which everything may go wrong, and often.
func WithFaults(subject plantest.Subject) plantest.Scope {
	return plantest.Scope{
		Subject: subject,
		Faults:  plantest.AllFaults(),
		Budget:  plantest.Budget{Faults: 20, Edits: 20, Lags: 20, Ticks: 20},
	}
}

// CheckRulesWithinHistories checks the rules from the states that a history leads to. Those in the
// middle of a rollout are rare among the snapshots that are drawn.
func CheckRulesWithinHistories(t *testing.T, subject plantest.Subject) {
	scope := WithFaults(subject)
	subject.Draw = func(t *rapid.T) plantest.Snapshot {
		s := plantest.DrawHistory(t, scope)
		if s.Workload == nil {
			t.Skip("somebody has deleted the workload")
		}
		return s
	}
	rapid.Check(t, func(t *rapid.T) {
		rapid.SampledFrom(plantest.Rules(subject)).Draw(t, "rule").Check(t)
	})
}

// CheckTerminatingNamespace checks that a planner stops creating once the API server has said that
// the namespace is being deleted.
func CheckTerminatingNamespace(t *testing.T, subject plantest.Subject) {
	creations := func(t *rapid.T, at plantest.Snapshot) []plan.Create {
		result, err := subject.Plan(at)
		if err != nil {
			t.Fatal(err)
		}
		return All[plan.Create](&result)
	}
	rapid.Check(t, func(t *rapid.T) {
		at := subject.Draw(t)
		cause := metav1.StatusCause{Type: corev1.NamespaceTerminatingCause}
		refusal := &metav1.Status{Code: 403, Details: &metav1.StatusDetails{Causes: []metav1.StatusCause{cause}}}
		for _, creation := range creations(t, at) {
			at.Undone = append(at.Undone, plan.Undone{Action: creation, Refusal: refusal})
		}
		for _, creation := range creations(t, at) {
			if creation.Target().Kind != "ControllerRevision" {
				t.Fatalf("%s, and the namespace is being deleted\n%#v", creation, at)
			}
		}
	})
}
