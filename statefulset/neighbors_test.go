package statefulset_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/internal/plannertest/violation"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

// neighbors plays histories in which workloads of all six kinds compete for volumes, orphans and
// names. The tests are in this package because StatefulSets compete for the most.
var neighbors = plannertest.Histories(20, playNeighbors)

// No workload writes an object that another workload controls, even if their selectors overlap or
// their names collide.
//
// Assumption: A deletion names the UID of its object, and not its controller. So it can reach a pod
// that was orphaned and adopted while the cache lagged.
//
// Assumption: StatefulSets whose claims have the same name share these claims, and so their data.
// For example, the template data-a of web and the template data of a-web both give data-a-web-0.
func TestGuaranteeNeighborsKeepApart(t *testing.T) {
	neighbors.Check(t, "NeighborsKeepApart", plannertest.Mutant{
		Name: "takes the pods of others for orphans",
		Bug: plannertest.Overwriting(plannertest.Seeing(func(pod *corev1.Pod, workload plan.Object) {
			if _, isSet := workload.(*appsv1.StatefulSet); isSet && !metav1.IsControlledBy(pod, workload) {
				pod.OwnerReferences = nil
			}
		})),
	})
}

// Each workload keeps its bounds beside its neighbors.
//
// Assumption: A StatefulSet adopts each orphaned ControllerRevision that it selects. If that
// revision has the same template and is the newest one, the StatefulSet updates its pods to it.
//
// Assumption: A pod that a ReplicaSet adopts counts toward maxSurge only once the status of the
// ReplicaSet reports it.
//
// Test limit: While a cache lags, the test checks only that no ReplicaSet or Job creates too many
// pods. It checks the order of pods only for the StatefulSets that are named web.
func TestGuaranteeNeighborsKeepBounds(t *testing.T) {
	neighbors.Check(t, "NeighborsKeepBounds", plannertest.Mutant{
		Name: "does not count an adopted pod",
		Bug: plannertest.Seeing(func(pod *corev1.Pod, workload plan.Object) {
			if _, isSet := workload.(*appsv1.ReplicaSet); isSet && pod.GenerateName == "" && len(pod.OwnerReferences) > 0 {
				pod.OwnerReferences[0].UID = "uid-other"
			}
		}),
	})
}

// After the last fault or edit, all neighbors stop writing. Each has reached its goal, or says what
// it waits for.
func TestGuaranteeNeighborsComeToRest(t *testing.T) {
	neighbors.Check(t, "NeighborsComeToRest", plannertest.Mutant{
		Name: "does not say what it waits for",
		Bug:  plannertest.Silently(func(plan.Action) bool { return false }),
	})
}

// neighborhood is a simulated cluster that judges each write of a planner.
type neighborhood struct {
	*sim.Cluster
	t          *testing.T
	random     *rand.Rand
	found      plannertest.Violations
	dataOn     map[string]plan.Ref // the claim that has had a volume since its last wipe
	hasAdopted map[types.UID]bool

	// The last plan, which the host carries out before it makes another one:
	planned   plantest.Snapshot
	observed  workloads.Observed
	isCurrent bool // no cache has lagged
}

func playNeighbors(t *testing.T, seed uint64, bug plannertest.Bug) plannertest.Violations {
	n := &neighborhood{
		Cluster:    sim.New(sim.Options{Nodes: 2, Seed: seed}),
		t:          t,
		random:     rand.New(rand.NewPCG(seed, 1)),
		found:      plannertest.Violations{},
		dataOn:     map[string]plan.Ref{},
		hasAdopted: map[types.UID]bool{},
	}
	n.SetImage("task", components.Behavior{Run: 5 * time.Second})
	var planners []workloads.Kind
	for _, kind := range workloads.All() {
		planners = append(planners, n.watched(kind, bug))
		n.AddHost(planners[len(planners)-1])
	}
	n.OnWrite(n.checkWrite)
	n.SetChaos(sim.Chaos{Conflict: 0.03, NoAnswer: 0.04, Crash: 0.02, Lag: oneOf(n.random, 0, 0, time.Second)})
	for range 4 {
		n.addVolume()
		n.addWorkload()
	}
	isBroken := func() bool { return len(n.found) > 0 } // a mutant may go on writing forever
	for range 20 {
		n.RunUntil(oneOf(n.random, 0, 100*time.Millisecond, 2*time.Second, 15*time.Second), isBroken)
		n.drawEvent()(n)
	}
	n.ClearFaults()
	for _, cronJob := range sim.List[*batchv1.CronJob](n.Cluster, "") {
		cronJob.Spec.Suspend = new(true)
		n.must(n.Update(cronJob))
	}
	if !n.RunUntil(time.Hour, isBroken) {
		n.checkRest(planners)
	}
	return n.found
}

