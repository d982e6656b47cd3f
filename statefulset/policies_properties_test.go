package statefulset_test

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/plannertest/violation"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

// This file states what the comments of Policy and docs/policies.md promise, in terms of pods,
// claims and conditions. Package plantest has the rest: the burst, maxUnavailable, the descending
// order, and the order of a scale-down. All pods here belong to the StatefulSet web.

// keepsPromises checks one plan.
func keepsPromises(at plantest.Snapshot, result workloads.Result) error {
	p := planned{view: viewOf(at, result.Status.(appsv1.StatefulSetStatus)), Result: result.Result}
	if p.status.ObservedGeneration != p.sts.Generation || p.creates("ControllerRevision") {
		// No pod is outdated before the new revision is recorded.
		return violation.Of("HeldClaims", p.heldPodsKeepTheirClaims())
	}
	return errors.Join(
		violation.Of("Hold", p.heldPodsStay()),
		violation.Of("HeldClaims", p.heldPodsKeepTheirClaims()),
		violation.Of("UpdateLast", p.leadersGoLast()),
		violation.Of("Recreate", p.heldRecreateKeepsRunning()),
		violation.Of("OrderedReady", p.onlyBrokenPodsAreReplaced()),
		p.heldPodsAreNamedInTheirTurn(), p.onDeleteAsks(), p.oneAtATime(),
	)
}

// view is a cluster, counted in the plainest way.
type view struct {
	plantest.Snapshot
	sts      *appsv1.StatefulSet
	status   appsv1.StatefulSetStatus
	policy   statefulset.Policy
	replicas int
	pods     []*corev1.Pod // by ordinal, the lowest first
}

func viewOf(at plantest.Snapshot, status appsv1.StatefulSetStatus) view {
	v := view{Snapshot: at, sts: at.Workload.(*appsv1.StatefulSet), status: status, pods: plantest.All[*corev1.Pod](at)}
	v.policy, _ = at.Policy.(statefulset.Policy)
	v.replicas = int(*v.sts.Spec.Replicas)
	slices.SortFunc(v.pods, pods.ByName)
	return v
}

func ordinalOf(obj metav1.Object) int {
	ordinal, _ := strconv.Atoi(obj.GetName()[strings.LastIndex(obj.GetName(), "-")+1:])
	return ordinal
}

func matches(selector string, pod *corev1.Pod) bool {
	parsed, _ := labels.Parse(selector)
	return selector != "" && parsed.Matches(labels.Set(pod.Labels))
}

func revisionOf(pod *corev1.Pod) string { return pod.Labels[appsv1.StatefulSetRevisionLabel] }

func (v view) is(strategy appsv1.StatefulSetUpdateStrategyType) bool {
	return cmp.Or(v.sts.Spec.UpdateStrategy.Type, "RollingUpdate") == strategy
}

func (v view) rolling() appsv1.RollingUpdateStatefulSetStrategy {
	return generic.Deref(v.sts.Spec.UpdateStrategy.RollingUpdate, appsv1.RollingUpdateStatefulSetStrategy{})
}

func (v view) isOrdered() bool { return v.sts.Spec.PodManagementPolicy != appsv1.ParallelPodManagement }

func (v view) has(test func(*corev1.Pod) bool) bool { return slices.ContainsFunc(v.pods, test) }
func (v view) isSurplus(pod *corev1.Pod) bool       { return ordinalOf(pod) >= v.replicas }
func (v view) isOld(pod *corev1.Pod) bool           { return revisionOf(pod) != v.status.UpdateRevision }

func (v view) isAvailable(pod *corev1.Pod) bool {
	return pods.IsActive(pod) && pods.IsAvailable(pod, v.sts.Spec.MinReadySeconds, v.Now)
}

func (v view) isOutdated(pod *corev1.Pod) bool {
	isReached := ordinalOf(pod) >= int(generic.Deref(v.rolling().Partition, 0))
	return v.isOld(pod) && pods.IsActive(pod) && isReached && !v.isSurplus(pod)
}

func (v view) isLeader(pod *corev1.Pod) bool {
	return pods.IsReady(pod) && matches(v.policy.UpdateLast, pod)
}

func (v view) isHeld(pod *corev1.Pod) bool {
	return matches(v.policy.Hold, pod) && pod.DeletionTimestamp == nil && (!pods.IsFinished(pod) || v.isSurplus(pod))
}

