package plantest

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/rollout"
)

// deploymentStep: no more than D + S pods may exist, and at least D - U available pods stay. With
// the strategy Recreate no new pod is asked for while an old one runs.
func deploymentStep(before, after Snapshot) error {
	d := before.Workload.(*appsv1.Deployment)
	policy, _ := before.Policy.(rollout.Policy)
	desired, most, least := deploymentLimits(d)
	if policy.MakeRoomAfter.Duration > 0 && findsNoNode(before, policy.MakeRoomAfter.Duration) {
		least = min(least, max(0, desired-1))
	}
	sizes, mayExist, running := map[types.UID]int{}, 0, 0
	for _, m := range deploymentMembers(after) {
		sizes[m.UID] = m.replicas
		mayExist += max(m.replicas, m.active)
		running += m.running
	}
	// Of the pods that the statuses tell of, those of a ReplicaSet that is being deleted, or has
	// not observed its size, are not sure.
	var had, stayed, staying, sure, stillSure int
	sizesBefore := map[types.UID]int{}
	for _, m := range deploymentMembers(before) {
		sizesBefore[m.UID] = m.replicas
		had += max(m.replicas, m.active)
		if m.isOrphan && wasRefused(before.Undone, m) {
			most += max(m.replicas, m.active) // others have taken their places
		}
		stayed += keptAvailable(m.Status, m.replicas, m.replicas)
		staying += keptAvailable(m.Status, m.replicas, sizes[m.UID])
		if m.DeletionTimestamp == nil && m.Status.ObservedGeneration == m.Generation {
			sure += keptAvailable(m.Status, m.replicas, m.replicas)
			stillSure += keptAvailable(m.Status, m.replicas, sizes[m.UID])
		}
	}
	switch {
	case mayExist > max(had, most):
		return fmt.Errorf("%d pods may exist, %d before, and D + S is %d", mayExist, had, most)
	case staying < min(stayed, least):
		return fmt.Errorf("%d available pods stay, %d before, and D - U is %d", staying, stayed, least)
	case stillSure < min(sure, least):
		return fmt.Errorf("%d available pods surely stay, %d before, and D - U is %d", stillSure, sure, least)
	}
	if err := cmp.Or(partitionStep(before, after), replacementStep(before, after)); err != nil || d.Spec.Strategy.Type != appsv1.RecreateDeploymentStrategyType {
		return err
	}
	for _, m := range deploymentMembers(after) {
		if sameImage(m, d) {
			if m.replicas > sizesBefore[m.UID] && running > m.running {
				return fmt.Errorf("%s gets pods while %d others run", m.Name, running-m.running)
			}
			break // only the oldest one is the new ReplicaSet
		}
	}
	return nil
}

// replacementStep: if terminating pods count, they and all others are no more than D + S. The pods
// that a ReplicaSet still has to delete will terminate.
func replacementStep(before, after Snapshot) error {
	if policy, _ := before.Policy.(rollout.Policy); policy.PodReplacementPolicy != rollout.TerminationComplete {
		return nil
	}
	_, most, _ := deploymentLimits(before.Workload.(*appsv1.Deployment))
	had, has, terminating := 0, 0, 0
	for _, m := range deploymentMembers(before) {
		had += m.replicas
		if m.isOrphan && wasRefused(before.Undone, m) {
			most += m.replicas + int(m.Status.Replicas)
			continue // its terminating pods do not count either
		}
		if m.Status.ObservedGeneration < m.Generation {
			most = 0 // it is unknown how many pods will terminate
		}
		terminating += max(0, int(m.Status.Replicas)-m.replicas)
		if m.Status.TerminatingReplicas != nil {
			terminating += int(*m.Status.TerminatingReplicas)
		}
	}
	for _, m := range deploymentMembers(after) {
		has += m.replicas
	}
	if has > max(had, most-terminating) {
		return fmt.Errorf("%d pods are desired, %d before, %d terminate, and D + S is %d", has, had, terminating, most)
	}
	return nil
}

// partitionStep: the stable ReplicaSet keeps the pods of the partition, and the new ReplicaSet
// grows only into what is left. A replacement for a drain comes on top.
func partitionStep(before, after Snapshot) error {
	stable, kept := countPartition(before)
	if kept == 0 {
		return nil
	}
	d := before.Workload.(*appsv1.Deployment)
	desired, _, _ := deploymentLimits(d)
	had := map[types.UID]int{}
	for _, m := range deploymentMembers(before) {
		had[m.UID] = m.replicas
	}
	for _, m := range deploymentMembers(after) {
		switch most := desired - kept + countReplacements(before); {
		case m.Name == stable && m.replicas < min(had[m.UID], kept):
			return fmt.Errorf("%s has %d pods, and the partition keeps %d", m.Name, m.replicas, kept)
		case m.Name != stable && m.replicas > had[m.UID] && (m.replicas > most || kept == desired):
			return fmt.Errorf("%s grows to %d pods, and the partition keeps %d of %d", m.Name, m.replicas, kept, desired)
		}
	}
	return nil
}

// deploymentFormulas: in one plan the ReplicaSets grow, or they shrink.
func deploymentFormulas(_ Snapshot, result workloads.Result) error {
	more, fewer := 0, 0
	for _, a := range result.Actions {
		change := scaledBy(a)
		more, fewer = more+max(0, change), fewer+max(0, -change)
	}
	if more > 0 && fewer > 0 {
		return fmt.Errorf("%d replicas more and %d fewer in one plan", more, fewer)
	}
	return nil
}

// deploymentGoal: D pods exist and are available, all but the partition are updated, and the status
// says so. While the Deployment is paused, the status is all.
func deploymentGoal(s Snapshot) error {
	d := s.Workload.(*appsv1.Deployment)
	desired, _, _ := deploymentLimits(d)
	status := d.Status
	_, kept := countPartition(s)
	replacements := countReplacements(s)
	desired += replacements
	updated := desired - kept
	switch {
	case hasDeploymentCondition(d, "RolloutAborted"):
		updated = 0
	case hasDeploymentCondition(d, "RolloutHeld") && replacements > 0: // a replacement may have the old revision
		updated = min(updated, int(status.UpdatedReplicas))
	}
	switch {
	case d.DeletionTimestamp != nil:
		return errors.New("the Deployment is being deleted")
	case slices.ContainsFunc(deploymentMembers(s), func(m member) bool { return m.isOrphan }):
		return errors.New("a ReplicaSet is to be adopted")
	case status.ObservedGeneration != d.Generation:
		return errors.New("the status is out of date")
	case d.Spec.Paused:
		return nil
	case int(status.Replicas) != desired || int(status.UpdatedReplicas) != updated || int(status.AvailableReplicas) != desired:
		return fmt.Errorf("%d pods exist, %d updated, %d available, %d desired", status.Replicas, status.UpdatedReplicas, status.AvailableReplicas, desired)
	}
	return nil
}
