package rollout_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// These tests check the sentences of the comment of Policy. Each event meets a passing fault. Other
// troubles last: an image is missing, pods or ReplicaSets are refused, a node is cordoned. The
// checks see only pods and conditions, and never what the planner records.

// The name of an image says what is wrong with it.
const (
	goodImage    = "good"
	missingImage = "bad"       // its pods never start
	refusedPods  = "quota"     // the API server refuses its pods
	refusedSet   = "forbidden" // the API server refuses its ReplicaSet
)

var imageKinds = []string{goodImage, missingImage, refusedPods, refusedSet}

// history is a story, and what a user who has read the documentation knows about it.
type history struct {
	*story
	chance *rand.Rand

	replicas, surge, unavailable int
	percent                      int // of the partition
	aborts, surges               bool
	otherPolicies                string
	lag                          time.Duration // of the ReplicaSet controller

	images    int
	faults    int // that have not happened yet
	current   string
	stable    string // empty until a revision is rolled out
	former    string // the revision that was stable before
	isUndo    bool   // the current revision was rolled out before
	isAborted bool
	isRaised  bool   // the partition was raised, and the stable revision does not have its pods yet
	cordoned  string // a node
	isFull    bool   // the API server refuses all new pods
}

func (h *history) pick(values ...int) int { return values[h.chance.IntN(len(values))] }

func drawHistory(seed uint64) *history {
	h := &history{chance: rand.New(rand.NewPCG(seed, 3))}
	h.replicas, h.percent, h.surge = h.pick(2, 2, 3, 4), h.pick(0, 25, 50, 75), h.pick(0, 1, 1, 1, 2)
	h.unavailable = max(h.pick(0, 0, 1), 1-h.surge)
	h.aborts, h.surges = h.pick(0, 1, 1) == 1, h.pick(0, 1, 1) == 1
	if !h.aborts && h.percent == 0 {
		h.percent = 50
	}
	h.otherPolicies = []string{"", ", makeRoomAfter: 2m", ", podReplacementPolicy: TerminationComplete"}[h.pick(0, 1, 2)]
	h.lag = time.Duration(h.pick(0, 1500)) * time.Millisecond
	return h
}

// begin creates the Deployment with an image of a kind.
func (h *history) begin(t *testing.T, kind string) {
	h.story = emptyStory(t, 4)
	h.OnNew(h.admit)
	h.OnWrite(h.checkWrite)
	h.Lag("replicaset", "", h.lag)
	h.current = h.newImage(kind)
	d := web(int32(h.replicas), limits(h.surge, h.unavailable))
	d.ResourceVersion, d.Annotations = "", map[string]string{workloads.PolicyAnnotation: h.annotation()}
	d.Spec.Template = template(h.current)
	_, err := h.Create(d)
	h.must(err)
	h.log = []string{fmt.Sprintf("%d pods of %s, maxSurge %d, maxUnavailable %d, %s",
		h.replicas, h.current, h.surge, h.unavailable, h.annotation())}
	h.rest()
}

func (h *history) annotation() string {
	return fmt.Sprintf("{partition: %d%%, abortOnDeadline: %t, surgeOnDrain: %t%s}", h.percent, h.aborts, h.surges, h.otherPolicies)
}

func (h *history) newImage(kind string) string {
	h.images++
	image := fmt.Sprint(kind, h.images)
	if kind == missingImage {
		h.SetImage(image, components.Behavior{Missing: true})
	}
	return image
}

func (h *history) is(kind string) bool { return strings.HasPrefix(h.current, kind) }

// admit makes the refusals that last.
func (h *history) admit(obj plan.Object) error {
	isRefused := false
	switch obj := obj.(type) {
	case *corev1.Pod:
		isRefused = h.isFull || strings.HasPrefix(imageOf(&obj.Spec), refusedPods)
	case *appsv1.ReplicaSet:
		isRefused = strings.HasPrefix(imageOf(&obj.Spec.Template.Spec), refusedSet)
	}
	if isRefused {
		return apiserver.OverQuota(plan.RefTo(obj))
	}
	return nil
}

// failOnce makes one update of a ReplicaSet fail, after some that succeed. A fault waits until an
// update comes. While the new ReplicaSet is refused, no second fault is added. The backoff is then
// 1000 s, as in Kubernetes, so several faults would last longer than the deadline.
func (h *history) failOnce(skip int) {
	webhookDown := func(plan.Ref) error { return apierrors.NewInternalError(errors.New("no webhook")) }
	answer := []func(plan.Ref) error{apiserver.Modified, apiserver.OverQuota, webhookDown}[h.pick(0, 1, 2)]
	if h.is(refusedSet) && h.faults > 0 {
		return
	}
	h.faults++
	h.Fail(sim.Fault{Host: "deployment", Verb: "update", Times: 1, Answer: func(target plan.Ref) error {
		if skip--; skip >= 0 {
			return nil
		}
		h.faults--
		return answer(target)
	}})
}

