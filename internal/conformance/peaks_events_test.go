package conformance

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	podutil "k8s.io/kubernetes/pkg/api/v1/pod"
	k8scontroller "k8s.io/kubernetes/pkg/controller"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// This file draws the histories of TestPeaks.

// drawRollout edits a healthy workload several times. The last edit may follow any write, and may
// move the ordinals of a StatefulSet.
func (t trial) drawRollout(workload plan.Object) plantest.Snapshot {
	at, size := t.drawCluster(workload, 6)
	if rapid.Bool().Draw(t.T, "interrupted") {
		way := []plantest.Snapshot{at}
		t.settle(at, passingRefusal{}, func(c *cluster) error {
			c.onWrite = func(plantest.Snapshot) { way = append(way, c.Snapshot) }
			return c.plan()
		})
		at = way[rapid.IntRange(0, len(way)-1).Draw(t.T, "writes")]
		at.Now = at.Now.Add(time.Minute)
		image := rapid.SampledFrom([]string{"web:3", "web:2", "web:1", brokenImage + ":3"}).Draw(t.T, "image")
		t.edit(&at, image, max(1, size+rapid.Int32Range(-2, 2).Draw(t.T, "growth")))
	}
	if set, ok := generic.DeepCopy(at.Workload).(*appsv1.StatefulSet); ok && plantest.Rarely(t.T, "the ordinals move", 4) {
		set.Spec.Ordinals = &appsv1.StatefulSetOrdinals{Start: rapid.Int32Range(1, 6).Draw(t.T, "start")}
		at.Workload = t.must(at.Server.Update(set))
	}
	return at
}

// drawScaledStatefulSet draws a StatefulSet whose scale-down may delete claims.
func drawScaledStatefulSet(t *rapid.T) plan.Object {
	set := drawStatefulSet(t).(*appsv1.StatefulSet)
	if rapid.Bool().Draw(t, "whenScaled: Delete") {
		set.Spec.PersistentVolumeClaimRetentionPolicy = &appsv1.StatefulSetPersistentVolumeClaimRetentionPolicy{
			WhenDeleted: appsv1.RetainPersistentVolumeClaimRetentionPolicyType,
			WhenScaled:  appsv1.DeletePersistentVolumeClaimRetentionPolicyType,
		}
	}
	if plantest.Rarely(t, "Recreate", 4) {
		set.Spec.UpdateStrategy = appsv1.StatefulSetUpdateStrategy{Type: appsv1.RecreateStatefulSetStrategyType}
	}
	return set
}

// drawRefusedWrite draws one type of write, to all objects of a kind or to one of them. The update
// of an orphan is its adoption.
func (t trial) drawRefusedWrite(at plantest.Snapshot) string {
	verb := rapid.SampledFrom([]string{"create", "delete", "create", "update", ""}).Draw(t.T, "verb")
	if verb == "" {
		return ""
	}
	kind := t.kind.creates
	otherKinds := map[string][]string{
		"StatefulSet": {"PersistentVolumeClaim", "ControllerRevision"},
		"DaemonSet":   {"ControllerRevision"},
	}[t.kind.name]
	if len(otherKinds) > 0 && plantest.Rarely(t.T, "another kind", 5) {
		kind = rapid.SampledFrom(otherKinds).Draw(t.T, "kind")
	}
	write, objects := verb+" "+kind, at.List(kind)
	hasKnownNames := len(objects) > 0 && (verb != "create" || t.kind.name == "StatefulSet")
	if hasKnownNames && rapid.Bool().Draw(t.T, "one object") {
		write += " " + drawOne(t.T, objects).GetName()
	}
	return write
}

// drawOne returns a copy. It draws an index, which keeps the object out of the log of a failure.
func drawOne[T plan.Object](t *rapid.T, objects []T) T {
	return generic.DeepCopy(objects[rapid.IntRange(0, len(objects)-1).Draw(t, "object")])
}

