package daemonset_test

import (
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/internal/planner/revisions"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/internal/plannertest/steertest"
	"github.com/kubeplan/kubeplan/plan"
)

// These releases run like steertest.Good. The name of a release is also the hash of its revision.
const (
	firstRelease steertest.Release = "first"
	fixedRelease steertest.Release = "fixed"
	killsNode    steertest.Release = "kills-node" // the node is unreachable once the pod runs
)

type steerFunc = func(daemonset.Fleet) (plan.Result, error)

// fleetWorld is a cluster with a clock, the pods of package steertest, and a host that steers the
// DaemonSet.
type fleetWorld struct {
	daemonset.Fleet // without the nodes and the pods
	machines        []*machine
	wanted          steertest.Release
	serial          int
	kubelet         steertest.Kubelet
	needsPod        bool // a node is not ready without a pod, as with a network plugin

	steer      steerFunc
	plan       plan.Result
	staleUntil time.Time          // the host sees no change of a pod until then
	deleted    map[types.UID]bool // the host waits until its cache shows these deletions

	log    []string
	broken plannertest.Violations
}

// machine is a node with its pod.
type machine struct {
	daemonset.NodeFacts
	node       *corev1.Node
	pod        *steertest.Pod
	cached     steertest.State // as the host sees the pod
	isStuck    bool            // its kubelet reports nothing about the pod
	isOff      bool            // the node has no power
	isReplaced bool            // steering has deleted a pod here since the last release
	isLost     bool            // steering has deleted a viable pod here, and the node has not worked since
}

// newFleetWorld returns a cluster that has run a release for an hour. If steer is nil, it is
// daemonset.Steer.
func newFleetWorld(nodes int, release steertest.Release, steer steerFunc, edits ...func(*appsv1.DaemonSet)) *fleetWorld {
	if steer == nil {
		steer = daemonset.Steer
	}
	w := &fleetWorld{
		Fleet:   daemonset.Fleet{Now: now.Add(-time.Hour), DaemonSet: agent(append(edits, onDelete)...)},
		steer:   steer,
		deleted: map[types.UID]bool{},
		broken:  plannertest.Violations{},
	}
	for range nodes {
		w.join()
	}
	w.release(release)
	w.runFor(time.Hour)
	return w
}

func (w *fleetWorld) note(format string, args ...any) {
	w.log = append(w.log, w.Now.Format(time.TimeOnly)+" "+fmt.Sprintf(format, args...))
}

func (w *fleetWorld) join() {
	w.serial++
	m := &machine{node: node(fmt.Sprint("node-", w.serial))}
	m.node.CreationTimestamp.Time = w.Now
	m.setReady(corev1.ConditionTrue, w.Now)
	w.machines = append(w.machines, m)
}

// setReady sets the condition of the node, and its taints as Kubernetes does.
func (m *machine) setReady(status corev1.ConditionStatus, since time.Time) {
	if len(m.node.Status.Conditions) == 0 || m.readiness() != status {
		condition := corev1.NodeCondition{Type: corev1.NodeReady, Status: status, LastTransitionTime: metav1.NewTime(since)}
		m.node.Status.Conditions = []corev1.NodeCondition{condition}
	}
	m.node.Spec.Taints, m.isOff = nil, m.isOff && status == corev1.ConditionUnknown
	switch status {
	case corev1.ConditionFalse:
		tainted(corev1.TaintNodeNotReady, corev1.TaintEffectNoSchedule)(m.node)
	case corev1.ConditionUnknown:
		tainted(corev1.TaintNodeUnreachable, corev1.TaintEffectNoSchedule)(m.node)
	}
}

func (m *machine) readiness() corev1.ConditionStatus { return m.node.Status.Conditions[0].Status }

// release changes the template. The host makes one plan before it sees the revision.
func (w *fleetWorld) release(release steertest.Release) {
	w.note("release %s", release)
	ds := w.DaemonSet
	template, spec := &ds.Spec.Template.Spec, release.Spec()
	w.wanted, template.InitContainers, template.Containers = release, spec.InitContainers, spec.Containers
	ds.ManagedFields = []metav1.ManagedFieldsEntry{{Time: &metav1.Time{Time: w.Now}}}
	ds.Generation++
	ds.Status.ObservedGeneration = ds.Generation
	for _, m := range w.machines {
		m.isReplaced, m.isLost = false, m.isLost && release.NeverWorks()
	}
	w.decide()
	for _, known := range w.Revisions {
		if known.Name == "agent-"+string(release) {
			renumbered := metav1.ManagedFieldsEntry{
				Time:     &metav1.Time{Time: w.Now},
				FieldsV1: metav1.NewFieldsV1(`{"f:revision":{}}`),
			}
			if known.Revision != ds.Generation-1 {
				known.ManagedFields = []metav1.ManagedFieldsEntry{renumbered}
			}
			known.Revision = ds.Generation
			return
		}
	}
	created := revision(string(release), ds.Generation)
	created.CreationTimestamp.Time = w.Now
	created.Data.Raw, _ = revisions.Data(&ds.Spec.Template)
	w.Revisions = append(w.Revisions, created)
}