func (h *history) randomEvent() {
	switch h.pick(0, 0, 0, 1, 2, 3, 3, 4, 4, 5, 6, 7, 7, 8, 8) {
	case 0:
		h.setImage(h.newImage(imageKinds[h.pick(0, 0, 0, 1, 2, 3)]), 0)
	case 1:
		h.setReplicas(h.pick(2, 3, 5))
	case 2:
		h.scaleToZeroAndBack()
	case 3:
		percent := h.pick(0, 25, 50, 75, 100)
		if percent > h.percent && h.pick(0, 1) == 1 {
			h.setPartitionWhileFull(percent)
		} else if percent > 0 || h.aborts { // without both policies, no revision is stable
			h.setPartition(percent, 0)
		}
	case 4:
		if h.cordoned == "" {
			h.cordonNodeOf([]string{h.stable, h.current}[h.pick(0, 1)])
		} else {
			h.setCordon(h.cordoned, false)
		}
	case 5:
		if h.stable != "" {
			h.setImage(h.stable, 0)
		}
	case 6:
		if pod := h.podOf(h.current); pod != nil && pods.IsReady(pod) {
			h.log = append(h.log, pod.Name+" fails one probe")
			h.must(h.SetPodReady("default", pod.Name, false))
			h.Advance(5 * time.Second)
			h.must(h.SetPodReady("default", pod.Name, true))
		}
	case 7:
		h.editWhileHostIsDown()
	case 8:
		if h.former != "" {
			h.setImage(h.former, 0)
		}
	}
}

// editWhileHostIsDown begins a rollout, and stops the host as soon as the new revision has all
// pods. So no plan may have seen that the revision is rolled out. The next host finds several edits
// at once.
func (h *history) editWhileHostIsDown() {
	percent, image := h.percent, h.newImage(goodImage)
	if h.aborts {
		h.setPartition(0, 0)
	}
	h.setImage(image, 0)
	hasAllPods := func() bool {
		for _, rs := range sim.List[*appsv1.ReplicaSet](h.Cluster, "default") {
			if *rs.Spec.Replicas > 0 && imageOf(&rs.Spec.Template.Spec) != image {
				return false
			}
		}
		return h.count()[image] >= h.replicas
	}
	isFinishing := h.RunUntil(40*minute, hasAllPods)
	h.log = append(h.log, "the host is down")
	h.Crash(sim.Crash{Host: "deployment", Down: 5 * minute})
	h.Advance(minute)
	if isFinishing {
		h.former, h.stable = h.stable, image
	}
	h.setPartition(percent, 0)
	h.setImage(h.newImage(imageKinds[h.pick(0, 0, 1)]), 0)
	if h.pick(0, 1) == 1 {
		h.setReplicas(h.pick(2, 3, 5))
	}
	if h.pick(0, 1) == 1 && h.former != "" {
		h.setImage(h.former, 0)
	}
}

func (h *history) setImage(image string, wait time.Duration) {
	if image != h.current {
		h.current, h.isAborted, h.isUndo = image, false, image == h.former
	}
	h.image(image, wait)
}

func (h *history) setReplicas(replicas int) {
	h.replicas = replicas
	h.scale(int32(replicas), 0)
}

func (h *history) scaleToZeroAndBack() {
	h.scale(0, minute)
	h.scale(int32(h.replicas), 0)
}

func (h *history) setPartition(percent int, wait time.Duration) {
	h.isRaised = h.isRaised || percent > h.percent
	h.percent = percent
	h.policy(h.annotation(), wait)
}

// setPartitionWhileFull changes the partition at a time when no pod can be created.
func (h *history) setPartitionWhileFull(percent int) {
	h.isFull = true
	h.setPartition(percent, 5*minute)
	h.checkPartitionReached()
	h.isFull = false
}

func (h *history) cordonNodeOf(image string) {
	if pod := h.podOf(image); pod != nil {
		h.setCordon(pod.Spec.NodeName, true)
	}
}

func (h *history) setCordon(node string, isCordoned bool) {
	h.cordoned = ""
	if isCordoned {
		h.cordoned = node
	}
	h.log = append(h.log, fmt.Sprintf("%s is cordoned: %t", node, isCordoned))
	h.must(sim.Edit(h.Cluster, "", node, func(n *corev1.Node) { n.Spec.Unschedulable = isCordoned }))
}

// canary is how many pods the partition leaves for the current revision.
func (h *history) canary() int { return h.replicas - (h.replicas*h.percent+99)/100 }

