package guard_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

var histories = flag.Uint64("histories", 8, "how many random histories of a hold each strategy gets")

// A hold replaces no running pod, each lost pod returns, and scaling up works. The hold begins in
// the middle of a rollout, because only then does the stored template alone still replace pods.
func TestHoldInHistories(t *testing.T) {
	playHistories(t, kindsWithRevisions, func(h *history, heldStrategy func(plan.Object)) {
		h.beginHold(heldStrategy)
		h.playEvents()
		h.expectAllPods()
	})
}

// A workload that is stopped before or during a hold gets no pod until the hold ends.
func TestStopInHistories(t *testing.T) {
	playHistories(t, []string{"StatefulSet", "Deployment"}, func(h *history, heldStrategy func(plan.Object)) {
		if isStoppedFirst := pick(h, true, false); isStoppedFirst {
			h.stop()
			h.editWhileStopped()
			h.beginHold(heldStrategy, inSpec(`"replicas": 3`))
		} else {
			h.beginHold(heldStrategy)
			h.stop()
			h.edit(inSpec(`"replicas": 3`))
		}
		h.playEvents()
		h.edit(image("v2"), inSpec(`"replicas": 3`))
		h.isStopped = false
		h.run(3 * time.Second)
		h.expectAllPods()
	})
}

// playHistories begins a rollout with each strategy and seed, and then calls play.
func playHistories(t *testing.T, kinds []string, play func(h *history, heldStrategy func(plan.Object))) {
	surge := inSpec(`"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 2, "maxUnavailable": 0}}`)
	noSurge := inSpec(`"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 0, "maxUnavailable": 2}}`)
	rolling := func(maxSurge, maxUnavailable int) func(plan.Object) {
		const fields = `"strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": %d, "maxUnavailable": %d}}`
		return inSpec(fmt.Sprintf(fields, maxSurge, maxUnavailable))
	}
	strategiesOf := map[string]edits{
		"StatefulSet": {partition(0), partition(1), strategy("Recreate"), strategy("OnDelete")},
		"DaemonSet":   {surge, noSurge, strategy("OnDelete")},
		"Deployment":  {rolling(1, 0), rolling(0, 1), rolling(3, 3), inSpec(`"strategy": {"type": "Recreate", "rollingUpdate": null}`)},
	}
	for _, kind := range kinds {
		strategies := strategiesOf[kind]
		for i, first := range strategies {
			for seed := range *histories {
				onCluster(t, fmt.Sprintf("%s/strategy %d/seed %d", kind, i, seed), kind, func(c *cluster) {
					h := &history{cluster: c, Rand: rand.New(rand.NewPCG(seed, uint64(i)))}
					h.beginRollout(first)
					play(h, strategies[int(seed)%len(strategies)])
				})
			}
		}
	}
}

// history is a cluster in which random events happen. A failure prints them.
type history struct {
	*cluster
	*rand.Rand
	isOrdered bool // a pod that is not ready keeps the next ones from being created
	isStopped bool
}

func pick[T any](h *history, values ...T) T { return values[h.IntN(len(values))] }

// beginRollout leaves the cluster after a few steps of a rollout.
func (h *history) beginRollout(strategy func(plan.Object)) {
	h.isOrdered = h.planner.Name == "StatefulSet" && pick(h, true, false)
	h.convert = func(workload plan.Object) {
		if set, isStatefulSet := workload.(*appsv1.StatefulSet); isStatefulSet && !h.isOrdered {
			set.Spec.PodManagementPolicy = appsv1.ParallelPodManagement
		}
		switch mainContainer(workload).Image {
		case "clock":
			setArgument(workload, time.Now().Unix())
		case "refused":
			workloads.Template(workload).Spec.RestartPolicy = corev1.RestartPolicyNever
		}
	}
	h.run(7 * time.Second)
	h.edit(strategy, image(pick(h, "v2", "v2", "bad")))
	h.host.Settle(time.Now())
	time.Sleep(time.Second)
	h.host.Settle(time.Now())
	for range h.IntN(5) {
		for _, pod := range h.pods() {
			if pick(h, true, true, false) {
				h.runKubelet(pod)
			}
		}
		h.host.Settle(time.Now())
	}
}

// beginHold makes one of the mistakes that hold an update. The same edit has further changes.
func (h *history) beginHold(changes ...func(plan.Object)) {
	mistake := pick(h, "typo", "refused", "clock")
	h.Logf("ordered: %v, mistake: %s, pods: %s", h.isOrdered, mistake, h.describePods())
	h.edit(append(changes, image(mistake))...)
	if h.isOnDelete() && mistake == "clock" { // that is no mistake
		h.edit(image("typo"))
	}
	h.planAndCheck()
	time.Sleep(2 * time.Second)
	h.planAndCheck()
}