func (n *neighborhood) list(kind, namespace string) []plan.Object {
	state := n.State()
	if !apiserver.HasNamespaces(kind) {
		namespace = ""
	}
	return state.List(kind, namespace)
}

// watched returns a kind that notes who plans, and from which objects.
func (n *neighborhood) watched(kind workloads.Kind, bug plannertest.Bug) workloads.Kind {
	healthy := kind.Plan
	kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		lags := func(name string) bool {
			return !slices.Equal(observed.List(name), n.list(name, workload.GetNamespace()))
		}
		n.observed, n.isCurrent = observed, !lags(kind.Name) && !slices.ContainsFunc(kind.Observes, lags)
		n.planned = plantest.Snapshot{Now: n.Now(), Workload: workload, Server: n.State(), Undone: observed.Undone, Memory: observed.Memory}
		if kind.Name == "StatefulSet" {
			n.planned.Policy = statefulset.Policy{BindClaims: workload.GetAnnotations()[workloads.PolicyAnnotation] == "bindClaims: true"}
		}
		if bug != nil {
			return bug(healthy, workload, observed)
		}
		return healthy(workload, observed)
	}
	return kind
}

func (n *neighborhood) report(guarantee, format string, args ...any) {
	if n.found.Has(guarantee) {
		return
	}
	var history []string
	for _, w := range n.Writes() {
		if w.Verb != "update-status" {
			history = append(history, w.String())
		}
	}
	n.found.Add(guarantee, fmt.Sprintf(format, args...), history)
}

func (n *neighborhood) checkWrite(w sim.Write) {
	n.checkVolumes(w)
	if workload := n.planned.Workload; workload != nil && strings.EqualFold(w.By, plan.KindOf(workload).Kind) {
		n.checkController(workload, w)
		n.checkBounds(workload, w)
	}
}

func (n *neighborhood) checkVolumes(w sim.Write) {
	claim, isClaim := w.After.(*corev1.PersistentVolumeClaim)
	if !isClaim || claim.Spec.VolumeName == "" {
		return
	}
	if first, isUsed := n.dataOn[claim.Spec.VolumeName]; isUsed && first.UID != claim.UID {
		n.report("OneClaim", "%s gets the volume %s, which has the data of %s", plan.RefTo(claim), claim.Spec.VolumeName, first)
	}
	n.dataOn[claim.Spec.VolumeName] = plan.RefTo(claim)
}

func (n *neighborhood) checkController(workload plan.Object, w sim.Write) {
	obj := w.Before
	if obj == nil || obj.GetUID() == workload.GetUID() {
		return
	}
	controller := metav1.GetControllerOf(obj)
	if controller == nil && metav1.IsControlledBy(w.Object(), workload) {
		n.hasAdopted[workload.GetUID()] = true
	}
	wasOwn := func(seen plan.Object) bool {
		return seen.GetUID() == obj.GetUID() && metav1.IsControlledBy(seen, workload)
	}
	if w.Verb == "delete" && slices.ContainsFunc(n.observed.List(plan.KindOf(obj).Kind), wasOwn) {
		return
	}
	isOwnPod := func(pod plan.Object) bool {
		return pod.GetUID() == controller.UID && metav1.IsControlledBy(pod, workload)
	}
	if controller != nil && controller.UID != workload.GetUID() && !slices.ContainsFunc(n.observed.List("Pod"), isOwnPod) {
		n.report("NeighborsKeepApart", "%s writes an object that %s %s controls: %s",
			plan.RefTo(workload), controller.Kind, controller.Name, w)
	}
}

