package local_test

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
)

func TestSurplusPodIsDeletedWithThePolicyOrphan(t *testing.T) {
	m := newMachine(t)
	m.apply(database("default", "v1", 1))
	m.run()
	m.apply(database("default", "v1", 0))
	m.Settle(m.now)
	m.remove(get[*corev1.Pod](m, "db-0"), metav1.DeletePropagationOrphan)
	if warnings, _ := settle(t, m.Host); len(warnings) > 0 {
		t.Fatal(warnings)
	}
	m.run()
	if pods := m.Store.List("Pod", ""); len(pods) > 0 {
		t.Errorf("%s is left", pods[0].GetName())
	}
}

// Known limitation: bindClaims gives a surplus pod no volume. This is the advice of the manual.
func TestDeletingPendingSurplusPodsEndsAScaleDown(t *testing.T) {
	m := newMachine(t)
	m.apply(database("default", "v1", 2))
	m.run()
	for _, name := range []string{"db-0", "db-1"} {
		m.setStatus(get[*corev1.Pod](m, name), corev1.PodPending, corev1.ConditionFalse)
	}
	m.apply(database("default", "v1", 0))
	m.Settle(m.now)
	for _, name := range []string{"db-0", "db-1"} {
		m.remove(get[*corev1.Pod](m, name), metav1.DeletePropagationBackground)
	}
	m.run()
	if pods := m.Store.List("Pod", ""); len(pods) > 0 {
		t.Errorf("%s is left", pods[0].GetName())
	}
}

func TestReplaceBrokenPodsDeletesPendingSurplusPods(t *testing.T) {
	for policy, want := range map[string]int{"bindClaims: true": 2, "{bindClaims: true, replaceBrokenPods: true}": 0} {
		m := newMachine(t)
		m.start(database("default", "v1", 2))
		for _, name := range []string{"db-0", "db-1"} {
			m.setStatus(get[*corev1.Pod](m, name), corev1.PodPending, corev1.ConditionFalse)
		}
		m.apply(strings.Replace(database("default", "v1", 0), "bindClaims: true", policy, 1))
		for range 2 {
			m.Settle(m.now)
			for _, pod := range m.Store.List("Pod", "") {
				if pod.GetDeletionTimestamp() != nil {
					m.must(m.Store.Delete(m.now, plan.RefTo(pod), metav1.DeleteOptions{GracePeriodSeconds: new(int64)}))
				}
			}
		}
		if got := len(m.Store.List("Pod", "")); got != want {
			t.Errorf("%s: %d pods are left, want %d", policy, got, want)
		}
	}
}
