package controllers

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/internal/kube/events"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
)

const (
	// manyTurns is how often a change must repeat.
	manyTurns = 3
	// slowestTurn is the longest average time between two turns. An event counts on for days, so
	// even a daily schedule reaches manyTurns.
	slowestTurn = 2 * time.Hour
	// A busy event recorder keeps one event in throttledInterval, and drops the others. So it still
	// keeps throttledEvents in the hour for which an event is stored.
	throttledInterval = 5 * time.Minute
	throttledEvents   = int32(time.Hour / throttledInterval)
)

// scaling is an event of a Deployment that has scaled a ReplicaSet.
type scaling struct {
	*corev1.Event
	direction  string // "up" or "down"
	replicaSet string
	from, to   int64
}

// scaled reads an event of a Deployment. Before 1.32, Kubernetes wrote "to 5 from 2".
var scaled = regexp.MustCompile(`^Scaled (up|down) replica set (\S+) (?:from (\d+) to (\d+)|to (\d+) from (\d+))`)

// repeatedScalings returns the changes of spec.replicas that still repeat.
func repeatedScalings(cluster *subject.Cluster, d *appsv1.Deployment) (found []scaling) {
	for _, event := range cluster.Events(d) {
		match := scaled.FindStringSubmatch(event.Message)
		if match == nil || !keepsRepeating(cluster, event) || mayBeRollout(d, event) {
			continue
		}
		s := scaling{Event: event, direction: match[1], replicaSet: match[2]}
		s.from, _ = strconv.ParseInt(match[3]+match[6], 10, 64)
		s.to, _ = strconv.ParseInt(match[4]+match[5], 10, 64)
		found = append(found, s)
	}
	return found
}

func keepsRepeating(cluster *subject.Cluster, event *corev1.Event) bool {
	last, times := events.Time(event), subject.TimesSeen(event)
	if times < manyTurns || cluster.Since(last) >= events.Recently {
		return false
	}
	interval := last.Sub(events.FirstTime(event)) / time.Duration(times-1)
	return interval < slowestTurn
}

// mayBeRollout reports whether no rollout has ended before an event. Rollouts and rollbacks also
// scale ReplicaSets.
func mayBeRollout(d *appsv1.Deployment, event *corev1.Event) bool {
	return slices.ContainsFunc(d.Status.Conditions, func(c appsv1.DeploymentCondition) bool {
		hasEndedBefore := c.Reason == "NewReplicaSetAvailable" && events.Time(event).After(c.LastUpdateTime.Time)
		return c.Type == appsv1.DeploymentProgressing && !hasEndedBefore
	})
}

// WhyReplicasFlap says that a client, such as a Git sync, keeps undoing what an autoscaler sets.
// The Deployment then alternates between a size that the autoscaler reports, and another size.
func WhyReplicasFlap(cluster *subject.Cluster, d *appsv1.Deployment) *finding.Finding {
	hpa := cluster.Autoscaler(d)
	if hpa == nil {
		return nil
	}
	reported, total := reportedSizes(cluster, hpa)
	reportsEachScaleDown := scalesDownSlowly(hpa) && !scalesDownOften(cluster, hpa)
	for _, s := range repeatedScalings(cluster, d) {
		ofAutoscaler, ofClient := s.from, s.to
		// The autoscaler may have made this change itself, if its event can have been dropped.
		isProof := total < throttledEvents || s.direction == "down" && reportsEachScaleDown
		if isAutoscalersTurn := reported[s.to] > 0; isAutoscalersTurn {
			ofAutoscaler, ofClient = s.to, s.from
			isProof = isUndone(s, d, hpa)
		}
		hasTwoWriters := isProof && reported[ofAutoscaler] >= manyTurns && reported[ofClient] == 0
		// An autoscaler leaves 0 replicas alone, and KEDA relies on that.
		if !hasTwoWriters || ofClient == 0 {
			continue
		}
		return &finding.Finding{
			Reason: reasons.ReplicasFlapping,
			Cause: fmt.Sprintf("spec.replicas flaps between %d and %d. Autoscaler %s sets %[1]d, and another client sets %[2]d",
				ofAutoscaler, ofClient, hpa.GetName()),
			Detail: fmt.Sprintf("the workload was scaled %s %d times, last %s",
				s.direction, subject.TimesSeen(s.Event), cluster.Ago(events.Time(s.Event))),
			Fixes: showWriter(d),
		}
	}
	return nil
}

