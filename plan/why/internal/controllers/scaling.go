package controllers

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/internal/kube/events"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
)

// scaled reads an event of a Deployment. Before 1.32, Kubernetes wrote "to 5 from 2".
var scaled = regexp.MustCompile(`^Scaled (up|down) replica set \S+ (?:from (\d+) to (\d+)|to (\d+) from (\d+))`)

// A fight has manyTurns or more. An event counts on for days, so a daily schedule has as many.
const manyTurns, slowestTurn = 3, 2 * time.Hour

// WhyReplicasFlap says that a client, such as a Git sync, keeps undoing what an autoscaler sets:
// the Deployment keeps changing between a size that the autoscaler reports and one that it does not.
func WhyReplicasFlap(cluster *subject.Cluster, d *appsv1.Deployment) *finding.Finding {
	hpa := cluster.Autoscaler(d)
	if hpa == nil {
		return nil
	}
	reported, all := reportedSizes(cluster, hpa)
	fields := objects.Fields(hpa)
	window, isSet, _ := unstructured.NestedInt64(fields, "spec", "behavior", "scaleDown", "stabilizationWindowSeconds")
	for _, event := range cluster.Events(d) {
		match := scaled.FindStringSubmatch(event.Message)
		if match == nil || !keepsScaling(cluster, d, event) {
			continue
		}
		from, to := match[2]+match[5], match[3]+match[4]
		// A busy recorder keeps one event in 5 minutes, or 12 in an hour, and may drop all about one
		// size. By default, an autoscaler waits that long before it scales down.
		isProof := all < 12 || match[1] == "down" && (!isSet || window >= 300)
		if reported[to] > 0 { // this is the autoscaler's turn. It proves a fight if it is undone right now
			isProof = from == fmt.Sprint(objects.Replicas(d)) && slices.Contains(objects.Texts(fields, "status.desiredReplicas"), to)
			from, to = to, from
		}
		// An autoscaler leaves 0 replicas alone, and KEDA relies on that.
		if isProof && reported[from] >= manyTurns && reported[to] == 0 && to != "0" {
			return &finding.Finding{
				Reason: reasons.ReplicasFlapping,
				Cause: fmt.Sprintf("spec.replicas flaps between %s and %s. Autoscaler %s sets %[1]s, and another client sets %[2]s",
					from, to, hpa.GetName()),
				Detail: fmt.Sprintf("the workload was scaled %s %d times, last %s",
					match[1], subject.TimesSeen(event), cluster.Ago(events.Time(event))),
				Fixes: fix.Look(d.Namespace, "get %s -o yaml --show-managed-fields", plan.RefTo(d)).
					With("managedFields shows who set spec.replicas last. If that is a sync, remove replicas from the manifest"),
			}
		}
	}
	return nil
}

// reportedSizes counts how often an autoscaler has set each size, and any size. It counts nothing if
// an event is combined from others, since that may stand for any size.
func reportedSizes(cluster *subject.Cluster, hpa plan.Object) (reported map[string]int32, all int32) {
	reported = map[string]int32{}
	for _, event := range cluster.Events(hpa) {
		begin, _, _ := strings.Cut(event.Message, ";")
		if size, isSize := strings.CutPrefix(begin, "New size: "); isSize {
			reported[size] += subject.TimesSeen(event)
			all += subject.TimesSeen(event)
		} else if event.Reason == "SuccessfulRescale" {
			return nil, 0
		}
	}
	return reported, all
}

// keepsScaling reports whether an event still repeats, and is no step of a rollout.
func keepsScaling(cluster *subject.Cluster, d *appsv1.Deployment, event *corev1.Event) bool {
	at, times := events.Time(event), subject.TimesSeen(event)
	mayBeRollout := slices.ContainsFunc(d.Status.Conditions, func(c appsv1.DeploymentCondition) bool {
		return c.Type == appsv1.DeploymentProgressing && (c.Reason != "NewReplicaSetAvailable" || !at.After(c.LastUpdateTime.Time))
	})
	return times >= manyTurns && at.Sub(events.FirstTime(event))/time.Duration(times-1) < slowestTurn &&
		cluster.Since(at) < events.Recently && !mayBeRollout
}