func (v view) isOutdatedFollower(pod *corev1.Pod) bool { return v.isOutdated(pod) && !v.isLeader(pod) }
func (v view) isOldAndHeld(pod *corev1.Pod) bool       { return v.isOld(pod) && v.isHeld(pod) }

// down returns the ordinals in range without an available pod, and their pods if they exist.
func (v view) down() map[int]*corev1.Pod {
	down := map[int]*corev1.Pod{}
	for ordinal := range v.replicas {
		down[ordinal] = nil
	}
	for _, pod := range generic.Without(v.pods, v.isSurplus) {
		down[ordinalOf(pod)] = pod
		if v.isAvailable(pod) {
			delete(down, ordinalOf(pod))
		}
	}
	return down
}

// firstDown returns the lowest ordinal that is down, or -1. The pod is nil if it is missing.
func (v view) firstDown() (int, *corev1.Pod) {
	down := v.down()
	if len(down) == 0 {
		return -1, nil
	}
	first := slices.Min(slices.Collect(maps.Keys(down)))
	return first, down[first]
}

// next returns the outdated pods that need not wait for other pods to be updated.
func (v view) next() []*corev1.Pod {
	if v.has(v.isOutdatedFollower) || len(v.down()) > 0 {
		return generic.Filter(v.pods, v.isOutdatedFollower)
	}
	return generic.Filter(v.pods, v.isOutdated)
}

// planned is a cluster and its plan.
type planned struct {
	view
	plan.Result
}

func (p planned) creates(kind string) bool { return len(actionsOf[plan.Create](p.Result, kind)) > 0 }

// changesClaimOwners reports whether a deletion may have to wait for the owner of a claim.
func (p planned) changesClaimOwners() bool {
	return slices.ContainsFunc(actionsOf[plan.Update](p.Result, "PersistentVolumeClaim"), func(u plan.Update) bool {
		return ownerOf(u.Before) != ownerOf(u.After)
	})
}

func ownerOf(obj metav1.Object) string {
	return generic.Deref(metav1.GetControllerOf(obj), metav1.OwnerReference{}).Name
}

func (p planned) deletes(pod *corev1.Pod) bool {
	return slices.ContainsFunc(actionsOf[plan.Delete](p.Result, "Pod"), func(d plan.Delete) bool { return plan.Targets(pod, d) })
}

func (p planned) waitsFor(blocker plan.Blocker, pod *corev1.Pod) bool {
	return slices.ContainsFunc(actionsOf[plan.Wait](p.Result, "Pod"), func(w plan.Wait) bool {
		return w.For == blocker && plan.Targets(pod, w)
	})
}

func (p planned) names(pod *corev1.Pod) bool   { return p.waitsFor(plan.WaitPodHeld, pod) }
func (p planned) asksFor(pod *corev1.Pod) bool { return p.waitsFor(plan.WaitPerson, pod) }

// asksToDelete leaves out the Wait of ReplaceBrokenPods, which asks a person for a repair.
func (p planned) asksToDelete(pod *corev1.Pod) bool {
	return slices.ContainsFunc(actionsOf[plan.Wait](p.Result, "Pod"), func(w plan.Wait) bool {
		return w.For == plan.WaitPerson && plan.Targets(pod, w) && w.Delete.Kind != ""
	})
}

// heldPodsStay: neither the planner nor, at its request, a user deletes a held pod. That includes a
// pod that gets its label after the plan.
func (p planned) heldPodsStay() error {
	for _, deletion := range actionsOf[plan.Delete](p.Result, "Pod") {
		pod, err := p.Server.Get(deletion.Object)
		if err != nil {
			return err
		}
		want := ""
		if p.policy.Hold != "" {
			want = pod.GetResourceVersion()
		}
		if deletion.ResourceVersion != want {
			return fmt.Errorf("%s has the resourceVersion %q, not %q", deletion, deletion.ResourceVersion, want)
		}
	}
	for _, pod := range p.pods {
		if p.isHeld(pod) && (p.deletes(pod) || p.asksToDelete(pod)) {
			return fmt.Errorf("the held pod %s is to be deleted", pod.Name)
		}
	}
	return nil
}

