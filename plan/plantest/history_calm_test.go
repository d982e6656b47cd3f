package plantest_test

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// reaches reports whether a history of CheckHistories has a state in which a situation holds.
func reaches(t *testing.T, scope plantest.Scope, situation func(plantest.Snapshot) bool) (isReached bool) {
	scope.Always = func(at plantest.Snapshot) error {
		isReached = isReached || situation(at)
		return nil
	}
	plantest.CheckHistories(t, scope)
	return isReached
}

// running counts the running pods that have an image.
func running(at plantest.Snapshot, image string) int {
	return len(generic.Filter(plantest.ActivePods(at), func(pod *corev1.Pod) bool {
		return pod.Status.Phase == corev1.PodRunning && pod.Spec.Containers[0].Image == image
	}))
}

func imageOf(workload plan.Object) string {
	return workloads.Template(workload).Spec.Containers[0].Image
}

// annotationEdit has the same Command for each key.
func annotationEdit(target plan.Ref, key string) plantest.Edit {
	return plantest.Edit{Command: "kubectl annotate", Object: target, Change: func(obj plan.Object) {
		obj.SetAnnotations(map[string]string{key: "true"})
	}}
}

func TestEachEditMeetsTheRunningWorkload(t *testing.T) {
	withChecks(t, 0)
	for name, test := range map[string]struct {
		subject plantest.Subject
		pods    int
	}{
		"ReplicaSet":  {startingWithSpec(plantest.ReplicaSets(), "replicas: 4"), 4},
		"Deployment":  {startingWithSpec(plantest.Deployments(), "replicas: 4, minReadySeconds: 10"), 4},
		"DaemonSet":   {plantest.DaemonSets(), 2},
		"StatefulSet": {startingWithSpec(ordered, "replicas: 6"), 6},
		"Job":         {startingWithSpec(plantest.Jobs(), "parallelism: 4, completions: 4"), 4},
		"CronJob":     {plantest.CronJobs(), 1},
	} {
		t.Run(name, func(t *testing.T) {
			scope, start := recipeScope(test.subject), test.subject.Start[0]
			target := plan.Ref{Kind: plan.KindOf(start).Kind, Name: start.GetName()}
			scope.Edits = []plantest.Edit{annotationEdit(target, "first"), annotationEdit(target, "second")}
			for _, key := range []string{"first", "second"} {
				isEdited := func(at plantest.Snapshot) bool {
					return at.Workload.GetAnnotations()[key] != "" && running(at, imageOf(start)) == test.pods
				}
				if !reaches(t, scope, isEdited) {
					t.Errorf("the %s edit never happens while %d pods run", key, test.pods)
				}
			}
		})
	}
}

func TestRollbackFollowsTheUpdateIfTheBudgetAllowsIt(t *testing.T) {
	withChecks(t, 0)
	isRolledBack := func(at plantest.Snapshot) bool { return imageOf(at.Workload) == "web:1" && running(at, "web:2") == 2 }
	for edits, want := range map[int]bool{0: false, 1: false, 2: true} {
		scope := plantest.Scope{Subject: plantest.Deployments(), Budget: plantest.Budget{Edits: edits}}
		if got := reaches(t, scope, isRolledBack); got != want {
			t.Errorf("with %d edits, a rollback happens: %t", edits, got)
		}
	}
}

func TestEditWithAStarFindsItsObject(t *testing.T) {
	withChecks(t, 0)
	scope := recipeScope(ordered)
	scope.Edits = append(scope.Edits, plantest.EditOf("promote web-*", "web-*", func(pod *corev1.Pod) {
		if pod.Name == "web-1" {
			pod.Labels["role"] = "leader"
		}
	}))
	isLeader := func(pod *corev1.Pod) bool { return pod.Labels["role"] == "leader" }
	if !reaches(t, scope, func(at plantest.Snapshot) bool { return slices.ContainsFunc(plantest.ActivePods(at), isLeader) }) {
		t.Error("the edit never happens")
	}
}

func TestEditedCronJobHasItsNextRun(t *testing.T) {
	withChecks(t, 0)
	scope := recipeScope(plantest.CronJobs())
	scope.Edits = []plantest.Edit{plantest.EditOf("set the image", "tick", func(c *batchv1.CronJob) {
		workloads.Template(c).Spec.Containers[0].Image = "tick:2"
	})}
	if !reaches(t, scope, func(at plantest.Snapshot) bool { return running(at, "tick:2") > 0 }) {
		t.Error("no run has the new image")
	}
}

// updateOfTen has only the edit of the image, and one fault.
func updateOfTen() plantest.Scope {
	scope := plantest.Scope{Subject: startingWithSpec(ordered, "replicas: 10"), Faults: []plantest.Fault{plantest.PodFails}}
	scope.Edits, scope.Budget = scope.Edits[2:], plantest.Budget{Edits: 1, Faults: 1}
	return scope
}

func hasPodFailedLateInTheUpdate(at plantest.Snapshot) bool {
	hasFailed := func(pod *corev1.Pod) bool { return pod.Status.Phase == corev1.PodFailed }
	return running(at, "web:2") >= 5 && running(at, "web:1") > 0 && slices.ContainsFunc(plantest.All[*corev1.Pod](at), hasFailed)
}

func TestFaultsMeetTheSecondHalfOfAnUpdate(t *testing.T) {
	withChecks(t, 60)
	if !reaches(t, updateOfTen(), hasPodFailedLateInTheUpdate) {
		t.Error("no pod fails then")
	}
}

