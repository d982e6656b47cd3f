package plantest_test

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
)

// neverDeletes is a ReplicaSet planner that deletes no pod. That shows without any fault.
func neverDeletes() plantest.Scope {
	return plannertest.WithFaults(plannertest.Mutated(plantest.ReplicaSets(), plannertest.Silently(func(a plan.Action) bool {
		_, deletes := a.(plan.Delete)
		return deletes
	})))
}

// afterAnnotation is a ReplicaSet planner with a bug that shows once an edit has added an
// annotation. That takes no fault.
func afterAnnotation(bug func(workloads.Observed, *workloads.Result)) plantest.Scope {
	annotated := plannertest.Spoil(func(w plan.Object, observed workloads.Observed, r *workloads.Result) {
		if w.GetAnnotations()["bug"] != "" {
			bug(observed, r)
		}
	})
	subject := plannertest.Mutated(plantest.ReplicaSets(), annotated)
	subject.Step, subject.StaleStep = func(_, _ plantest.Snapshot) error { return nil }, nil
	subject = drawingStart(subject) // a small snapshot leaves little to shrink
	subject.Edits = append(subject.Edits, plantest.EditOf("kubectl annotate rs web bug=on", "web", func(rs *appsv1.ReplicaSet) {
		metav1.SetMetaDataAnnotation(&rs.ObjectMeta, "bug", "on")
	}))
	return plannertest.WithFaults(subject)
}

func neverRests(observed workloads.Observed, r *workloads.Result) {
	if pods := observed.List("Pod"); r.Empty() && len(pods) > 0 && pods[0].GetDeletionTimestamp() == nil {
		r.Actions = []plan.Action{plan.Delete{Object: plan.RefTo(pods[0])}}
	}
}

func wakesHourly(observed workloads.Observed, r *workloads.Result) {
	r.Wake = plan.Earliest(r.Wake, observed.Now.Add(time.Hour))
}

// withUnexpectedPolicy has a Goal that fails for the policy that its Draw sets.
func withUnexpectedPolicy() plantest.Scope {
	subject := plantest.Wrap(drawingStart(plantest.ReplicaSets()), showing())
	draw := subject.Draw
	subject.Draw = func(t *rapid.T) plantest.Snapshot {
		at := draw(t)
		at.Policy = replicaset.Policy{Burst: 1}
		return at
	}
	subject.Goal = func(at plantest.Snapshot) error {
		if at.Policy != nil {
			return errors.New("there is a policy")
		}
		return nil
	}
	return plantest.Scope{Subject: subject}
}

// withBrokenImage misses its goal, and the plan says why.
func withBrokenImage() plantest.Scope {
	subject := plantest.Wrap(drawingStart(ordered), showing(changeTemplate))
	return plantest.Scope{Subject: subject, Defects: map[string]plantest.Defect{"web:1": plantest.NeverReady}}
}

func panics(workloads.Observed, *workloads.Result) { panic(errors.New("a bug")) }

func withOneEdit(scope plantest.Scope) plantest.Scope {
	scope.Faults, scope.Budget = nil, plantest.Budget{Edits: 1}
	return scope
}

const (
	repeatsRandom = `To reproduce, specify -run="TestCounterexamples.*" -rapid.seed=\d+`
	repeatsSearch = `To reproduce, specify -run="TestCounterexamples"`
	showsStart    = `from Subject.Start\s+ReplicaSet web: .*replicas=2`
	annotates     = `\d\. edit: kubectl annotate rs web bug=on`
	showsPanic    = `panic: a bug\s+at .*output_test.go:\d+`
	showsWait     = `=> .*the goal is not reached: .*\s+The plan says what it waits for:\s+wait: pod web-0 `
)