// heldPodsSurvive judges the cluster, and not the plan. So it also applies after a refusal, and if
// the cache does not show the label yet.
func heldPodsSurvive(before, after plantest.Snapshot) error {
	v := viewOf(before, appsv1.StatefulSetStatus{})
	for _, pod := range generic.Filter(v.pods, v.isHeld) {
		later, err := after.Server.Get(plan.RefTo(pod))
		if isDeleted := err != nil || later.GetDeletionTimestamp() != nil; isDeleted && !pods.IsFinished(pod) {
			return fmt.Errorf("the held pod %s is deleted", pod.Name)
		}
	}
	return nil
}

// heldPodsKeepTheirClaims: a pod that matches the hold may be lost at any time, so it owns no claim.
// Neither does a pod that waits for its deletion, since it may get the label at any time. A
// terminating pod gets no claim, since it may have been held when it was evicted.
func (p planned) heldPodsKeepTheirClaims() error {
	owners := map[string]string{}
	for _, claim := range plantest.All[*corev1.PersistentVolumeClaim](p.Snapshot) {
		if claim.DeletionTimestamp == nil {
			owners[claim.Name] = ownerOf(claim)
		}
	}
	before := maps.Clone(owners)
	for _, update := range actionsOf[plan.Update](p.Result, "PersistentVolumeClaim") {
		owners[update.Target().Name] = ownerOf(update.After)
	}
	for _, pod := range p.pods {
		claim := "data-" + pod.Name
		if p.policy.Hold == "" || owners[claim] != pod.Name {
			continue
		}
		switch isTerminating := pod.DeletionTimestamp != nil; {
		case matches(p.policy.Hold, pod):
			return fmt.Errorf("the claim of the held pod %s would be deleted with the pod", pod.Name)
		case isTerminating && before[claim] != pod.Name:
			return fmt.Errorf("%s gets its claim after somebody else has deleted the pod", pod.Name)
		case !isTerminating && p.isWaiting(pod):
			return fmt.Errorf("%s owns its claim before its turn", pod.Name)
		}
	}
	return nil
}

// isWaiting reports whether a surplus pod has to wait for other pods before it is deleted.
func (v view) isWaiting(pod *corev1.Pod) bool {
	switch {
	case !v.isSurplus(pod):
		return false
	case v.is("Recreate") && v.has(v.isOld):
		return !v.isOld(pod) || v.has(v.isOldAndHeld)
	}
	return v.isOrdered() && (len(v.down()) > 0 || pod != v.pods[len(v.pods)-1])
}

// heldPodsAreNamedInTheirTurn: the Wait and the condition are the signal for a switchover.
func (p planned) heldPodsAreNamedInTheirTurn() error {
	hasCondition := slices.ContainsFunc(p.status.Conditions, func(c appsv1.StatefulSetCondition) bool {
		return c.Type == "RolloutHeld" && c.Status == corev1.ConditionTrue
	})
	if hasCondition != p.has(p.names) {
		return fmt.Errorf("the condition RolloutHeld is %t, and the Waits say otherwise", hasCondition)
	}
	for _, pod := range generic.Filter(p.pods, p.names) {
		isUpdate := !p.isSurplus(pod) && !p.is("Recreate")
		switch {
		case !p.isHeld(pod) || !p.isSurplus(pod) && !p.isOutdated(pod):
			return fmt.Errorf("%s is named, and nothing waits for it", pod.Name)
		case p.has(p.deletes) || p.has(p.asksFor):
			return fmt.Errorf("%s is named, and another pod can go", pod.Name)
		case isUpdate && p.isAvailable(pod) && len(p.down()) > 0:
			return fmt.Errorf("%s is named while another pod is down", pod.Name)
		}
	}
	next := p.next()
	isOnlyHeld := len(next) > 0 && len(generic.Without(next, p.isHeld)) == 0
	isCalm := len(p.down()) == 0 && !p.has(p.isSurplus) && !p.changesClaimOwners()
	if isOnlyHeld && isCalm && !p.has(p.names) {
		return errors.New("only held pods can go next, and none is named")
	}
	return nil
}

// leadersGoLast: no leader is deleted, asked for or named before the others are updated and
// available.
func (p planned) leadersGoLast() error {
	for _, pod := range p.pods {
		isUpdate := !p.isSurplus(pod) && !p.is("Recreate")
		goes := p.deletes(pod) || p.asksFor(pod) || p.names(pod)
		if isUpdate && goes && p.isLeader(pod) && !slices.Contains(p.next(), pod) {
			return fmt.Errorf("the leader %s is to go before the other pods are updated and available", pod.Name)
		}
	}
	return nil
}

