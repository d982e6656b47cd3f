package plantest_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

const (
	inOrder        = "spec: {podManagementPolicy: OrderedReady}"
	inParallel     = "spec: {podManagementPolicy: Parallel}"
	replacesBroken = "metadata: {annotations: {kubeplan.io/policy: 'replaceBrokenPods: true'}}"
	keepsBroken    = "metadata: {annotations: {kubeplan.io/policy: 'replaceBrokenPods: false'}}"
)

// scaleDownScope has three pods. Two of them can fail, and a user can scale down to one.
func scaleDownScope(stored string, wrapper func(workloads.Kind) workloads.Kind) plantest.Scope {
	subject := plantest.StatefulSets(appsv1.OrderedReadyPodManagement)
	merging("spec: {replicas: 3, volumeClaimTemplates: null}")(subject.Start[0])
	merging(stored)(subject.Start[0])
	subject.Edits = []plantest.Edit{plantest.EditOf("scale to 1", "web", func(sts *appsv1.StatefulSet) {
		if sts.Status.AvailableReplicas == 3 { // this keeps the search small
			sts.Spec.Replicas = new(int32(1))
		}
	})}
	scope := plantest.WrapperScope(subject, wrapper)
	scope.Faults, scope.Budget = []plantest.Fault{plantest.PodFails}, plantest.Budget{Faults: 2, Edits: 1}
	return scope
}

func hasTwoFailedSurplusPods(at plantest.Snapshot) bool {
	failed := 0
	for _, pod := range plantest.All[*corev1.Pod](at) {
		if pod.Name != "web-0" && pod.Status.Phase == corev1.PodFailed && pod.DeletionTimestamp == nil {
			failed++
		}
	}
	return failed == 2 && *at.Workload.(*appsv1.StatefulSet).Spec.Replicas == 1
}

func TestStatesAcceptABlockedScaleDown(t *testing.T) {
	scope := scaleDownScope(inOrder, showing(changeTemplate))
	scope.Sometimes = map[string]func(plantest.Snapshot) bool{"the scale-down is blocked": hasTwoFailedSurplusPods}
	if report := plantest.CheckStates(t, scope, 10_000); !report.Complete {
		t.Error(report)
	}
}

// The stored StatefulSet would replace its failed pods. The wrapper makes them surplus.
func TestScaleDownOfAWrapperNeedsThePolicy(t *testing.T) {
	hibernates := func(workload plan.Object) {
		if workload.GetLabels()["hibernate"] != "" {
			merging("spec: {replicas: 0}")(workload)
		}
	}
	for policy, stalls := range map[string]bool{keepsBroken: true, replacesBroken: false} {
		scope := scaleDownScope("spec: {replicas: 2}", showing(hibernates, merging(policy)))
		scope.Edits[0].Change = merging("metadata: {labels: {hibernate: now}}")
		report, found := plantest.Explore(scope, 10_000)
		switch {
		case stalls && !strings.Contains(fmt.Sprint(found), "blocked: delete pod web-1"):
			t.Errorf("got %v, want a stall", found)
		case !stalls && (found != nil || !report.Complete):
			t.Errorf("with the policy: %v: %v", report, found)
		}
	}
}

func TestOwnGoalSeesABlockedScaleDown(t *testing.T) {
	scope, blocked := scaleDownScope(inOrder, showing()), errors.New("the scale-down is blocked")
	scope.Goal = func(at plantest.Snapshot) error {
		if hasTwoFailedSurplusPods(at) {
			return blocked
		}
		return nil
	}
	if _, found := plantest.Explore(scope, 10_000); found == nil || !errors.Is(found.Problem, blocked) {
		t.Errorf("got %v, want %v", found, blocked)
	}
}

