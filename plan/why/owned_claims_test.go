package why_test

import (
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
)

// After a canceled scale-down, Kubernetes lets a pod that is not ready keep owning its claim.
func TestAdviceToDeleteOwnerOfClaim(t *testing.T) {
	created := metav1.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	named := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: "shop", Name: name, UID: types.UID(name), CreationTimestamp: created}
	}
	for name, c := range map[string]struct {
		replicas int32
		owner    types.UID
		warnings int // in the summary, and in the note
	}{"the owner": {1, "db-0", 2}, "an earlier pod": {1, "gone", 0}, "a surplus pod": {0, "db-0", 0}} {
		sts, pod := &appsv1.StatefulSet{ObjectMeta: named("db")}, &corev1.Pod{ObjectMeta: named("db-0")}
		sts.Spec.Replicas, sts.Spec.VolumeClaimTemplates = &c.replicas, []corev1.PersistentVolumeClaim{{ObjectMeta: named("data")}}
		pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(sts, appsv1.SchemeGroupVersion.WithKind("StatefulSet"))}
		pod.Spec.NodeName, pod.Status.Phase = "node", corev1.PodRunning
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.ContainersReady, Status: "True"}, {Type: corev1.PodReady, Status: "False"}}
		claim := &corev1.PersistentVolumeClaim{ObjectMeta: named("data-db-0")}
		claim.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: "Pod", Name: pod.Name, UID: c.owner}}

		answer := why.Explain(snapshot.New(created.Add(time.Hour), sts, pod, claim), plan.RefTo(pod)).String()
		if !strings.Contains(answer, "delete pod db-0") || strings.Count(answer, "also deletes PVC data-db-0") != c.warnings {
			t.Errorf("%s: want %d warnings:\n%s", name, c.warnings, answer)
		}
	}
}