// ReplicasAlternate is the sign of a Deployment that keeps going up and down between two sizes. One
// client can do that on purpose, so the sign says only what the events show.
func ReplicasAlternate(cluster *subject.Cluster, d *appsv1.Deployment) *finding.Finding {
	all := repeatedScalings(cluster, d)
	for _, up := range all {
		at := slices.IndexFunc(all, func(s scaling) bool { return s.replicaSet == up.replicaSet && s.from == up.to && s.to == up.from })
		wakesUp := up.from == 0
		if up.direction != "up" || at < 0 || wakesUp {
			continue
		}
		down := all[at]
		mayCountRollbacks := overlapsRollout(cluster, d, up) && overlapsRollout(cluster, d, down)
		if mayCountRollbacks || mayFollowLoad(cluster, d, up) {
			continue
		}
		return &finding.Finding{
			Reason: reasons.ReplicasFlapping,
			Cause:  fmt.Sprintf("spec.replicas has gone up and down between %d and %d", up.from, up.to),
			Detail: fmt.Sprintf("the workload was scaled up %d times and down %d times. The events do not show who has scaled it",
				subject.TimesSeen(up.Event), subject.TimesSeen(down.Event)),
			Fixes: showWriter(d),
		}
	}
	return nil
}

// overlapsRollout reports whether another ReplicaSet was scaled since an event first occurred. The
// count of the event may then include the steps of rollbacks.
func overlapsRollout(cluster *subject.Cluster, d *appsv1.Deployment, s scaling) bool {
	return slices.ContainsFunc(cluster.Events(d), func(other *corev1.Event) bool {
		isOfOtherSet := other.Reason == s.Reason && !strings.Contains(other.Message, " "+s.replicaSet+" ")
		return isOfOtherSet && !events.Time(other).Before(events.FirstTime(s.Event))
	})
}

// mayFollowLoad reports whether an autoscaler alone may have set both sizes of a scale-up.
func mayFollowLoad(cluster *subject.Cluster, d *appsv1.Deployment, up scaling) bool {
	if hpa := cluster.Autoscaler(d); hpa != nil {
		least, _, _ := unstructured.NestedInt64(objects.Fields(hpa), "spec", "minReplicas")
		most, _, _ := unstructured.NestedInt64(objects.Fields(hpa), "spec", "maxReplicas")
		return least <= up.from && up.to <= most
	}
	isKnative := func(owner metav1.OwnerReference) bool { return kinds.Group(owner.APIVersion) == "serving.knative.dev" }
	// A dump often lacks the autoscalers, and their events do not name the workload.
	isOfUnsavedAutoscaler := func(event *corev1.Event) bool {
		return strings.HasPrefix(event.Message, fmt.Sprintf("New size: %d;", up.from)) && cluster.Get(events.About(event)) == nil
	}
	return slices.ContainsFunc(d.OwnerReferences, isKnative) ||
		slices.ContainsFunc(objects.List[*corev1.Event](cluster, d.Namespace), isOfUnsavedAutoscaler)
}

func showWriter(d *appsv1.Deployment) fix.Commands {
	return fix.Look(d.Namespace, "get %s -o yaml --show-managed-fields", plan.RefTo(d)).
		With("managedFields shows who set spec.replicas last. If that is a sync, remove replicas from the manifest")
}

// reportedSizes counts how often an autoscaler has set each size, and any size. It counts nothing
// if an event is combined from others, since that event may stand for any size.
func reportedSizes(cluster *subject.Cluster, hpa plan.Object) (reported map[int64]int32, total int32) {
	reported = map[int64]int32{}
	for _, event := range cluster.Events(hpa) {
		begin, _, _ := strings.Cut(event.Message, ";")
		if number, isSize := strings.CutPrefix(begin, "New size: "); isSize {
			size, _ := strconv.ParseInt(number, 10, 64)
			reported[size] += subject.TimesSeen(event)
			total += subject.TimesSeen(event)
		} else if event.Reason == "SuccessfulRescale" {
			return nil, 0
		}
	}
	return reported, total
}

// scalesDownSlowly reports whether an autoscaler waits so long before a scale-down that even a busy
// recorder keeps the event. By default, it does.
func scalesDownSlowly(hpa plan.Object) bool {
	seconds, isSet, _ := unstructured.NestedInt64(objects.Fields(hpa), "spec", "behavior", "scaleDown", "stabilizationWindowSeconds")
	return !isSet || seconds >= int64(throttledInterval.Seconds())
}

// scalesDownOften reports whether an autoscaler keeps following a falling load. It takes the
// highest recommendation in its stabilization window, so only its first step down waits. The next
// steps can follow within seconds, and a busy recorder drops their events. A single scale-down does
// not count, because it would hide a long fight.
func scalesDownOften(cluster *subject.Cluster, hpa plan.Object) bool {
	return slices.ContainsFunc(cluster.Events(hpa), func(event *corev1.Event) bool {
		return strings.HasSuffix(event.Message, "All metrics below target") && subject.TimesSeen(event) >= manyTurns
	})
}

// isUndone reports whether a Deployment is back at its old size, although the autoscaler still
// wants the new size.
func isUndone(s scaling, d *appsv1.Deployment, hpa plan.Object) bool {
	desired := objects.Texts(objects.Fields(hpa), "status.desiredReplicas")
	return int64(objects.Replicas(d)) == s.from && slices.Contains(desired, fmt.Sprint(s.to))
}