// keepingSurplus is a wrapper that never deletes a surplus pod with this phase.
func keepingSurplus(phase corev1.PodPhase) func(workloads.Kind) workloads.Kind {
	return asWrapper(plannertest.Spoil(func(workload plan.Object, observed workloads.Observed, result *workloads.Result) {
		for _, pod := range observed.List("Pod") {
			isSurplus := pod.GetName() != "web-0" && *workload.(*appsv1.StatefulSet).Spec.Replicas == 1
			if !isSurplus || pod.(*corev1.Pod).Status.Phase != phase {
				continue
			}
			result.Actions = slices.DeleteFunc(result.Actions, func(a plan.Action) bool {
				deletion, deletes := a.(plan.Delete)
				return deletes && deletion.Object.UID == pod.GetUID()
			})
		}
	}))
}

func TestStatesFindAStalledScaleDown(t *testing.T) {
	oneFailure := scaleDownScope(inOrder, keepingSurplus(corev1.PodFailed))
	oneFailure.Budget.Faults = 1
	withPolicy := scaleDownScope(inOrder, showing(merging(keepsBroken)))
	withPolicy.Policy = statefulset.Policy{ReplaceBrokenPods: true}
	twoWrappers := scaleDownScope(inParallel, showing())
	twoWrappers.Subject = plantest.Wrap(twoWrappers.Subject, showing(merging(inOrder)))

	for name, scope := range map[string]plantest.Scope{
		"keeps a healthy pod":        scaleDownScope(inOrder, keepingSurplus(corev1.PodRunning)),
		"keeps a single failed pod":  oneFailure,
		"hides Parallel":             scaleDownScope(inParallel, showing(merging(inOrder))),
		"hides it from a wrapper":    twoWrappers,
		"hides the annotated policy": scaleDownScope(replacesBroken, showing(merging(keepsBroken))),
		"overrides the policy":       withPolicy,
	} {
		t.Run(name, func(t *testing.T) {
			scope.Order = nil // it would find a dropped deletion before the Goal does
			_, found := plantest.Explore(scope, 10_000)
			if found == nil || !strings.Contains(found.Problem.Error(), "the goal is not reached: the number of pods is") {
				t.Errorf("got %v, want a missed goal", found)
			}
		})
	}
}

// withPods returns a StatefulSet of one replica, with a correct status. Its pods have these states,
// by ordinal: Ready, a phase, or Terminating for a failed pod that is being deleted.
func withPods(t *testing.T, states ...string) (sts *appsv1.StatefulSet, others []plan.Object) {
	sts = plantest.StatefulSets(appsv1.ParallelPodManagement).Start[0].(*appsv1.StatefulSet)
	sts.Spec.Replicas = new(int32(len(states)))
	h := local.New(workloads.All()...)
	if err := h.Apply(plantest.Epoch, sts); err != nil {
		t.Fatal(err)
	}
	h.Settle(plantest.Epoch)
	sts = h.Store.List("StatefulSet", "")[0].(*appsv1.StatefulSet).DeepCopy()
	sts.Spec.Replicas, sts.Spec.PodManagementPolicy = new(int32(1)), appsv1.OrderedReadyPodManagement
	for ordinal, state := range states {
		pod := must(h.Store.Get(plan.Ref{Kind: "Pod", Name: fmt.Sprint("web-", ordinal)})).(*corev1.Pod).DeepCopy()
		pod.Spec.NodeName = "node-1"
		switch state {
		case "Ready":
			pod.Status.Phase = corev1.PodRunning
			pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
			sts.Status.ReadyReplicas++
			sts.Status.AvailableReplicas++
		case "Terminating":
			pod.Status.Phase, pod.DeletionTimestamp = corev1.PodFailed, new(metav1.NewTime(plantest.Epoch))
		default:
			pod.Status.Phase = corev1.PodPhase(state)
		}
		others = append(others, pod)
	}
	return sts, append(others, h.Store.List("ControllerRevision", "")...)
}

