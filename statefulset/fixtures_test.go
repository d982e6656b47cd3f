package statefulset_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/simtest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

var now = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

// cluster is a StatefulSet named web and what is observed for it.
type cluster struct {
	sts *appsv1.StatefulSet
	statefulset.Observed
}

// web has a number of replicas and the revision of its template, which runs the image app:1.
func web(replicas int32, edits ...func(*appsv1.StatefulSet)) *cluster {
	sts := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web", UID: "uid-web", Generation: 1}}
	sts.Spec.Replicas = &replicas
	sts.Spec.ServiceName = "web-service"
	sts.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"app": "web"}}
	sts.Spec.Template.Labels = map[string]string{"app": "web"}
	sts.Spec.Template.Spec.Containers = []corev1.Container{{Name: "main", Image: "app:1"}}
	for _, edit := range edits {
		edit(sts)
	}
	c := &cluster{sts: sts, Observed: statefulset.Observed{Now: now}}
	c.record(1, "app:1")
	c.sts.Status.CurrentRevision = c.revision("app:1")
	c.sts.Status.UpdateRevision = c.revision("app:1")
	return c
}

// updated is a cluster whose template has changed from app:1 to app:2. Both revisions exist.
func updated(replicas int32, edits ...func(*appsv1.StatefulSet)) *cluster {
	c := web(replicas, edits...).image("app:2")
	c.record(2, "app:2")
	return c
}

func (c *cluster) image(image string) *cluster {
	c.sts.Spec.Template.Spec.Containers[0].Image = image
	return c
}

// record adds the revision that the planner itself creates for an image.
func (c *cluster) record(number int64, image string) *appsv1.ControllerRevision {
	sts := c.sts.DeepCopy()
	sts.DeletionTimestamp = nil
	sts.Spec.Template.Spec.Containers[0].Image = image
	result, err := statefulset.Plan(sts, statefulset.Observed{Now: now}, statefulset.Policy{})
	if err != nil {
		panic(err)
	}
	revision := result.Actions[0].(plan.Create).Object.(*appsv1.ControllerRevision)
	revision.Revision, revision.UID = number, types.UID("uid-"+revision.Name)
	c.Revisions = append(c.Revisions, revision)
	return revision
}

// revision is the name of the recorded revision of an image.
func (c *cluster) revision(image string) string {
	for _, r := range c.Revisions {
		if strings.Contains(string(r.Data.Raw), `"`+image+`"`) {
			return r.Name
		}
	}
	panic("no revision of " + image)
}

// pod adds the pod of an ordinal. It runs app:1 and is available.
func (c *cluster) pod(ordinal int, edits ...func(*corev1.Pod)) *cluster {
	name := fmt.Sprintf("web-%d", ordinal)
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: name, UID: types.UID("uid-" + name), ResourceVersion: "5",
			Labels: map[string]string{
				"app": "web", appsv1.StatefulSetPodNameLabel: name, appsv1.PodIndexLabel: fmt.Sprint(ordinal),
				appsv1.StatefulSetRevisionLabel: c.revision("app:1"),
			},
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(c.sts, appsv1.SchemeGroupVersion.WithKind("StatefulSet"))},
		},
		Spec: corev1.PodSpec{NodeName: "node-1"},
		Status: corev1.PodStatus{
			Phase:      corev1.PodRunning,
			Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(now.Add(-time.Minute))}},
		},
	}
	for _, edit := range edits {
		edit(pod)
	}
	c.Pods = append(c.Pods, pod)
	return c
}

// runs makes a pod one of the recorded revision of an image.
func (c *cluster) runs(image string) func(*corev1.Pod) {
	return func(pod *corev1.Pod) { pod.Labels[appsv1.StatefulSetRevisionLabel] = c.revision(image) }
}

// claim adds the claim of a template and an ordinal.
func (c *cluster) claim(template string, ordinal int, edits ...func(*corev1.PersistentVolumeClaim)) *cluster {
	name := fmt.Sprintf("%s-web-%d", template, ordinal)
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name, UID: types.UID("uid-" + name)}}
	claim.Spec = claimSpec()
	for _, edit := range edits {
		edit(claim)
	}
	c.Claims = append(c.Claims, claim)
	return c
}

func (c *cluster) undone(a plan.Action, refusal *metav1.Status) *cluster {
	c.Undone = append(c.Undone, plan.Undone{Action: a, Refusal: refusal})
	return c
}