func (w *fleetWorld) newPod(node string, release steertest.Release, at time.Time) *steertest.Pod {
	w.serial++
	p := pod(node, named(fmt.Sprint(release, "-", w.serial)), of(string(release)))
	p.CreationTimestamp.Time = at
	return steertest.NewPod(p, release)
}

func (w *fleetWorld) change(m *machine, change func(*steertest.Pod, time.Time)) {
	if m.pod != nil && m.pod.DeletionTimestamp == nil {
		m.pod.Node = m.nodeState()
		change(m.pod, w.Now)
	}
}

func (w *fleetWorld) failProbes(fail bool, machines ...*machine) {
	for _, m := range machines {
		if m.pod != nil {
			m.pod.FailsProbe = fail
		}
	}
}

func (m *machine) nodeState() steertest.NodeState {
	switch {
	case m.isOff:
		return steertest.NodeIsOff
	case m.readiness() == corev1.ConditionUnknown, m.isStuck:
		return steertest.NodeIsUnreachable
	}
	return steertest.NodeIsUp
}

// sync does the work of Kubernetes on one node, and returns when there is more.
func (w *fleetWorld) sync(m *machine) time.Time {
	if m.pod == nil && daemonset.ShouldRun(w.DaemonSet, m.node).ShouldRun {
		m.pod = w.newPod(m.node.Name, w.wanted, w.Now)
	}
	if m.pod == nil {
		return time.Time{}
	}
	m.pod.Node, m.pod.Kubelet = m.nodeState(), w.kubelet
	next := m.pod.Sync(w.Now)
	if m.pod.Pod == nil {
		if m.pod = nil; w.needsPod {
			m.setReady(corev1.ConditionFalse, w.Now)
		}
		return w.Now.Add(time.Second)
	}
	if m.pod.Release == killsNode && m.pod.Runs && !m.pod.IsReady() {
		m.setReady(corev1.ConditionUnknown, w.Now)
	}
	return next
}

func (m *machine) current() steertest.State {
	if m.pod == nil {
		return steertest.State{}
	}
	return m.pod.State
}

// input returns what the host sees.
func (w *fleetWorld) input() daemonset.Fleet {
	fleet, facts := w.Fleet, map[string]daemonset.NodeFacts{}
	for _, m := range w.machines {
		if !w.Now.Before(w.staleUntil) {
			m.cached = m.current()
		}
		if m.cached.Pod != nil {
			fleet.Pods = append(fleet.Pods, m.cached.Pod)
		}
		fleet.Nodes, facts[m.node.Name] = append(fleet.Nodes, m.node), m.NodeFacts
	}
	fleet.Facts = func(n *corev1.Node, _ *corev1.Pod) daemonset.NodeFacts { return facts[n.Name] }
	return fleet
}

// decide makes a plan, checks it, and returns the nodes whose pods it deletes.
func (w *fleetWorld) decide() (chosen []*machine) {
	fleet := w.input()
	if slices.ContainsFunc(fleet.Pods, func(p *corev1.Pod) bool { return w.deleted[p.UID] && p.DeletionTimestamp == nil }) {
		w.plan.Wake = time.Time{}
		return nil
	}
	var err error
	if w.plan, err = w.steer(fleet); err != nil {
		panic(err)
	}
	for _, action := range w.plan.Actions {
		if deletion, isDeletion := action.(plan.Delete); isDeletion {
			hasPod := func(m *machine) bool { return m.cached.Pod != nil && m.cached.UID == deletion.Object.UID }
			chosen = append(chosen, w.machines[slices.IndexFunc(w.machines, hasPod)])
		}
	}
	for _, m := range w.machines {
		m.isLost = m.isLost && !(w.isDone(m) && m.current().Pod == m.cached.Pod)
	}
	w.checkPlan(chosen)
	return chosen
}

func (w *fleetWorld) runFor(duration time.Duration) {
	w.runUntil(duration, func() bool { return false })
}

// runUntil plans only when an object has changed, and at the time Wake.
func (w *fleetWorld) runUntil(limit time.Duration, isReached func() bool) bool {
	for end := w.Now.Add(limit); w.Now.Before(end); {
		next := end
		for _, m := range w.machines {
			next = plan.Earliest(next, w.sync(m))
		}
		for _, m := range w.decide() {
			if m.current().Pod == m.cached.Pod { // the precondition
				w.note("steering deletes %s on %s", m.pod.Name, m.node.Name)
				m.isLost = m.isLost || isViable(m.cached, w.Now)
				w.change(m, steertest.Delete)
				m.isReplaced, w.deleted[m.pod.UID], next = true, true, w.Now
			}
		}
		if w.staleUntil.After(w.Now) {
			next = plan.Earliest(next, w.staleUntil)
		} else if isReached() {
			return true
		}
		w.Now = w.Now.Add(max(plan.Earliest(next, w.plan.Wake).Sub(w.Now), time.Second))
	}
	return false
}

func (w *fleetWorld) count(test func(*machine) bool) (count int) {
	for _, m := range w.machines {
		if test(m) {
			count++
		}
	}
	return count
}

func (w *fleetWorld) waitsFor(blockers ...plan.Blocker) bool {
	return slices.ContainsFunc(w.plan.Actions, func(action plan.Action) bool {
		wait, isWait := action.(plan.Wait)
		return isWait && slices.Contains(blockers, wait.For)
	})
}