func TestGoalAcceptsOnlyABlockedScaleDown(t *testing.T) {
	const (
		blocked   = "Ready Failed Failed"
		newImage  = "template: {spec: {containers: [{name: main, image: 'web:2'}]}}"
		recreates = "spec: {updateStrategy: {type: Recreate, rollingUpdate: null}, " + newImage + "}"
		tooMany   = "the number of pods is"
	)
	for name, test := range map[string]struct {
		pods, stored, shown string
		want                string // empty if the goal is reached
	}{
		"two failed pods":           {pods: blocked},
		"a ready pod between them":  {pods: "Ready Succeeded Ready Failed"},
		"an update that waits":      {pods: blocked, stored: "spec: {" + newImage + "}"},
		"the wrapper scales down":   {pods: blocked, stored: "spec: {replicas: 3}", shown: "spec: {replicas: 1}", want: tooMany},
		"the wrapper adds a pod":    {pods: blocked, stored: "spec: {replicas: 0}", shown: "spec: {replicas: 1}"},
		"Recreate, with no old pod": {pods: blocked, stored: recreates, shown: inPod("containers: [{name: main, image: 'web:1'}]")},
		"one failed pod":            {pods: "Ready Ready Failed", want: tooMany},
		"the highest pod is ready":  {pods: "Ready Failed Failed Ready", want: tooMany},
		"an unready pod":            {pods: "Ready Running Failed", want: tooMany},
		"a terminating pod":         {pods: "Ready Terminating Failed", want: tooMany},
		"a failed pod in range":     {pods: "Failed Failed Failed", want: "0 of 1 pods are available"},
		"the wrapper sets Parallel": {pods: blocked, shown: inParallel, want: tooMany},
		"the wrapper sets a policy": {pods: blocked, shown: replacesBroken, want: tooMany},
		"Recreate":                  {pods: blocked, stored: recreates, want: tooMany},
		"a hidden Recreate":         {pods: blocked, stored: recreates, shown: "spec: {updateStrategy: null}", want: tooMany},
		"an old status":             {pods: blocked, stored: "metadata: {generation: 9}", want: "earlier generation"},
		"a wrong status":            {pods: blocked, stored: "status: {replicas: 1}", want: "status.replicas"},
	} {
		sts, others := withPods(t, strings.Fields(test.pods)...)
		merging(test.stored)(sts)
		subject := plantest.Wrap(ordered, showing(merging(test.shown)))
		err := subject.Goal(plantest.NewSnapshot(nil, sts, others...))
		if (err == nil) != (test.want == "") || !strings.Contains(fmt.Sprint(err), test.want) {
			t.Errorf("%s: got %v, want %q", name, err, test.want)
		}
	}
}

func TestBlockedScaleDownExcusesNoLostClaim(t *testing.T) {
	sts, others := withPods(t, "Ready", "Failed", "Failed")
	claim := sts.Spec.VolumeClaimTemplates[0].DeepCopy()
	claim.Name, claim.OwnerReferences = "data-web-0", others[0].GetOwnerReferences()
	at := plantest.NewSnapshot(nil, sts, append(others, claim)...)
	err := ordered.Goal(at)
	if !strings.Contains(fmt.Sprint(err), "whenDeleted is Retain") {
		t.Errorf("got %v, want a lost claim", err)
	}
}

func TestPodsThatOnlySeemFinishedBlockNothing(t *testing.T) {
	showsFailedPod := plannertest.Seeing(func(pod *corev1.Pod, _ plan.Object) {
		if pod.Name == "web-1" {
			pod.Status.Phase = corev1.PodFailed
		}
	})
	subject := wrap(ordered, showsFailedPod)
	sts, others := withPods(t, "Ready", "Running", "Failed")
	err := subject.Goal(plantest.NewSnapshot(nil, sts, others...))
	if !strings.Contains(fmt.Sprint(err), "the number of pods is") {
		t.Errorf("got %v, want too many pods", err)
	}
}
