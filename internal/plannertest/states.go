package plannertest

import (
	"flag"
	"fmt"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/testsize"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

var limit = flag.Int("states", testsize.Of(200, 2_000), "visit so many states of each cluster, the nearest first")

// enough is after how many states a search has found a bug or a missing policy.
const enough = 30_000

// StateLimit returns the flag -states.
func StateLimit() int { return *limit }

// allStates is a limit within which every search must be complete.
const allStates = 300_000

// Search is a small cluster of which all states are visited.
type Search struct {
	Name  string
	Scope plantest.Scope
}

// CheckStates runs each search in a subtest.
func CheckStates(t *testing.T, searches []Search) {
	for _, search := range searches {
		t.Run(search.Name, search.Check)
	}
}

// Check visits as many states as the flag -states allows, in parallel with other tests. A search
// that is complete must have met all situations of Scope.Sometimes.
func (s Search) Check(t *testing.T) {
	t.Parallel()
	if s.Scope.Order == nil {
		s.Scope.Subject = plantest.Strict(s.Scope.Subject)
	}
	missed := &missedSituations{TB: t}
	report := plantest.CheckStates(missed, s.Scope, *limit)
	t.Log(report)
	if missed.message != "" && report.Complete {
		t.Error(missed.message)
	}
	if !report.Complete && *limit >= allStates {
		t.Errorf("the scope has more than %d states: lower its budget", *limit)
	}
}

// missedSituations keeps what plantest.CheckStates says about Scope.Sometimes. A counterexample is
// fatal, and goes to the test.
type missedSituations struct {
	testing.TB
	message string
}

func (m *missedSituations) Errorf(format string, args ...any) {
	m.message = fmt.Sprintf(format, args...)
}

// CheckPolicies checks that each policy makes a difference: without it the search fails.
func CheckPolicies(t *testing.T, searches []Search) {
	for _, search := range searches {
		if search.Scope.Policy == nil {
			continue
		}
		t.Run(search.Name, func(t *testing.T) {
			t.Parallel()
			if *limit < enough {
				t.Skipf("it takes -states %d", enough)
			}
			search.Scope.Policy = nil
			result := &Failure{TB: t}
			if report := plantest.CheckStates(result, search.Scope, enough); !result.HasFailed {
				t.Errorf("nothing is missing: %s", report)
			}
		})
	}
}

// Failure notes that a test has failed.
type Failure struct {
	testing.TB
	HasFailed bool
}

func (f *Failure) Errorf(string, ...any) { f.HasFailed = true }
func (f *Failure) Fatalf(string, ...any) { f.HasFailed = true }

// BrokenScope is a scope, and a bug of its planner or its host.
type BrokenScope struct {
	Name   string
	Scope  plantest.Scope
	Mutate func(*plantest.Scope)
	IsSlow bool // the bug lies so deep that a quick run skips the search
}

// CheckBrokenScopes fails if the model checker does not find a bug.
func CheckBrokenScopes(t *testing.T, tests []BrokenScope) {
	for _, test := range tests {
		t.Run(test.Name, func(t *testing.T) {
			t.Parallel()
			if test.IsSlow {
				testsize.SkipIfQuick(t)
			}
			test.Mutate(&test.Scope)
			report, found := plantest.Explore(test.Scope, 1_000_000)
			if found == nil {
				t.Fatalf("nothing is found: %s", report)
			}
			t.Logf("%s\n%s", report, found)
		})
	}
}

// Outage is a search in which a policy meets a defect, a second change, or another policy. Its
// rules speak of images and pods, and never of what the planner records.
type Outage struct {
	Search Search
	// Bug would cause an outage, and the search has to find it.
	Bug Bug
}

// CheckOutageStates runs the searches with the healthy planner.
func CheckOutageStates(t *testing.T, outages []Outage) {
	for _, outage := range outages {
		t.Run(outage.Search.Name, outage.Search.Check)
	}
}

// CheckOutageMutants fails if a search does not find its bug.
func CheckOutageMutants(t *testing.T, outages []Outage) {
	if testing.Short() {
		t.Skip("it takes some seconds")
	}
	for _, outage := range outages {
		t.Run(outage.Search.Name, func(t *testing.T) {
			t.Parallel()
			scope := outage.Search.Scope
			scope.Subject = Mutated(scope.Subject, outage.Bug)
			report, found := plantest.Explore(scope, enough)
			if found == nil {
				t.Fatalf("nothing is found: %s", report)
			}
			t.Logf("%s: %v", report, found.Problem)
		})
	}
}

// ScopeOf returns the scope of the search with a name.
func ScopeOf(searches []Search, name string) plantest.Scope {
	return searches[slices.IndexFunc(searches, func(s Search) bool { return s.Name == name })].Scope
}

// Plans spoils the plans of the planner of a scope.
func Plans(change func(plan.Object, workloads.Observed, *workloads.Result)) func(*plantest.Scope) {
	return func(s *plantest.Scope) { s.Subject = Mutated(s.Subject, Spoil(change)) }
}

// WithEdits leaves only some of the edits, by their places in the list.
func WithEdits(subject plantest.Subject, places ...int) plantest.Subject {
	all := subject.Edits
	subject.Edits = nil
	for _, i := range places {
		subject.Edits = append(subject.Edits, all[i])
	}
	return subject
}

// ReadyPods counts the ready pods of an image that are not being deleted.
func ReadyPods(at plantest.Snapshot, image string) (count int) {
	for _, pod := range plantest.All[*corev1.Pod](at) {
		if pods.IsReady(pod) && pod.DeletionTimestamp == nil && pod.Spec.Containers[0].Image == image {
			count++
		}
	}
	return count
}

// WithoutFaults takes the faults and the edits out of a scope.
func WithoutFaults(s plantest.Scope) plantest.Scope {
	s.Budget = plantest.Budget{}
	return s
}
