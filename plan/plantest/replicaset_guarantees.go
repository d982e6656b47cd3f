package plantest

import (
	"cmp"
	"errors"
	"fmt"
	"math/bits"
	"regexp"
	"slices"
	"strconv"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
)

func replicaSetStep(before, after Snapshot) error {
	had, has := countReplicaSetPods(before), countReplicaSetPods(after)
	return errors.Join(
		guarantee("MaxPods", replicaSetMaxPods(had, has)),
		guarantee("MinPods", replicaSetMinPods(had, has)),
		replicaSetStaleStep(before, after),
	)
}

func replicaSetStaleStep(before, after Snapshot) error {
	return guarantee("Keep", keptPodsStay(before, after))
}

func replicaSetFormulas(s Snapshot, result workloads.Result) error {
	count := countReplicaSetPods(s)
	return errors.Join(
		guarantee("Pace", replicaSetPace(s, count, result)),
		guarantee("Status", ofResult(compareReplicaSetStatus(count, result.Status.(appsv1.ReplicaSetStatus)))),
		guarantee("Keep", checkKeep(s, count, result)),
		guarantee("ScaleDownOrder", checkVictims(s, count, replicaSetVictims(result))),
	)
}

// replicaSetMaxPods counts an orphan as a pod, since it is about to be adopted.
func replicaSetMaxPods(had, has replicaSetPods) error {
	if most := max(had.active+had.orphans, had.desired+had.replaced); has.active+has.orphans > most {
		return fmt.Errorf("the number of pods grows from %d to %d, and spec.replicas is %d",
			had.active+had.orphans, has.active+has.orphans, had.desired)
	}
	return nil
}

// replicaSetMinPods does not count an orphan, since its adoption may fail.
func replicaSetMinPods(had, has replicaSetPods) error {
	if least := min(had.active, had.desired); has.active < least {
		return fmt.Errorf("the number of pods falls from %d to %d, and spec.replicas is %d", had.active, has.active, had.desired)
	}
	return nil
}

// replicaSetPace: a plan creates all missing pods and deletes all surplus pods, up to the burst.
func replicaSetPace(s Snapshot, count replicaSetPods, result workloads.Result) error {
	policy, _ := s.Policy.(replicaset.Policy)
	burst := cmp.Or(policy.Burst, 500)
	missing := min(burst, max(0, count.desired-count.active-count.orphans))
	surplus := min(burst, max(0, count.active-max(count.desired, count.kept)))
	if count.rs.DeletionTimestamp != nil {
		missing, surplus = 0, 0
	}
	created, deleted := len(createdBy[plan.Object](result)), len(replicaSetVictims(result))
	if created != missing || deleted != surplus {
		return fmt.Errorf("of the pods, the plan creates %d and deletes %d, but spec.replicas %d calls for %d and %d",
			created, deleted, count.desired, missing, surplus)
	}
	return nil
}

// checkVictims: the victims follow the policy ScaleDown, and are a prefix of one order.
func checkVictims(s Snapshot, count replicaSetPods, victims []types.UID) error {
	if len(victims) == 0 {
		return nil
	}
	policy, _ := s.Policy.(replicaset.Policy)
	if err := checkScaleDown(s, victims, policy.ScaleDown); err != nil {
		return err
	}
	larger := count.rs.DeepCopy()
	larger.Spec.Replicas = new(int32(count.desired + 1))
	s.Workload = larger
	again, err := ReplicaSets().Plan(s)
	first := replicaSetVictims(again)
	if n := min(len(first), len(victims)); err != nil || !slices.Equal(first[:n], victims[:n]) {
		return fmt.Errorf("with one more replica the victims are %v, which do not come first among %v", first, victims)
	}
	return nil
}

