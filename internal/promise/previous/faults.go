package main

import (
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
)

// faults are what goes wrong with the pods of a StatefulSet or a DaemonSet.
type faults struct {
	*history
	needsQuorum bool
	isOutage    bool               // all probes fail, also those of new pods
	failsProbe  map[types.UID]bool // the pods that fail their probes for a reason of their own
	passesProbe map[types.UID]bool // what the kubelets were last told
	isOff       map[string]bool    // nodes
	isHookSlow  bool               // for new pods
}

// playFaults mixes releases and faults. In the end the faults may pass, and a fix may come.
func (h *history) playFaults(workload plan.Object, needsQuorum bool, more ...event) {
	f := &faults{
		history: h, needsQuorum: needsQuorum,
		failsProbe: map[types.UID]bool{}, passesProbe: map[types.UID]bool{}, isOff: map[string]bool{},
	}
	hasInitContainer := pick(h, true, false, false)
	if hasInitContainer {
		h.Setup += ", an init container"
	}
	if needsQuorum {
		h.Setup += ", a quorum"
		h.addTrait("with a quorum")
	}
	h.OnNewPod(func(pod *corev1.Pod) {
		if hasInitContainer {
			pod.Spec.InitContainers = []corev1.Container{{Name: "prepare", Image: "prepare"}}
		}
		if f.isHookSlow && canWork(pod) {
			metav1.SetMetaDataAnnotation(&pod.ObjectMeta, faultAnnotation, inHook)
		}
	})
	h.reactions = append(h.reactions, f.probe)
	h.begin(workload)

	badRelease := h.release("bad release", 4, missing, crashes, crashes, crashesLate, noCommand, neverReady, twoNodes)
	goodRelease, rollBack := h.release("good release", 2, "v2", "v3", slow), h.release("roll back to", 1, "v1")
	rest, recovery := event{name: "rest", happen: func() string { return "" }}, event{"recovery", 1, f.recover}
	events := append(more, badRelease, goodRelease, rollBack, recovery,
		event{"crash", 2, f.crash},
		event{"fail the probes of", 2, f.failProbes},
		event{"outage", 1, func() string { f.isOutage = true; return "" }},
		event{"power off", 1, f.powerOff},
		event{"reboot", 2, f.reboot},
		event{"restart all pods with a slow hook", 1, f.restartInHook},
	)
	step := func(e event) { h.step(e, pick(h, 15*second, 3*minute, 3*minute, 12*minute)) }
	step(pick(h, badRelease, h.draw(events)))
	for range pick(h, 1, 2, 3, 4) {
		step(h.draw(events))
	}
	step(pick(h, recovery, recovery, rest))
	h.step(pick(h, h.release("fix with", 1, "v4"), rollBack, rest), 45*minute) // several times brokenAfter
}

// countLossesBy watches the deletions of a planner.
func (h *history) countLossesBy(host string) {
	h.OnWrite(func(w sim.Write) {
		if pod, isPod := w.Before.(*corev1.Pod); isPod && w.By == host && w.Verb == "delete" {
			h.countLoss(pod)
		}
	})
}

// countLoss counts the deletion of a pod that can work, if its replacement cannot.
func (h *history) countLoss(pod *corev1.Pod) {
	replacement := &corev1.Pod{Spec: template(h.image).Spec}
	replacement.Spec.NodeName = pod.Spec.NodeName
	if pod.DeletionTimestamp == nil && canWork(pod) && !canWork(replacement) {
		h.Measures[lost]++
	}
}

// probe tells the kubelets which pods pass their readiness probes.
func (f *faults) probe() time.Time {
	pods, members := f.activePods(), 0
	for _, pod := range pods {
		if canWork(pod) && isRunning(pod) && !f.isOff[pod.Spec.NodeName] {
			members++
		}
	}
	isDown := f.isOutage || f.needsQuorum && 2*members <= int(f.replicas)
	for _, pod := range pods {
		passes := !isDown && !f.failsProbe[pod.UID] && faultOf(pod) != neverReady
		if told, isTold := f.passesProbe[pod.UID]; isRunning(pod) && !f.isOff[pod.Spec.NodeName] && (!isTold || told != passes) {
			f.passesProbe[pod.UID] = passes
			must(f.SetPodReady(namespace, pod.Name, passes))
		}
	}
	return time.Time{}
}

func isRunning(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodRunning && pod.Status.ContainerStatuses[0].State.Running != nil
}

// victims returns the running pods of one, two or all nodes.
func (f *faults) victims() (pods []*corev1.Pod, details string) {
	nodes := pick(f.history, []string{"node1"}, []string{"node3"}, []string{"node1", "node2"}, []string{"node1", "node2", "node3", "node4"})
	for _, pod := range f.activePods() {
		if isRunning(pod) && slices.Contains(nodes, pod.Spec.NodeName) && !f.isOff[pod.Spec.NodeName] {
			pods = append(pods, pod)
		}
	}
	return pods, " the pods on " + strings.Join(nodes, ", ")
}

// crash sends pods into a crash loop that ends only with their deletion.
func (f *faults) crash() string {
	pods, details := f.victims()
	for _, pod := range pods {
		must(f.Exit(namespace, pod.Name, name, 1))
		must(sim.Edit(f.Cluster, namespace, pod.Name, func(pod *corev1.Pod) {
			metav1.SetMetaDataAnnotation(&pod.ObjectMeta, faultAnnotation, crashes)
		}))
	}
	return details
}

func (f *faults) failProbes() string {
	pods, details := f.victims()
	for _, pod := range pods {
		f.failsProbe[pod.UID] = true
	}
	return details
}

// restartInHook deletes all pods. Their replacements stay in a postStart hook for a long time.
func (f *faults) restartInHook() string {
	f.isHookSlow = true
	for _, pod := range f.activePods() {
		must(f.Delete(plan.RefTo(pod), metav1.DeleteOptions{}))
	}
	f.pass(10 * second)
	f.isHookSlow = false
	return ""
}

func (f *faults) powerOff() string {
	node := pick(f.history, "node1", "node2", "node3")
	if !f.isOff[node] {
		f.isOff[node] = true
		must(f.SetNodeSilent(node, true))
	}
	return " " + node
}

func (f *faults) reboot() string {
	details, d := f.powerOff(), pick(f.history, 2*minute, 12*minute)
	f.pass(d)
	f.powerOn()
	return details + " in " + d.String()
}

// powerOn starts all nodes that are off. Their pods get the first status that a real kubelet
// reports after a reboot: the containers have ended for an unknown reason, and the init containers
// run again.
func (f *faults) powerOn() {
	now := metav1.NewTime(f.Now())
	for _, pod := range sim.List[*corev1.Pod](f.Cluster, namespace) {
		if !f.isOff[pod.Spec.NodeName] || !isRunning(pod) {
			continue
		}
		main := &pod.Status.ContainerStatuses[0]
		main.Ready, main.Started = false, new(false)
		main.State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
			ExitCode: 255, Reason: "Unknown", StartedAt: main.State.Running.StartedAt, FinishedAt: now,
		}}
		for i := range pod.Status.InitContainerStatuses {
			init := &pod.Status.InitContainerStatuses[i]
			init.State = corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: now}}
			init.RestartCount++
		}
		_, err := f.UpdateStatus(pod)
		must(err)
	}
	for _, node := range slices.Sorted(maps.Keys(f.isOff)) {
		must(f.SetNodeSilent(node, false))
	}
	clear(f.isOff)
}

// recover ends all faults but the crash loops.
func (f *faults) recover() string {
	f.isOutage = false
	clear(f.failsProbe)
	f.powerOn()
	return ""
}