// failing are tests that fail on purpose, each in a process of its own.
var failing = map[string]struct {
	run  func(*testing.T)
	want []string // regular expressions
}{
	"a history": {
		run:  func(t *testing.T) { plantest.CheckHistoriesUntimed(t, neverDeletes()) },
		want: []string{"the goal is not reached", repeatsRandom},
	},
	"a history after a failure": {
		run: func(t *testing.T) {
			t.Error("an earlier failure")
			plantest.CheckHistoriesUntimed(t, afterAnnotation(panics))
		},
		want: []string{annotates, showsPanic, repeatsRandom},
	},
	"a history that does not come to rest": {
		run:  func(t *testing.T) { plantest.CheckHistoriesUntimed(t, afterAnnotation(neverRests)) },
		want: []string{annotates, `\d+ more steps`, "delete Pod", "does not come to rest", repeatsRandom},
	},
	"a history that needs Calendar": {
		run:  func(t *testing.T) { plantest.CheckHistoriesUntimed(t, afterAnnotation(wakesHourly)) },
		want: []string{annotates, `\d+ more steps`, `=> .* the clock keeps running.\s+If .* set Calendar`, "what repeats"},
	},
	"a history with a drawn policy": {
		run:  func(t *testing.T) { plantest.CheckHistoriesUntimed(t, withUnexpectedPolicy()) },
		want: []string{`=> .*\s+The test has drawn the policy {"burst":1}`, `at.Policy.\(replicaset.Policy\)`},
	},
	"a history that waits": {
		run:  func(t *testing.T) { plantest.CheckHistoriesUntimed(t, withBrokenImage()) },
		want: []string{showsWait, repeatsRandom},
	},
	"a calm history": {
		run:  func(t *testing.T) { plantest.CheckHistories(t, withLimitOfFive()) },
		want: []string{needsNoSeed, foldsStart, exceedsFive},
	},
	"the end of a calm history": {
		run:  func(t *testing.T) { plantest.CheckHistories(t, withBugAtTheEnd()) },
		want: []string{needsNoSeed, foldsStart, `\d+ more steps`, `pod web-0 becomes ready\s+=> this rule never holds`},
	},
	"a calm history that does not come to rest": {
		run:  func(t *testing.T) { plantest.CheckHistories(t, afterAnnotation(neverRests)) },
		want: []string{needsNoSeed, annotates, `\d+ more steps`, "delete Pod", "does not come to rest"},
	},
	"a state that waits": {
		run:  func(t *testing.T) { plantest.CheckStates(t, withBrokenImage(), 1000) },
		want: []string{showsWait, repeatsSearch},
	},
	"a cycle": {
		run:  func(t *testing.T) { plantest.CheckStates(t, withOneEdit(afterAnnotation(neverRests)), 1000) },
		want: []string{showsStart, annotates, "these steps repeat", repeatsSearch},
	},
	"a panic in a state": {
		run:  func(t *testing.T) { plantest.CheckStates(t, withOneEdit(afterAnnotation(panics)), 1000) },
		want: []string{showsStart, annotates, showsPanic, repeatsSearch},
	},
	"an invalid Start": {
		run: func(t *testing.T) {
			scope := plantest.Scope{Subject: plantest.ReplicaSets()}
			scope.Start = append(scope.Start, &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Name: "db"}})
			plantest.CheckStates(t, scope, 10)
		},
		want: []string{`Subject.Start\[1\]: StatefulSet.apps "db" is invalid`},
	},
	"a snapshot": {
		run: func(t *testing.T) {
			subject := plantest.Strict(plantest.StatefulSets(appsv1.ParallelPodManagement))
			noStatus := plannertest.Spoil(func(_ plan.Object, _ workloads.Observed, r *workloads.Result) {
				r.Status = appsv1.StatefulSetStatus{}
			})
			plantest.CheckRules(t, plannertest.Mutated(subject, noStatus))
		},
		want: []string{"StatefulSet web: ", repeatsRandom},
	},
}

