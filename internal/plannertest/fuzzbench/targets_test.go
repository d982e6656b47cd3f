package fuzzbench

import (
	"encoding/json"
	"fmt"
	"hash/fnv"
	"os"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// kinds are the Subjects of the benchmark, with the function that finds their rare situations.
var kinds = map[string]struct {
	subject    plantest.Subject
	situations func(plan.Object, workloads.Observed, *workloads.Result, func(string))
}{
	"ReplicaSet":  {plantest.ReplicaSets(), replicaSetSituations},
	"Deployment":  {plantest.Deployments(), deploymentSituations},
	"StatefulSet": {plantest.StatefulSets(appsv1.OrderedReadyPodManagement), statefulSetSituations},
}

// findsFile gets a line for each case in which a situation occurs: its name, a tab, and a hash of
// the cluster. So a repeated case counts once.
const findsFile = "finds"

// scope is the Scope for the kind that BenchmarkFinds has chosen for this process.
func scope(t testing.TB) plantest.Scope {
	kind, isChosen := kinds[os.Getenv("FUZZBENCH_KIND")]
	if !isChosen {
		t.Skip("only BenchmarkFinds runs this")
	}
	finds, err := os.OpenFile(findsFile, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		t.Fatal(err)
	}
	s := plantest.Scope{
		Subject: plantest.Strict(kind.subject),
		Faults:  plantest.AllFaults(),
		Budget:  plantest.Budget{Faults: 5, Edits: 5, Lags: 5, Ticks: 5},
	}

	// A case begins with a drawn snapshot, or with a cluster in which nothing was written yet.
	inThisCase, draw, firstVersion := map[string]bool{}, s.Draw, ""
	s.Draw = func(t *rapid.T) plantest.Snapshot {
		clear(inThisCase)
		return draw(t)
	}
	s.Always = func(at plantest.Snapshot) error {
		if firstVersion == "" {
			firstVersion = at.Server.Version()
		}
		if at.Server.Version() == firstVersion {
			clear(inThisCase)
		}
		return nil
	}
	watch := func(w plan.Object, observed workloads.Observed, r *workloads.Result) {
		kind.situations(w, observed, r, func(name string) {
			if !inThisCase[name] {
				inThisCase[name] = true
				sum := fnv.New64a()
				_ = json.NewEncoder(sum).Encode([]any{w, observed.List("Pod"), observed.Now})
				fmt.Fprintf(finds, "%s\t%x\n", name, sum.Sum64())
			}
		})
	}
	s.Subject = plannertest.Mutated(s.Subject, plannertest.Spoil(watch))
	return s
}

func FuzzSituations(f *testing.F) { plantest.Fuzz(f, scope(f)) }

// TestSituations is plain rapid. It repeats the two random checks, each time with a new seed.
func TestSituations(t *testing.T) {
	s := scope(t)
	for began := time.Now(); time.Since(began) < *duration && !t.Failed(); {
		plantest.CheckRules(t, s.Subject)
		plantest.CheckHistories(t, s)
	}
}