// The cache is correct in a cluster, where a generation has only one spec.
func TestEachCalmHistoryHasItsOwnWrapper(t *testing.T) {
	withChecks(t, 0)
	plantest.CheckHistories(t, plantest.WrapperScope(startingWithSpec(ordered, "replicas: 3"), func(kind workloads.Kind) workloads.Kind {
		specs := map[int64]appsv1.StatefulSetSpec{}
		return showing(func(workload plan.Object) {
			set := workload.(*appsv1.StatefulSet)
			if _, isKnown := specs[set.Generation]; !isKnown {
				specs[set.Generation] = set.Spec
			}
			set.Spec = specs[set.Generation]
		})(kind)
	}))
}

// drainsSlowly counts in an annotation of each pod before it lets the planner delete the pod.
func drainsSlowly(steps int) plannertest.Bug {
	return plannertest.Spoil(func(_ plan.Object, observed workloads.Observed, r *workloads.Result) {
		for i, action := range r.Actions {
			if _, deletes := action.(plan.Delete); !deletes {
				continue
			}
			pods := observed.List("Pod")
			pod := pods[slices.IndexFunc(pods, func(pod plan.Object) bool { return plan.Targets(pod, action) })].(*corev1.Pod)
			if drained, _ := strconv.Atoi(pod.Annotations["drained"]); drained < steps {
				after := pod.DeepCopy()
				metav1.SetMetaDataAnnotation(&after.ObjectMeta, "drained", fmt.Sprint(drained+1))
				r.Actions[i] = plan.Update{Before: pod, After: after}
			}
		}
	})
}

// This update takes more steps than other histories may take. Its edit also adds pods, so the limit
// of steps has to grow with them.
func TestSlowUpdateComesToRest(t *testing.T) {
	withChecks(t, 0)
	subject := plannertest.Mutated(startingWithSpec(ordered, "replicas: 5"), drainsSlowly(190))
	subject.Edits = []plantest.Edit{plantest.EditOf("kubectl apply", "web", func(set *appsv1.StatefulSet) {
		set.Spec.Replicas, set.Spec.Template.Spec.Containers[0].Image = new(int32(30)), "web:2"
	})}
	plantest.CheckHistories(t, plantest.Scope{Subject: subject, Budget: plantest.Budget{Edits: 1}})
}

// withLimitOfFive has a wrapper that allows one unavailable pod too many.
func withLimitOfFive() plantest.Scope {
	builtIn := startingWithSpec(ordered, "replicas: 20, "+rollingUpdateStrategy("maxUnavailable: 19"))
	builtIn.Draw = ordered.Draw // no drawn StatefulSet has six pods
	return plantest.WrapperScope(withOwnLimit(builtIn, settingMaxUnavailable(5)), showing(settingMaxUnavailable(6)))
}

// withBugAtTheEnd fails only after a whole update.
func withBugAtTheEnd() plantest.Scope {
	scope := updateOfTen()
	scope.Always = func(at plantest.Snapshot) error {
		if running(at, "web:2") == 10 {
			return errNever
		}
		return nil
	}
	return scope
}

const (
	needsNoSeed = `This history has no fault, and needs no seed`
	foldsStart  = `1\. to \d+\. the workload starts.*\s+\d+\. edit: kubectl set image`
	exceedsFive = `=> .*the own limit is exceeded.* from 0 to 6`
)

// FuzzLimitOfFive fails on purpose.
func FuzzLimitOfFive(f *testing.F) {
	if os.Getenv("PLANTEST_FAIL") == "" {
		f.Skip("only TestFuzzUpdatesTheRunningWorkload runs this")
	}
	plantest.Fuzz(f, withLimitOfFive())
}

func TestFuzzUpdatesTheRunningWorkload(t *testing.T) {
	t.Parallel()
	child := exec.Command(os.Args[0], "-test.run=^FuzzLimitOfFive$")
	child.Env = append(os.Environ(), "PLANTEST_FAIL=fuzz")
	checkFailure(t, child, needsNoSeed, foldsStart, exceedsFive)
}

func TestCalmHistoryEndsInALargeCluster(t *testing.T) {
	annotate := annotationEdit(plan.Ref{Kind: "ReplicaSet", Name: "web"}, "bug")
	for name, test := range map[string]struct {
		replicas    string
		wantMoments bool
	}{
		"Start has too many pods": {replicas: "61"},
		"an edit adds ever more":  {replicas: "2", wantMoments: true},
	} {
		subject := plannertest.Mutated(startingWithSpec(plantest.ReplicaSets(), "replicas: "+test.replicas), createsStrayPods)
		subject.Edits, subject.Step = []plantest.Edit{annotate}, nil
		output := &transcript{TB: t}
		var run sync.WaitGroup
		run.Go(func() {
			moments := plantest.CheckCalmHistories(plantest.Scope{Subject: subject, Budget: plantest.Budget{Edits: 1}}, output)
			if (len(moments) > 0) != test.wantMoments {
				t.Errorf("%s: random histories go on from %d moments", name, len(moments))
			}
		})
		run.Wait()
		if !strings.HasPrefix(output.text, "the test checks less") {
			t.Errorf("%s: got %.200q", name, output.text)
		}
	}
}

var createsStrayPods = plannertest.Spoil(func(workload plan.Object, _ workloads.Observed, r *workloads.Result) {
	if workload.GetAnnotations()["bug"] != "" {
		stray := &corev1.Pod{Spec: workloads.Template(workload).Spec}
		stray.Namespace, stray.GenerateName = workload.GetNamespace(), "stray-"
		r.Actions = append(r.Actions, plan.Create{Object: stray})
	}
})