// checkScaleDown looks at the ready pods without a deletion cost. With Spread no zone loses one
// while another zone keeps more than one pod more. With EmptyNodes at most one node loses only a
// part.
func checkScaleDown(s Snapshot, victims []types.UID, policy replicaset.ScaleDown) error {
	kept, left := map[string]int{}, map[string]int{} // by zone or node: all pods, and those that are compared
	hurt := map[string]bool{}
	for _, pod := range All[*corev1.Pod](s) {
		rs := s.Workload.(*appsv1.ReplicaSet)
		place := pod.Spec.NodeName
		if policy == replicaset.Spread {
			place = pod.Labels[corev1.LabelTopologyZone]
		}
		hasCost := pod.Annotations[corev1.PodDeletionCost] != ""
		isCompared := pod.Spec.NodeName != "" && isReady(pod) && !hasCost && !isKept(s, pod)
		switch {
		case !isControlledBy(pod, rs) || !selects(rs.Spec.Selector, pod) || !isActive(pod):
		case !slices.Contains(victims, pod.UID):
			kept[place]++
			if isCompared {
				left[place]++
			}
		case isCompared:
			hurt[place] = true
		}
	}
	parts := 0
	for place := range hurt {
		if left[place] > 0 {
			parts++
		}
		for other := range left {
			if policy == replicaset.Spread && kept[other] > kept[place]+1 {
				return fmt.Errorf("%q loses a pod and keeps %d, and %q keeps %d", place, kept[place], other, kept[other])
			}
		}
	}
	if policy == replicaset.EmptyNodes && parts > 1 {
		return fmt.Errorf("%d nodes lose a part of their pods", parts)
	}
	return nil
}

func replicaSetVictims(result workloads.Result) (victims []types.UID) {
	for _, a := range result.Actions {
		if d, deletes := a.(plan.Delete); deletes {
			victims = append(victims, d.Object.UID)
		}
	}
	return victims
}

func compareReplicaSetStatus(count replicaSetPods, status appsv1.ReplicaSetStatus) error {
	status.Conditions = nil
	return checkStatus(status, count.status)
}

// replicaSetGoal: all pods exist and are available, none is to be adopted or released, and the
// status says so. If more pods are kept than desired, only the kept pods exist.
func replicaSetGoal(s Snapshot) error {
	count := countReplicaSetPods(s)
	count.desired = max(count.desired, count.kept)
	switch {
	case count.rs.DeletionTimestamp != nil:
		return errors.New("the ReplicaSet is being deleted")
	case count.active != count.desired:
		return fmt.Errorf("the number of pods is %d, and spec.replicas is %d", count.active, count.desired)
	case count.orphans+count.toRelease > 0:
		return fmt.Errorf("%d pods are to be adopted, %d to be released", count.orphans, count.toRelease)
	case int(count.status.AvailableReplicas) != count.desired:
		return fmt.Errorf("%d of %d pods are available", count.status.AvailableReplicas, count.desired)
	}
	status := count.rs.Status
	if status.TerminatingReplicas == nil && status.ObservedGeneration == count.rs.Generation {
		status.TerminatingReplicas = count.status.TerminatingReplicas // an older API server does not store it
	}
	return compareReplicaSetStatus(count, status)
}

// isKept reports whether the policy Keep selects a pod.
func isKept(s Snapshot, pod *corev1.Pod) bool {
	policy, _ := s.Policy.(replicaset.Policy)
	if policy.Keep == "" {
		return false
	}
	selector, err := labels.Parse(policy.Keep)
	return err == nil && selector.Matches(labels.Set(pod.Labels))
}

// keptPodsStay: no host deletes a pod that is kept, even if its cache does not show the label yet.
func keptPodsStay(before, after Snapshot) error {
	for _, pod := range All[*corev1.Pod](before) {
		if !isKept(before, pod) || !isActive(pod) {
			continue
		}
		if later, err := after.Server.Get(plan.RefTo(pod)); err != nil || later.GetDeletionTimestamp() != nil {
			return fmt.Errorf("pod %s is kept, and was deleted", pod.Name)
		}
	}
	return nil
}