func (h *history) isOnDelete() bool {
	switch workload := h.resource().(type) {
	case *appsv1.StatefulSet:
		return workload.Spec.UpdateStrategy.Type == appsv1.OnDeleteStatefulSetStrategyType
	case *appsv1.DaemonSet:
		return workload.Spec.UpdateStrategy.Type == appsv1.OnDeleteDaemonSetStrategyType
	}
	return false
}

// stop scales to 0, and waits until all pods are gone.
func (h *history) stop() {
	h.Logf("stop, pods: %s", h.describePods())
	h.edit(inSpec(`"replicas": 0`))
	h.run(10 * time.Second)
	h.expect("after the stop", "")
	h.isStopped = true
}

// editWhileStopped may roll back, or store a further template.
func (h *history) editWhileStopped() {
	if name := pick(h, "", "", "v1", "v3"); name != "" {
		h.Logf("the stopped workload gets the image %s", name)
		h.edit(image(name))
		h.run(3 * time.Second)
	}
}

func (h *history) playEvents() {
	for range 8 {
		h.randomEvent()
		h.planAndCheck()
	}
}

func (h *history) randomEvent() {
	time.Sleep(time.Second)
	event := pick(h, "kubelets", "kubelets", "kubelets", "lose a pod", "lose a pod", "a pod fails", "scale up", "restart")
	h.Logf("%s, pods: %s", event, h.describePods())
	running := h.runningPods()
	switch {
	case event == "kubelets":
		h.runKubelets()
	case event == "lose a pod" && len(running) > 0:
		h.lose(pick(h, running...))
	case event == "a pod fails" && len(running) > 0:
		pod := pick(h, running...).DeepCopy()
		pod.Status = corev1.PodStatus{Phase: corev1.PodFailed}
		h.succeed(h.host.Store.UpdateStatus(pod))
	case event == "scale up" && h.planner.Name != "DaemonSet":
		h.edit(inSpec(fmt.Sprint(`"replicas": `, h.desired()+1)))
	case event == "restart":
		h.restart()
	}
}

// planAndCheck lets the operator plan. No event scales down, so it must delete no running pod.
func (h *history) planAndCheck() {
	before := h.runningPods()
	h.host.Settle(time.Now())
	remaining := map[types.UID]bool{}
	for _, pod := range h.runningPods() {
		remaining[pod.UID] = true
		if h.isStopped {
			h.Fatalf("the hold starts a stopped workload: %s", h.describePods())
		}
		if !slices.Contains([]string{"v1", "v2", "v3", "bad"}, pod.Spec.Containers[0].Image) {
			h.Fatalf("%s has the held template: %s", pod.Name, h.describePods())
		}
	}
	for _, pod := range before {
		if !remaining[pod.UID] {
			h.Fatalf("the hold deletes %s: %s", pod.Name, h.describePods())
		}
	}
}

// expectAllPods lets the kubelets work until no pod is missing.
func (h *history) expectAllPods() {
	for range 60 { // a DaemonSet waits longer each time before it replaces a failed pod
		h.runKubelets()
		time.Sleep(time.Second)
		h.planAndCheck()
		if !h.lacksPod() {
			return
		}
	}
	h.Fatalf("a pod is missing: %s. The warnings are %q", h.describePods(), slices.Compact(h.warnings))
}

func (h *history) lacksPod() bool {
	places := map[string]bool{}
	for _, pod := range h.runningPods() {
		if h.planner.Name == "DaemonSet" {
			places[nodeOf(pod)] = true
			continue
		}
		places[pod.Name] = true
		if isNeverReady := pod.Spec.Containers[0].Image == "bad"; isNeverReady && h.isOrdered {
			return pod.Name != fmt.Sprint("db-", len(places)-1)
		}
	}
	return len(places) < h.desired()
}

func (h *history) desired() int {
	if replicas := workloads.Replicas(h.resource()); replicas != nil {
		return int(*replicas)
	}
	return len(h.host.Store.List("Node", ""))
}

func (h *history) runningPods() []*corev1.Pod {
	return slices.DeleteFunc(h.pods(), func(pod *corev1.Pod) bool {
		return pod.DeletionTimestamp != nil || pod.Status.Phase == corev1.PodFailed
	})
}

func (h *history) describePods() (text string) {
	for _, pod := range h.pods() {
		state := string(pod.Status.Phase)
		if pod.DeletionTimestamp != nil {
			state = "Terminating"
		}
		text += fmt.Sprintf("[%s %s %s %s]", pod.Name, pod.Spec.Containers[0].Image, pod.Spec.NodeName, state)
	}
	return text
}
