package main

import (
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

const (
	namespace, name = "default", "app" // of the workload
	second, minute  = time.Second, time.Minute
)

// outcome is how a history has ended.
type outcome struct {
	Kind     string
	Seed     uint64
	Setup    string
	Traits   []string // histories with other traits are in another group
	Steps    []step
	Measures map[string]int
}

// step is an event, and the pods after it.
type step struct{ Event, Details, Pods string }

// history is one workload in a simulated cluster. No draw may depend on the cluster. Otherwise two
// versions would get different events.
type history struct {
	*sim.Cluster
	outcome
	chance *rand.Rand
	log    io.Writer // nil unless the history is shown

	replicas    int32
	quota       int    // 0 if there is none
	image       string // of the template
	setTemplate func(corev1.PodTemplateSpec)
	stopTime    time.Duration // of a pod that is deleted
	// reactions are called once a second if an object has changed, or at the time that they return.
	reactions []func() time.Time
	wake      time.Time

	pods, ready int
	downtime    time.Duration
	countedAt   time.Time
}

func play(kind string, seed uint64, log io.Writer) outcome {
	h := &history{
		outcome:  outcome{Kind: kind, Seed: seed, Measures: map[string]int{}},
		chance:   rand.New(rand.NewPCG(seed, 0)),
		log:      log,
		image:    "v1",
		stopTime: 5 * second,
	}
	h.Cluster = sim.New(sim.Options{Nodes: 4, BehaviorOf: func(pod *corev1.Pod, container corev1.Container) components.Behavior {
		b := behaviorOf(pod, container)
		b.Stop = h.stopTime
		return b
	}})
	h.OnWrite(h.observe)
	kinds[kind](h)
	h.countDowntime()
	h.Measures[downtime] = int(h.downtime.Minutes())
	h.Measures[readyAtEnd] = min(h.ready, int(h.replicas)) // a surplus pod is no gain
	h.logf("the measures are %v", h.Measures)
	return h.outcome
}

func pick[T any](h *history, values ...T) T { return values[h.chance.IntN(len(values))] }

// addHosts starts the planners. Their caches lag in two of three histories.
func (h *history) addHosts(hosts ...string) {
	lag := pick(h, 0, time.Millisecond, 100*time.Millisecond)
	for _, host := range hosts {
		kind, _ := workloads.Find(host)
		h.AddHost(kind)
		h.Lag(host, "", pick(h, 0, lag, lag, lag))
	}
	h.Setup += fmt.Sprintf(", lag up to %s", lag)
}

// addQuota limits the number of pods, unless it is 0.
func (h *history) addQuota(pods int) {
	if h.quota = pods; pods == 0 {
		return
	}
	h.Setup += fmt.Sprintf(", quota %d", pods)
	h.create(&corev1.ResourceQuota{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "team"},
		Spec:       corev1.ResourceQuotaSpec{Hard: corev1.ResourceList{"pods": *resource.NewQuantity(int64(pods), resource.DecimalSI)}},
	})
}

func (h *history) create(obj plan.Object) {
	_, err := h.Create(obj)
	must(err)
}

// begin creates the workload. The measures begin when its pods are ready.
func (h *history) begin(workload plan.Object) {
	h.logf("%s %d: %s", h.Kind, h.Seed, h.Setup)
	h.create(workload)
	h.pass(15 * minute)
	h.Measures = map[string]int{fewestReady: h.ready}
	h.downtime, h.countedAt = 0, h.Now()
}

// event is something that can happen. Its function returns the details, which may be empty.
type event struct {
	name   string
	weight int
	happen func() string
}

// draw returns one of the events, by their weights.
func (h *history) draw(events []event) event {
	var all []event
	for _, e := range events {
		all = append(all, slices.Repeat([]event{e}, e.weight)...)
	}
	return pick(h, all...)
}

