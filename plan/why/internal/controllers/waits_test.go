package controllers

import (
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
)

// TestAwaited: what failed last matters until a later pod works.
func TestAwaited(t *testing.T) {
	noon := time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)
	rs := &appsv1.ReplicaSet{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "web", UID: "web"}}
	failed, succeeded := corev1.PodStatus{Phase: corev1.PodFailed}, corev1.PodStatus{Phase: corev1.PodSucceeded}
	starting := corev1.PodStatus{Phase: corev1.PodPending}
	ready := corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}}
	for _, test := range []struct {
		name string
		wait plan.Blocker
		pods []corev1.PodStatus // the oldest first
		want string
	}{
		{"pods fail again and again", plan.WaitPodReady, []corev1.PodStatus{ready, failed, failed, starting}, "pod-3 pod-2"},
		{"the next pod does not exist yet", plan.WaitPodReady, []corev1.PodStatus{failed}, "pod-0"},
		{"a pod has replaced the one that failed", plan.WaitPodReady, []corev1.PodStatus{failed, ready, starting}, "pod-2"},
		{"a Job has tried again", plan.WaitPodFinished, []corev1.PodStatus{failed, succeeded, starting}, "pod-2"},
		{"the workload is being deleted", plan.WaitDeletion, []corev1.PodStatus{failed, starting}, ""},
	} {
		var all []plan.Object
		for i, status := range test.pods {
			all = append(all, &corev1.Pod{Status: status, ObjectMeta: metav1.ObjectMeta{
				Namespace: "shop", Name: fmt.Sprintf("pod-%d", i), CreationTimestamp: metav1.NewTime(noon.Add(time.Duration(i) * time.Minute)),
				OwnerReferences: []metav1.OwnerReference{{UID: rs.UID, Controller: new(true)}},
			}})
		}
		var got []string
		for _, pod := range awaited(subject.NewCluster(snapshot.New(noon, all...), subject.Settings{}), plan.Wait{For: test.wait, Object: plan.RefTo(rs)}, rs, all) {
			got = append(got, pod.Name)
		}
		if strings.Join(got, " ") != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

// A deletion by a selector warns about the selected pods, and about no others.
func TestDeletionBySelectorWarns(t *testing.T) {
	now := metav1.Unix(0, 0)
	var all []plan.Object
	for _, revision := range []string{"old", "new"} {
		claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: revision, DeletionTimestamp: &now}}
		claim.Spec.VolumeName = "disk"
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: revision}}
		pod.Labels = map[string]string{"app": "db", "revision": revision}
		source := corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: claim.Name}}
		pod.Spec.Volumes = []corev1.Volume{{VolumeSource: source}}
		all = append(all, pod, claim)
	}
	cluster := subject.NewCluster(snapshot.New(now.Time, all...), subject.Settings{})
	sts := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "db"}}
	warnings := request(cluster, plan.Wait{Selector: "app=db,revision=old"}, sts).Fixes.Warnings()
	if !strings.Contains(warnings, "PVC old") || strings.Contains(warnings, "PVC new") {
		t.Errorf("want a warning only about the PVC old, got %q", warnings)
	}
}