// rest waits for all deadlines and retries, notes what has become of the rollout, and checks it.
func (h *history) rest() {
	h.Advance(40 * minute)
	h.log = append(h.log, "at rest: "+h.pods())
	switch {
	case h.is(goodImage) && (h.stable == "" || h.percent == 0 || h.isUndo) && h.current != h.stable:
		h.former, h.stable = h.stable, h.current
	case h.is(missingImage), h.is(refusedPods):
		h.isAborted = h.isAborted || h.aborts && h.stable != "" && h.canary() > 0
	}
	h.checkPromises()
	h.isRaised = h.isRaised && h.count()[h.stable] < h.replicas-h.canary()
}

func (h *history) promise(sentence string, isKept bool) {
	h.t.Helper()
	if !isKept {
		h.t.Fatalf("not true: %s\n%s\n%+v", sentence, strings.Join(h.log, "\n"), h.web().Status.Conditions)
	}
}

// checkWrite checks what holds at every moment.
func (h *history) checkWrite(w sim.Write) {
	if pod, isPod := w.After.(*corev1.Pod); isPod && w.Before == nil {
		h.promise("the aborted revision is not scaled up", !h.isAborted || imageOf(&pod.Spec) != h.current)
	}
}

// observe counts the ready pods, and the replacements that the pods on the cordoned node need.
func (h *history) observe() (ready, replacements int) {
	for _, pod := range sim.List[*corev1.Pod](h.Cluster, "default") {
		if pods.IsActive(pod) && pods.IsReady(pod) {
			ready++
		}
		if pods.IsActive(pod) && h.surges && pod.Spec.NodeName == h.cordoned {
			replacements++
		}
	}
	return ready, min(replacements, h.replicas, h.surge)
}

func (h *history) checkPartitionReached() {
	if h.reason("RolloutHeld") == "PartitionReached" {
		_, replacements := h.observe()
		size := h.count()[h.current]
		h.promise("PartitionReached: the canary has its size", h.canary() <= size && size <= h.canary()+replacements)
	}
}

// waitsForSurge reports whether a raised partition may wait. The comment of Policy allows that in
// one case: a broken canary uses all of maxSurge, and an earlier canary still has pods.
func (h *history) waitsForSurge(count map[string]int, total int) bool {
	refused := h.countRefusedPods()
	broken, earlier := refused, 0
	for image, n := range count {
		switch {
		case strings.HasPrefix(image, missingImage):
			broken += n
		case image != h.stable && image != h.current:
			earlier += n
		}
	}
	return h.isRaised && broken > 0 && earlier > 0 && total+refused == h.replicas+h.surge
}

func (h *history) checkPromises() {
	count, total := h.count(), 0
	for _, n := range count {
		total += n
	}
	ready, replacements := h.observe()
	isAborted, isHeld := h.reason("RolloutAborted") != "", h.reason("RolloutHeld") == "PartitionReached"
	h.promise("at most replicas + maxSurge pods", total <= h.replicas+h.surge)
	h.promise("a rollout without progress is aborted, and no other", isAborted == h.isAborted)
	h.checkPartitionReached()
	if h.stable == "" {
		return
	}
	h.promise("minimum availability", ready >= h.replicas-h.unavailable)
	h.promise("surgeOnDrain adds a pod for each pod that leaves", replacements == 0 || ready >= h.replicas+replacements)
	h.promise("the partition keeps pods at the stable revision",
		count[h.stable] >= h.replicas-h.canary() || h.waitsForSurge(count, total))
	switch {
	case h.current == h.stable, h.isAborted:
		h.promise("the stable revision has all pods", count[h.stable] == total && total == h.replicas+replacements)
		h.promise("the condition is removed when the rollout continues", h.reason("RolloutHeld") == "")
	case h.is(goodImage):
		h.promise("the other pods are a canary", count[h.current] >= h.canary() && ready == h.replicas+replacements)
		h.promise("a further change of the template replaces the canary", count[h.stable]+count[h.current] == total)
		h.promise("a rollout at its partition is held", isHeld && h.reason("Progressing") == "RolloutHeld")
	case h.is(refusedSet):
		h.promise("the Deployment is still scaled", total+h.countRefusedPods() >= h.replicas)
	}
}

// countRefusedPods counts the replicas of the ReplicaSets whose pods the API server refuses.
func (h *history) countRefusedPods() (count int) {
	for _, rs := range sim.List[*appsv1.ReplicaSet](h.Cluster, "default") {
		if strings.HasPrefix(imageOf(&rs.Spec.Template.Spec), refusedPods) {
			count += int(*rs.Spec.Replicas)
		}
	}
	return count
}