func (c *cluster) plan(t *testing.T, policy statefulset.Policy) statefulset.Result {
	t.Helper()
	result, err := statefulset.Plan(c.sts, c.Observed, policy)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func unready(pod *corev1.Pod)  { pod.Status.Conditions = nil }
func deleting(pod *corev1.Pod) { pod.DeletionTimestamp = &metav1.Time{Time: now} }
func orphan(pod *corev1.Pod)   { pod.OwnerReferences = nil }
func finished(pod *corev1.Pod) { pod.Status.Phase, pod.Status.Conditions = corev1.PodFailed, nil }
func pending(pod *corev1.Pod) {
	pod.Status.Phase, pod.Status.Conditions, pod.Spec.NodeName = corev1.PodPending, nil, ""
}
func foreign(pod *corev1.Pod) { pod.OwnerReferences[0].UID = "uid-other" }
func name(name string) func(*corev1.Pod) {
	return func(pod *corev1.Pod) { pod.Name = name }
}

func claimDeleting(claim *corev1.PersistentVolumeClaim) {
	claim.DeletionTimestamp = &metav1.Time{Time: now}
}

func parallel(sts *appsv1.StatefulSet) { sts.Spec.PodManagementPolicy = appsv1.ParallelPodManagement }
func onDelete(sts *appsv1.StatefulSet) {
	sts.Spec.UpdateStrategy.Type = appsv1.OnDeleteStatefulSetStrategyType
}
func recreate(sts *appsv1.StatefulSet) {
	sts.Spec.UpdateStrategy.Type = "Recreate"
}
func beingDeleted(sts *appsv1.StatefulSet) { sts.DeletionTimestamp = &metav1.Time{Time: now} }

func minReady(seconds int32) func(*appsv1.StatefulSet) {
	return func(sts *appsv1.StatefulSet) { sts.Spec.MinReadySeconds = seconds }
}

func start(ordinal int32) func(*appsv1.StatefulSet) {
	return func(sts *appsv1.StatefulSet) { sts.Spec.Ordinals = &appsv1.StatefulSetOrdinals{Start: ordinal} }
}

func partition(ordinal int32) func(*appsv1.StatefulSet) {
	return func(sts *appsv1.StatefulSet) { rolling(sts).Partition = &ordinal }
}

func maxUnavailable(value intstr.IntOrString) func(*appsv1.StatefulSet) {
	return func(sts *appsv1.StatefulSet) { rolling(sts).MaxUnavailable = &value }
}

func rolling(sts *appsv1.StatefulSet) *appsv1.RollingUpdateStatefulSetStrategy {
	if sts.Spec.UpdateStrategy.RollingUpdate == nil {
		sts.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateStatefulSetStrategy{}
	}
	return sts.Spec.UpdateStrategy.RollingUpdate
}

func claims(names ...string) func(*appsv1.StatefulSet) {
	return func(sts *appsv1.StatefulSet) {
		for _, name := range names {
			sts.Spec.VolumeClaimTemplates = append(sts.Spec.VolumeClaimTemplates,
				corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: claimSpec()})
		}
	}
}

func claimSpec() corev1.PersistentVolumeClaimSpec {
	return corev1.PersistentVolumeClaimSpec{
		AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
	}
}

// lines prints the plan without the status and the namespace, one action a line. What a person has
// to delete is in brackets.
func lines(actions []plan.Action) []string {
	var list []string
	for _, a := range actions {
		if _, ok := a.(plan.UpdateStatus); ok {
			continue
		}
		line := strings.ReplaceAll(a.String(), "default/", "")
		if wait, ok := a.(plan.Wait); ok && wait.Delete.Kind != "" {
			line += " [" + wait.Delete.Name + wait.Selector + "]"
		}
		list = append(list, line)
	}
	return list
}

// expect compares lines.
func expect(t *testing.T, what string, got []string, want ...string) {
	t.Helper()
	if diff := cmp.Diff(strings.Join(want, "\n"), strings.Join(got, "\n")); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}

var denied = &metav1.Status{Reason: metav1.StatusReasonForbidden, Message: "denied by a webhook"}

// simulate returns a simulated cluster at rest. Its StorageClass allows no expansion.
func simulate(t *testing.T, kind workloads.Kind, sts *appsv1.StatefulSet) *sim.Cluster {
	c := sim.New(sim.Options{Nodes: 3})
	c.AddHost(kind)
	simtest.Create(t, c, simtest.Class("disks", storagev1.VolumeBindingImmediate, true))
	simtest.Create(t, c, &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Name: sts.Name}, Spec: sts.Spec})
	simtest.Quiet(t, c)
	return c
}

func updatedReplicas(t *testing.T, c *sim.Cluster) int {
	return int(simtest.Get[*appsv1.StatefulSet](t, c, "web").Status.UpdatedReplicas)
}