// checkKeep checks a plan with the policy Keep. Each deletion has a resourceVersion. Waits and a
// condition say that the scale-down is held if, and only if, all pods are kept and too many exist.
func checkKeep(s Snapshot, count replicaSetPods, result workloads.Result) error {
	if policy, _ := s.Policy.(replicaset.Policy); policy.Keep == "" {
		return nil
	}
	waits := false
	for _, a := range result.Actions {
		switch a := a.(type) {
		case plan.Delete:
			if a.ResourceVersion == "" {
				return fmt.Errorf("%q has no resourceVersion, so it can delete a pod that has just got the label", a)
			}
		case plan.Wait:
			if a.For != plan.WaitPodHeld {
				continue
			}
			waits = true
			isNamed := func(pod *corev1.Pod) bool { return plan.Targets(pod, a) && isKept(s, pod) }
			if !slices.ContainsFunc(All[*corev1.Pod](s), isNamed) {
				return errors.New("a Wait for a held pod names no kept pod")
			}
		}
	}
	isHeld := count.active > count.desired && count.kept == count.active && count.rs.DeletionTimestamp == nil
	conditions := result.Status.(appsv1.ReplicaSetStatus).Conditions
	reports := slices.ContainsFunc(conditions, func(c appsv1.ReplicaSetCondition) bool { return c.Type == "RolloutHeld" })
	if waits != isHeld || reports != isHeld {
		return fmt.Errorf("the scale-down is held: %t, a Wait says so: %t, the status says so: %t", isHeld, waits, reports)
	}
	return nil
}

// replicaSetOrder: by the list of replicaset.Plan, no pod that stays comes before a deleted pod.
func replicaSetOrder(s Snapshot, result workloads.Result) error {
	rs, deleted := s.Workload.(*appsv1.ReplicaSet), deletedBy(result, "Pod")
	active := slices.DeleteFunc(All[*corev1.Pod](s), func(pod *corev1.Pod) bool {
		return !isControlledBy(pod, rs) || !selects(rs.Spec.Selector, pod) || !isActive(pod)
	})
	for _, victim := range active {
		for _, survivor := range active {
			if !deleted[victim.UID] || deleted[survivor.UID] || isKept(s, survivor) {
				continue
			}
			order := scaleDownOrder(s, readySince(victim).Equal(readySince(survivor)))
			if err := checkVictim(victim, survivor, order); err != nil {
				return guarantee("ScaleDownOrder", err)
			}
		}
	}
	return nil
}

// scaleDownOrder is the order of two pods. Kubernetes compares restarts and ages only if the pods
// became ready at the same instant.
func scaleDownOrder(s Snapshot, isSameInstant bool) []criterion {
	order := append(healthOrder(), criterion{"has a lower deletion cost", deletionCostOf})
	if policy, _ := s.Policy.(replicaset.Policy); policy.ScaleDown != "" {
		return order // checkScaleDown has the rest
	}
	roughAge := func(since time.Time) int64 { // by powers of two
		if since.IsZero() {
			return -1
		}
		return int64(bits.Len64(uint64(max(0, s.Now.Sub(since)))))
	}
	order = append(order,
		criterion{"shares its node with more pods", func(pod *corev1.Pod) int64 {
			return -relatedPodsOn(s, pod.Spec.NodeName)
		}},
		criterion{"became ready later", func(pod *corev1.Pod) int64 { return roughAge(readySince(pod)) }},
	)
	if !isSameInstant {
		return order
	}
	return append(order,
		byRestarts(),
		bySidecarRestarts(),
		criterion{"is younger", func(pod *corev1.Pod) int64 { return roughAge(pod.CreationTimestamp.Time) }},
	)
}

var validCost = regexp.MustCompile(`^(-|[1-9])[0-9]*$`)

func deletionCostOf(pod *corev1.Pod) int64 {
	cost, _ := strconv.Atoi(validCost.FindString(pod.Annotations[corev1.PodDeletionCost]))
	return int64(cost)
}

// relatedPodsOn counts the active pods on a node that the ReplicaSets of the same Deployment
// select.
func relatedPodsOn(s Snapshot, node string) (count int64) {
	deployment := metav1.GetControllerOf(s.Workload)
	sets := append(All[*appsv1.ReplicaSet](s), s.Workload.(*appsv1.ReplicaSet)) // it may be a custom resource
	for _, pod := range All[*corev1.Pod](s) {
		isRelated := slices.ContainsFunc(sets, func(rs *appsv1.ReplicaSet) bool {
			owner := metav1.GetControllerOf(rs)
			return deployment != nil && owner != nil && owner.UID == deployment.UID && selects(rs.Spec.Selector, pod)
		})
		count += oneIf(isRelated && isActive(pod) && pod.Spec.NodeName == node)
	}
	return count
}