// playEvent draws an event. The host may restart just before, so that it knows of no refusal.
func (j *judge) playEvent() {
	if _, err := j.ours.Server.Get(plan.RefTo(j.ours.Workload)); err != nil {
		return // the TTL of a Job has ended
	}
	if plantest.Rarely(j.T, "restart", 3) {
		clear(j.ours.hosts)
		j.events = append(j.events, "a restart")
	}
	events := []func(){j.failProbes, j.evict, j.failProbes, j.scaleDown, j.orphan}
	if j.kind.name == "Deployment" {
		events = []func(){j.lowerAvailableReplicas, j.scaleDown, j.orphan}
	}
	events[rapid.IntRange(0, len(events)-1).Draw(j.T, "event")]()
}

func (j *judge) failProbes() {
	setReady := func(pod *corev1.Pod, status corev1.ConditionStatus, reason string) {
		pod = pod.DeepCopy()
		ready := podutil.GetPodReadyCondition(pod.Status)
		ready.Status, ready.Reason, ready.LastTransitionTime = status, reason, metav1.NewTime(j.ours.Now)
		j.must(j.ours.Server.UpdateStatus(pod))
	}
	for _, pod := range generic.Filter(j.activePods(), podutil.IsPodReady) {
		if !plantest.Rarely(j.T, "passes its probe", 3) {
			setReady(pod, corev1.ConditionFalse, briefFailure)
		}
	}
	j.compareAfter("failed probes")
	for _, pod := range generic.Filter(j.activePods(), failsBriefly) {
		setReady(pod, corev1.ConditionTrue, "")
	}
	j.compareAfter("the recovery")
}

func (j *judge) evict() {
	if pods := j.activePods(); len(pods) > 0 {
		j.must(j.ours.Server.Delete(j.ours.Now, plan.RefTo(drawOne(j.T, pods)), metav1.DeleteOptions{}))
		j.compareAfter("an eviction")
	}
}

// lowerAvailableReplicas is how a Deployment sees a failed probe or an eviction. The ReplicaSet
// recovers when the Deployment rests.
func (j *judge) lowerAvailableReplicas() {
	for _, rs := range plantest.All[*appsv1.ReplicaSet](j.ours.Snapshot) {
		rs = rs.DeepCopy()
		rs.Status.AvailableReplicas -= rapid.Int32Range(0, rs.Status.AvailableReplicas).Draw(j.T, "lost pods")
		rs.Status.ReadyReplicas = rs.Status.AvailableReplicas
		j.must(j.ours.Server.UpdateStatus(rs))
	}
	j.compareAfter("failed probes")
}

func (j *judge) scaleDown() {
	lower := func(size *int32) { *size = max(0, *size-rapid.Int32Range(1, 3).Draw(j.T, "fewer")) }
	edited := generic.DeepCopy(j.ours.Workload)
	switch w := edited.(type) {
	case *appsv1.ReplicaSet:
		lower(w.Spec.Replicas)
	case *appsv1.Deployment:
		lower(w.Spec.Replicas)
	case *appsv1.StatefulSet:
		lower(w.Spec.Replicas)
	case *batchv1.Job:
		lower(w.Spec.Parallelism)
	case *appsv1.DaemonSet:
		if nodes := plantest.All[*corev1.Node](j.ours.Snapshot); len(nodes) > 0 {
			node := drawOne(j.T, nodes)
			node.Spec.Taints = []corev1.Taint{{Key: "retired", Effect: corev1.TaintEffectNoExecute}}
			edited = node
		}
	}
	j.must(j.ours.Server.Update(edited))
	j.compareAfter("a scale-down")
}

// orphan removes the owner of one child, as the restore of a backup does.
func (j *judge) orphan() {
	if children := j.ours.List(j.kind.creates); len(children) > 0 {
		child := drawOne(j.T, children)
		child.SetOwnerReferences(nil)
		j.must(j.ours.Server.Update(child))
		j.compareAfter("a lost owner reference")
	}
}

func (j *judge) activePods() []*corev1.Pod {
	return generic.Filter(plantest.All[*corev1.Pod](j.ours.Snapshot), k8scontroller.IsPodActive)
}