func (n *neighborhood) checkBounds(workload plan.Object, w sim.Write) {
	after := n.planned
	after.Server = n.State()
	if stored, err := after.Server.Get(plan.RefTo(workload)); err == nil && n.isCurrent {
		after.Workload = stored
		err := plannertest.Subjects[plan.KindOf(workload).Kind].Step(n.planned, after)
		if slices.ContainsFunc(joined(err), n.breaksBound) {
			n.report("NeighborsKeepBounds", "%s: %v", plan.RefTo(workload), err)
		}
	}
	created, isPod := w.After.(*corev1.Pod)
	if !isPod || w.Before != nil {
		return
	}
	isSelected := func(pod *corev1.Pod) bool { return pod.Labels["app"] == created.Labels["app"] }
	limit, active := 0, generic.Filter(plantest.ActivePods(after), isSelected)
	switch workload := workload.(type) {
	case *appsv1.ReplicaSet:
		limit = int(*workload.Spec.Replicas)
	case *batchv1.Job:
		limit = int(*workload.Spec.Parallelism)
	default:
		return
	}
	if len(active) > limit {
		n.report("NeighborsKeepBounds", "%s has %d pods, and may have %d", plan.RefTo(workload), len(active), limit)
	}
}

func joined(err error) []error {
	if list, isJoined := err.(interface{ Unwrap() []error }); isJoined {
		return list.Unwrap()
	}
	return []error{err}
}

// breaksBound reports whether no assumption of NeighborsKeepBounds explains an error.
func (n *neighborhood) breaksBound(err error) bool {
	switch workload := n.planned.Workload.(type) {
	case *appsv1.StatefulSet:
		if violation.Breaks(err, "Partition") {
			own := generic.Filter(plantest.All[*appsv1.ControllerRevision](n.planned), func(r *appsv1.ControllerRevision) bool {
				return r.Labels["app"] == workload.Labels["app"] && (len(r.OwnerReferences) == 0 || metav1.IsControlledBy(r, workload))
			})
			templates := generic.GroupBy(own, func(r *appsv1.ControllerRevision) string { return string(r.Data.Raw) })
			return len(templates) == len(own)
		}
	case *appsv1.Deployment:
		if violation.Breaks(err, "MaxSurge") {
			return !slices.ContainsFunc(plantest.All[*appsv1.ReplicaSet](n.planned), func(rs *appsv1.ReplicaSet) bool {
				active := plantest.ActivePods(plantest.Snapshot{Workload: rs, Server: n.planned.Server})
				return metav1.IsControlledBy(rs, workload) && n.hasAdopted[rs.UID] && len(active) > int(rs.Status.Replicas)
			})
		}
	}
	return err != nil
}

func (n *neighborhood) checkRest(planners []workloads.Kind) {
	const guarantee = "NeighborsComeToRest"
	if last := n.Writes()[len(n.Writes())-1]; n.Now().Sub(last.At) < 10*time.Minute {
		n.report(guarantee, "the writes do not end: %s", last)
	}
	for _, kind := range planners {
		for _, workload := range n.list(kind.Name, "") {
			list := func(name string) []plan.Object { return n.list(name, workload.GetNamespace()) }
			result, err := kind.Plan(workload, workloads.Observed{Now: n.Now(), List: list})
			if err != nil || !result.Empty() {
				n.report(guarantee, "%s has work left: %v (%v)", plan.RefTo(workload), result.Actions, err)
			} else if status := workloads.Status(workload); !status.Done && len(result.Actions) == 0 {
				n.report(guarantee, "%s does not say what it waits for: %s", plan.RefTo(workload), status.Message)
			}
		}
	}
}