func TestCounterexamples(t *testing.T) {
	if name := os.Getenv("PLANTEST_FAIL"); name != "" {
		failing[name].run(t)
		return
	}
	for name, test := range failing {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			child := exec.Command(os.Args[0], "-test.run=^TestCounterexamples$/formulas", shrinkToTheEnd)
			child.Env = append(os.Environ(), "PLANTEST_FAIL="+name)
			checkFailure(t, child, test.want...)
		})
	}
}

// shrinkToTheEnd gives the same output on a busy machine, since shrinking goes by the clock.
const shrinkToTheEnd = "-rapid.shrinktime=1h"

// checkFailure runs a test that has to fail with a short output, and without any fault.
func checkFailure(t *testing.T, child *exec.Cmd, want ...string) {
	t.Helper()
	output, err := child.CombinedOutput()
	if _, hasFailed := errors.AsType[*exec.ExitError](err); !hasFailed {
		t.Fatalf("the test does not fail (%v):\n%s", err, output)
	}
	t.Logf("%s", output)
	if err := checkOutput(string(output), want); err != nil {
		t.Error(err)
	}
}

func checkOutput(output string, want []string) error {
	var errs []error
	for _, pattern := range want {
		if !regexp.MustCompile(pattern).MatchString(output) {
			errs = append(errs, fmt.Errorf("the test does not fail with %q", pattern))
		}
	}
	if lines := strings.Count(output, "\n"); lines > 50 || len(output) > 5000 {
		errs = append(errs, fmt.Errorf("%d lines and %d bytes do not fit on a screen", lines, len(output)))
	}
	for _, needless := range []string{"goroutine ", "[rapid] draw", "OK, passed", "fault: ", "lag: ", "$ ", `"metadata":`} {
		if strings.Contains(output, needless) {
			errs = append(errs, fmt.Errorf("the output has %q", needless))
		}
	}
	return errors.Join(errs...)
}

// FuzzLatePanic fails on purpose, but not for the built-in inputs.
func FuzzLatePanic(f *testing.F) {
	if os.Getenv("PLANTEST_FAIL") == "" {
		f.Skip("only TestFuzzFailure runs this")
	}
	scope := plannertest.WithFaults(plantest.ReplicaSets())
	scope.Always = func(at plantest.Snapshot) error {
		if at.Workload.GetGeneration() > 7 {
			panic("a bug")
		}
		return nil
	}
	plantest.Fuzz(f, scope)
}

func TestFuzzFailure(t *testing.T) {
	t.Parallel()
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	run := func(args ...string) *exec.Cmd {
		child := exec.Command(program, args...)
		child.Dir, child.Env = dir, append(os.Environ(), "PLANTEST_FAIL=fuzz")
		return child
	}
	fuzzer := run("-test.run=^$", "-test.fuzz=FuzzLatePanic", "-test.fuzztime=5m", "-test.parallel=1", "-test.fuzzcachedir=cache")
	output, _ := fuzzer.CombinedOutput()
	saved := regexp.MustCompile(`(?s)panic: a bug.*as a script.*go test -run=(\S+)`).FindSubmatch(output)
	if saved == nil {
		t.Fatalf("the fuzzer does not report the failure:\n%s", output)
	}
	name := string(saved[1])
	checkFailure(t, run("-test.run="+name, shrinkToTheEnd), `7\. edit: kubectl scale .*\s+=> `+showsPanic, `specify -run="`+name)
}

// FuzzBrokenImage fails on purpose.
func FuzzBrokenImage(f *testing.F) {
	if os.Getenv("PLANTEST_FAIL") == "" {
		f.Skip("only TestFuzzShowsWaits runs this")
	}
	plantest.Fuzz(f, withBrokenImage())
}

func TestFuzzShowsWaits(t *testing.T) {
	t.Parallel()
	child := exec.Command(os.Args[0], "-test.run=^FuzzBrokenImage$", "-test.failfast", shrinkToTheEnd)
	child.Env = append(os.Environ(), "PLANTEST_FAIL=fuzz")
	checkFailure(t, child, showsWait)
}
