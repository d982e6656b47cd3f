package main

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

func init() {
	kinds["steered-statefulset"] = playSteeredStatefulSet
	kinds["steered-daemonset"] = playSteeredDaemonSet
}

func playSteeredStatefulSet(h *history) {
	annotation := fmt.Sprintf("{maxUnavailable: %d%s}", pick(h, 1, 1, 1, 2), pick(h, "", ", "+leader))
	set := h.drawStatefulSet(metadata(workloads.SteerAnnotation, annotation), appsv1.ParallelPodManagement)
	set.Spec.UpdateStrategy.Type = appsv1.OnDeleteStatefulSetStrategyType
	h.Setup += ", steering " + annotation
	h.steer(func(host *steeringHost) (plan.Result, error) {
		sets := read[*appsv1.StatefulSet](host)
		app, err := workloads.Steered(sets[0], sets)
		must(err)
		app.Now, app.Pods = h.Now(), host.pods()
		return statefulset.Steer(app)
	})
	needsQuorum := pick(h, true, false, false) && set.Spec.PodManagementPolicy == appsv1.ParallelPodManagement
	h.playFaults(set, needsQuorum, h.scaleStatefulSet())
}

func playSteeredDaemonSet(h *history) {
	annotation := fmt.Sprintf("{maxUnavailable: %s, ignoreDownNodes: %t}", pick(h, "1", "1", "2", "25%"), pick(h, true, false))
	ds := h.drawDaemonSet(metadata(workloads.SteerAnnotation, annotation))
	ds.Spec.UpdateStrategy.Type = appsv1.OnDeleteDaemonSetStrategyType
	h.Setup += ", steering " + annotation
	h.steer(func(host *steeringHost) (plan.Result, error) {
		fleet, err := workloads.SteeredFleet(read[*appsv1.DaemonSet](host)[0])
		must(err)
		fleet.Now, fleet.Pods = h.Now(), host.pods()
		fleet.Nodes, fleet.Revisions = read[*corev1.Node](host), read[*appsv1.ControllerRevision](host)
		return daemonset.Steer(fleet)
	})
	h.playFaults(ds, false)
}

// steeringHost carries out the plans of steering. It reads without a cache, as Steer demands, and
// adds to the objects what the simulated cluster leaves out.
type steeringHost struct {
	*history
	written map[types.UID]map[string]time.Time // by subresource
	waits   string                             // of the last plan
	asks    bool                               // the last plan waits for a person
}

func (h *history) steer(steer func(*steeringHost) (plan.Result, error)) {
	host := &steeringHost{history: h, written: map[types.UID]map[string]time.Time{}}
	h.OnWrite(host.noteWrite)
	h.reactions = append(h.reactions, func() time.Time {
		result, err := steer(host)
		must(err)
		host.carryOut(result)
		return result.Wake
	})
}

// carryOut deletes the pods. It counts a wait for a person once, however long it lasts.
func (host *steeringHost) carryOut(result plan.Result) {
	waits, asks := "", false
	for _, action := range result.Actions {
		switch action := action.(type) {
		case plan.Delete:
			pod, err := sim.Get[*corev1.Pod](host.Cluster, namespace, action.Object.Name)
			must(err)
			host.logf("steering deletes %s: %s", pod.Name, action.Reason)
			host.countLoss(pod)
			must(host.Delete(action.Object, metav1.DeleteOptions{}))
		case plan.Wait:
			waits += fmt.Sprintf(" %s: %s.", action.For, action.Reason)
			asks = asks || action.For == plan.WaitPerson
		}
	}
	if asks && !host.asks {
		host.Measures[personWaits]++
	}
	if waits != host.waits && waits != "" {
		host.logf("steering waits for%s", waits)
	}
	host.waits, host.asks = waits, asks
}

func (host *steeringHost) noteWrite(w sim.Write) {
	uid, subresource := w.Object().GetUID(), ""
	if w.Verb == "update-status" {
		subresource = "status"
	}
	if host.written[uid] == nil {
		host.written[uid] = map[string]time.Time{}
	}
	host.written[uid][subresource] = w.At
}

// read returns the objects of a kind with managedFields, which say when they were written.
func read[T plan.Object](host *steeringHost) []T {
	all := sim.List[T](host.Cluster, "")
	for _, obj := range all {
		var entries []metav1.ManagedFieldsEntry
		for _, subresource := range []string{"", "status"} {
			if at, isWritten := host.written[obj.GetUID()][subresource]; isWritten {
				entries = append(entries, metav1.ManagedFieldsEntry{
					Subresource: subresource, Time: &metav1.Time{Time: at}, FieldsV1: metav1.NewFieldsV1(`{"f:revision":{}}`),
				})
			}
		}
		obj.SetManagedFields(entries)
	}
	return all
}

// pods returns the pods as a real kubelet reports them.
func (host *steeringHost) pods() []*corev1.Pod {
	pods := sim.List[*corev1.Pod](host.Cluster, namespace)
	for _, pod := range pods {
		for _, init := range pod.Status.InitContainerStatuses {
			if init.State.Running != nil { // also after a reboot
				pod.Status.Phase = corev1.PodPending
			}
		}
		for _, main := range pod.Status.ContainerStatuses {
			for _, run := range []*corev1.ContainerStateTerminated{main.State.Terminated, main.LastTerminationState.Terminated} {
				if run != nil && run.ExitCode == startErrorCode {
					run.Reason, run.StartedAt = "StartError", metav1.Unix(0, 0)
				}
			}
		}
	}
	return pods
}