// onDeleteAsks: with OnDelete, a Wait asks for a pod that can go.
func (p planned) onDeleteAsks() error {
	if next := generic.Without(p.next(), p.isHeld); p.is("OnDelete") && len(next) > 0 && !p.has(p.asksFor) {
		return fmt.Errorf("nobody is asked to delete %s", next[0].Name)
	}
	return nil
}

// oneAtATime: with IgnoreMaxUnavailable and Parallel, an update deletes one pod, and none below a
// pod that is down. The highest pod that is down is deleted, unless it has to wait for a creation.
func (p planned) oneAtATime() error {
	if !p.policy.IgnoreMaxUnavailable || !p.is("RollingUpdate") || p.isOrdered() {
		return nil
	}
	highestDown := slices.Max(append(slices.Collect(maps.Keys(p.down())), -1))
	outdated := generic.Filter(p.pods, p.isOutdated)
	deleted := generic.Filter(outdated, p.deletes)
	if len(deleted) > 1 || len(deleted) == 1 && ordinalOf(deleted[0]) < highestDown {
		return fmt.Errorf("%d pods are updated at once, the lowest is %s", len(deleted), deleted[0].Name)
	}
	pod := p.down()[highestDown]
	if pod == nil || !p.isOutdatedFollower(pod) {
		return nil
	}
	mayStay := p.isHeld(pod) || p.changesClaimOwners() || p.isNeededUntilCreation(pod)
	if !mayStay && !p.deletes(pod) {
		return fmt.Errorf("%s blocks the update, and is not replaced", pod.Name)
	}
	return nil
}

// isNeededUntilCreation: while a pod or a claim has yet to be created, an update of one pod at a
// time leaves replicas - 1 pods that may serve.
func (p planned) isNeededUntilCreation(pod *corev1.Pod) bool {
	// No pod crashes here, and withPromises hides that a pod has never been ready.
	mayServe := func(pod *corev1.Pod) bool { return pods.IsActive(pod) && !pods.CannotStart(pod) }
	inRange := generic.Without(p.pods, p.isSurplus)
	awaitsCreation := len(inRange) < p.replicas || p.creates("PersistentVolumeClaim")
	return awaitsCreation && mayServe(pod) && len(generic.Filter(inRange, mayServe)) <= p.replicas-1
}

// onlyBrokenPodsAreReplaced: while a pod is down, an OrderedReady update deletes only the pod that
// blocks it, and only if ReplaceBrokenPods says so. That pod goes at once if it alone is to blame
// or maxUnavailable allows it, unless it may lead. It also goes at once if it cannot start and an
// updated pod works. Otherwise it goes after ten minutes, if earlier replacements leave room.
func (p planned) onlyBrokenPodsAreReplaced() error {
	first, blocker := p.firstDown()
	if first < 0 || !p.isOrdered() || !p.is("RollingUpdate") {
		return nil
	}
	var want *corev1.Pod
	if blocker != nil && p.policy.ReplaceBrokenPods && p.isOutdated(blocker) && !pods.IsReady(blocker) && !p.isHeld(blocker) {
		down, allowed := p.down(), 1
		if limit := p.rolling().MaxUnavailable; limit != nil && !p.policy.IgnoreMaxUnavailable {
			allowed = limit.IntValue()
		}
		isPending := blocker.Status.Phase == corev1.PodPending
		if isPending { // the pods that are missing wait for it
			maps.DeleteFunc(down, func(_ int, pod *corev1.Pod) bool { return pod == nil })
		}
		mayLead := !isPending && matches(p.policy.UpdateLast, blocker)
		losesNothing := isPending && blocker.Spec.NodeName == "" && p.has(func(pod *corev1.Pod) bool {
			return !p.isSurplus(pod) && !p.isOld(pod) && p.isAvailable(pod)
		})
		unfinished := generic.Filter(generic.Without(p.pods, p.isSurplus), func(pod *corev1.Pod) bool {
			isNew := pods.IsActive(pod) && !p.isOld(pod) && !pod.CreationTimestamp.Before(&blocker.CreationTimestamp)
			return pods.IsTerminating(pod) || isNew && !p.isAvailable(pod)
		})
		since := cmp.Or(pods.Condition(blocker, corev1.PodReady).LastTransitionTime.Time, blocker.CreationTimestamp.Time)
		broken := since.Add(10 * time.Minute)
		hasRoom := len(unfinished) < allowed
		if len(down) <= allowed && !mayLead || losesNothing || !p.Now.Before(broken) && hasRoom {
			want = blocker
		} else if hasRoom && (p.Wake.IsZero() || p.Wake.After(broken)) {
			return fmt.Errorf("%s is broken at %v, and the plan wakes at %v", blocker.Name, broken, p.Wake)
		}
	}
	for _, pod := range generic.Filter(p.pods, pods.IsActive) {
		if p.deletes(pod) && pod != want {
			return fmt.Errorf("%s is deleted, and %d pods are down", pod.Name, len(p.down()))
		}
	}
	if want != nil && !p.deletes(want) && !p.changesClaimOwners() {
		return fmt.Errorf("%s blocks the update, and is not replaced", want.Name)
	}
	return nil
}