// inQuickSuccession returns the event in which one edit follows another within seconds.
func (h *history) inQuickSuccession(name string, weight int, first, next event) event {
	return event{name, weight, func() string {
		details, gap := first.happen(), pick(h, second, 5*second, 15*second)
		h.pass(gap)
		return fmt.Sprintf(":%s, %s later%s", details, gap, next.happen())
	}}
}

// step lets an event happen, and then some time pass.
func (h *history) step(e event, wait time.Duration) {
	details := e.happen()
	h.logf("== %s%s, wait %s", e.name, details, wait)
	h.pass(wait)
	h.Steps = append(h.Steps, step{e.name, fmt.Sprintf("%s, wait %s", details, wait), h.describePods()})
}

// release returns the event that sets one of some images.
func (h *history) release(name string, weight int, images ...string) event {
	return event{name, weight, func() string {
		h.image = pick(h, images...)
		h.setTemplate(template(h.image))
		return " " + h.image
	}}
}

// scale returns the event that sets one of some sizes.
func (h *history) scale(weight int, set func(*int32), sizes ...int32) event {
	return event{"scale", weight, func() string {
		h.countDowntime()
		h.replicas = pick(h, sizes...)
		set(new(h.replicas))
		return fmt.Sprint(" to ", h.replicas)
	}}
}

func (h *history) pass(d time.Duration) {
	if len(h.reactions) == 0 {
		h.Advance(d)
		return
	}
	h.Advance(0)
	h.wake = h.Now()
	for end := h.Now().Add(d); h.Now().Before(end); h.Advance(second) {
		if h.Now().Before(h.wake) {
			continue
		}
		h.wake = end
		for _, react := range h.reactions {
			wake := react()
			h.wake = plan.Earliest(h.wake, wake)
		}
	}
}

// observe keeps the measures up to date.
func (h *history) observe(w sim.Write) {
	h.wake = h.Now()
	if _, isPod := w.Object().(*corev1.Pod); !isPod {
		return
	}
	h.countDowntime()
	readyBefore, podsBefore := h.ready, h.pods
	if isReady(w.Before) {
		h.ready--
	}
	if isReady(w.After) {
		h.ready++
	}
	h.Measures[fewestReady] = min(h.Measures[fewestReady], h.ready)
	if w.Before == nil {
		h.pods++
		h.Measures[created]++
		if h.image == "v1" && imageOf(w.After.(*corev1.Pod)) != "v1" {
			h.Measures[withdrawn]++
		}
	} else if w.After == nil {
		h.pods--
	}
	if h.quota > 0 && h.pods == h.quota {
		h.addTrait("at the quota")
	}
	if h.log != nil && (h.ready != readyBefore || h.pods != podsBefore) {
		h.logf("%-40s %s", h.describePods(), w)
	}
}

func (h *history) addTrait(trait string) {
	if !slices.Contains(h.Traits, trait) {
		h.Traits = append(h.Traits, trait)
	}
}

func (h *history) countDowntime() {
	h.downtime += time.Duration(max(0, int(h.replicas)-h.ready)) * h.Now().Sub(h.countedAt)
	h.countedAt = h.Now()
}

// activePods returns the pods that are not terminating, sorted by name. Do not modify them.
func (h *history) activePods() (active []*corev1.Pod) {
	state := h.State()
	for _, pod := range state.List("Pod", namespace) {
		if pod.GetDeletionTimestamp() == nil {
			active = append(active, pod.(*corev1.Pod))
		}
	}
	return active
}

func (h *history) describePods() string {
	byImage := map[string]int{}
	for _, pod := range h.activePods() {
		byImage[imageOf(pod)]++
	}
	return fmt.Sprintf("%d ready of %s", h.ready, fmt.Sprint(byImage)[len("map"):])
}

func (h *history) logf(format string, args ...any) {
	if h.log != nil {
		fmt.Fprintln(h.log, h.Now().Format(time.TimeOnly), fmt.Sprintf(format, args...))
	}
}