// heldRecreateKeepsRunning: while an old pod is held, Recreate deletes only finished pods, and
// replaces lost pods with the revision of a held pod.
func (p planned) heldRecreateKeepsRunning() error {
	if !p.is("Recreate") || !p.has(p.isOldAndHeld) {
		return nil
	}
	for _, pod := range generic.Filter(p.pods, p.deletes) {
		if !pods.IsFinished(pod) || p.isSurplus(pod) {
			return fmt.Errorf("%s is deleted, and an old pod is held", pod.Name)
		}
	}
	for _, create := range actionsOf[plan.Create](p.Result, "Pod") {
		created := create.Object.(*corev1.Pod)
		isAlike := func(pod *corev1.Pod) bool {
			return p.isOldAndHeld(pod) && revisionOf(pod) == revisionOf(created) && imageOf(pod) == imageOf(created)
		}
		if !p.has(isAlike) {
			return fmt.Errorf("%s is created with %s beside a held pod of another revision", created.Name, imageOf(created))
		}
	}
	first, pod := p.firstDown()
	isWaitingForClaim := len(actionsOf[plan.Wait](p.Result, "PersistentVolumeClaim")) > 0 || p.changesClaimOwners()
	switch {
	case first < 0 || isWaitingForClaim:
	case pod == nil && !p.creates("Pod") && !p.creates("PersistentVolumeClaim"):
		return fmt.Errorf("web-%d is missing, and is not created", first)
	case pod != nil && pods.IsFinished(pod) && pod.DeletionTimestamp == nil && !p.deletes(pod):
		return fmt.Errorf("%s has finished, and is not replaced", pod.Name)
	}
	return nil
}

// restsForAReason is the goal of the policies. Only a pod that cannot become ready, a hold, the
// partition or OnDelete may keep the StatefulSet from its spec.
func restsForAReason(at plantest.Snapshot) error {
	v := viewOf(at, at.Workload.(*appsv1.StatefulSet).Status)
	if first, pod := v.firstDown(); first >= 0 {
		switch {
		case pod == nil || !pods.IsActive(pod):
			return fmt.Errorf("web-%d is not replaced", first)
		case v.policy.ReplaceBrokenPods && v.is("RollingUpdate") && v.isOutdated(pod) && !v.isHeld(pod):
			return fmt.Errorf("the broken pod %s blocks its own fix", pod.Name)
		}
		return nil
	}
	isSurplusAndHeld := func(pod *corev1.Pod) bool { return v.isSurplus(pod) && v.isHeld(pod) }
	isRecreateHeld := v.is("Recreate") && v.has(v.isOldAndHeld)
	if isRecreateHeld || v.isOrdered() && v.has(isSurplusAndHeld) {
		return nil
	}
	if surplus := generic.Without(generic.Filter(v.pods, v.isSurplus), v.isHeld); len(surplus) > 0 {
		return fmt.Errorf("the surplus pod %s stays", surplus[0].Name)
	}
	if next := generic.Without(v.next(), v.isHeld); len(next) > 0 && !v.is("OnDelete") {
		return fmt.Errorf("%s is not updated", next[0].Name)
	}
	return nil
}
