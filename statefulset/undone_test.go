package statefulset_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/simtest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

// refuse carries out plans of a burst of one until each of the names was tried. The API server
// refuses all actions on the first name.
func refuse(t *testing.T, c *cluster, names ...string) {
	t.Helper()
	tried := map[string]bool{}
	for range 2 * len(names) {
		for _, a := range c.plan(t, statefulset.Policy{Burst: 1}).Actions {
			name := a.Target().Name
			switch a.(type) {
			case plan.Create, plan.Delete, plan.Update:
				tried[name] = true
				if name == names[0] {
					c.undone(a, denied)
				}
			}
		}
	}
	for _, name := range names {
		if !tried[name] {
			t.Errorf("%s is never tried", name)
		}
	}
}

// In Parallel one object that the API server always refuses does not delay the others, even if a
// burst or a budget has room for one only.
func TestRefusedObjectDelaysNoOther(t *testing.T) {
	t.Run("a pod", func(t *testing.T) { refuse(t, web(2, parallel), "web-0", "web-1") })
	t.Run("a claim", func(t *testing.T) { refuse(t, web(2, parallel, claims("data")), "data-web-0", "data-web-1") })
	t.Run("a surplus pod", func(t *testing.T) { refuse(t, web(0, parallel).pod(0).pod(1), "web-1", "web-0") })
	t.Run("an outdated pod", func(t *testing.T) { refuse(t, updated(2, parallel).pod(0).pod(1), "web-1", "web-0") })
	t.Run("the claim of an outdated pod", func(t *testing.T) {
		c := updated(2, parallel, claims("data"), retention(retain, remove)).pod(0).pod(1).claim("data", 0).claim("data", 1, ownedByPod(1))
		refuse(t, c, "data-web-1", "web-0")
	})
	t.Run("an orphan", func(t *testing.T) { refuse(t, web(2, parallel).pod(0, orphan), "web-0", "web-1") })
	t.Run("a revision", func(t *testing.T) {
		c := web(2, parallel, partition(2)).image("app:2")
		refuse(t, c, c.plan(t, statefulset.Policy{}).Actions[0].Target().Name, "web-0")
	})
}

// With OrderedReady the order itself decides: the next pod is tried again and again.
func TestRefusedInOrder(t *testing.T) {
	c := updated(2, maxUnavailable(intstr.FromInt32(1))).pod(0).pod(1)
	for range 3 {
		deletion := c.plan(t, statefulset.Policy{}).Actions[0]
		expect(t, "deletion", lines([]plan.Action{deletion}), "delete Pod web-1: the pod is of an old revision")
		c.undone(deletion, denied)
	}
}

func TestNamespaceIsBeingDeleted(t *testing.T) {
	c := web(2, parallel).pod(5)
	refusal := &metav1.Status{Details: &metav1.StatusDetails{Causes: []metav1.StatusCause{{Type: corev1.NamespaceTerminatingCause}}}}
	c.undone(c.plan(t, statefulset.Policy{}).Actions[0], refusal)
	expect(t, "plan", lines(c.plan(t, statefulset.Policy{}).Actions), "delete Pod web-5: the pod is surplus",
		"wait: the namespace is being deleted and accepts no new pods")
}

// However many replicas there are, and however large their template is, a plan has a limited size.
func TestPlanHasLimitedSize(t *testing.T) {
	size := func(c *cluster) (bytes int) {
		for _, a := range c.plan(t, statefulset.Policy{}).Actions {
			if create, ok := a.(plan.Create); ok {
				bytes += len(create.Object.(*corev1.Pod).Annotations["large"])
			}
		}
		return bytes
	}
	c := web(10_000, parallel)
	c.Revisions = nil
	c.sts.Spec.Template.Annotations = map[string]string{"large": strings.Repeat("x", 65_000)}
	c.record(1, "app:1")
	if got := size(c); got != 500*65_000 {
		t.Errorf("%d bytes", got)
	}
	endless := web(math.MaxInt32, parallel, start(1))
	if got := len(lines(endless.plan(t, statefulset.Policy{}).Actions)); got != 500 {
		t.Errorf("%d actions", got)
	}
	endless.Revisions = nil
	if got := len(lines(endless.plan(t, statefulset.Policy{}).Actions)); got != 1 {
		t.Errorf("%d actions without a revision", got)
	}
}

// No claim accepts its new owner, and one pod cannot be deleted. The other pods are replaced.
func TestRefusedClaimOwnersDelayNoPod(t *testing.T) {
	refusing := func(policy statefulset.Policy) *sim.Cluster {
		c := simulate(t, workloads.StatefulSet(policy), web(4, parallel, claims("data")).sts)
		c.Fail(sim.Fault{Verb: "update", Kind: "PersistentVolumeClaim", Answer: apiserver.OverQuota})
		c.Fail(sim.Fault{Verb: "delete", Name: "web-0", Answer: apiserver.OverQuota})
		simtest.Edit(t, c, "web", retention(remove, retain))
		return c
	}
	t.Run("outdated pods", func(t *testing.T) {
		c := refusing(statefulset.Policy{})
		simtest.Edit(t, c, "web", withImage("app:2"))
		c.Advance(time.Hour)
		if got := updatedReplicas(t, c); got != 3 {
			t.Errorf("%d pods are updated, want 3", got)
		}
	})
	t.Run("finished pods", func(t *testing.T) {
		c := refusing(statefulset.Policy{Burst: 1})
		for _, name := range []string{"web-0", "web-1"} {
			if err := c.Evict("default", name, "the node is out of memory"); err != nil {
				t.Fatal(err)
			}
		}
		c.Advance(time.Hour)
		if phase := simtest.Get[*corev1.Pod](t, c, "web-1").Status.Phase; phase != corev1.PodRunning {
			t.Errorf("web-1 is %s, want Running", phase)
		}
	})
}

// No pod accepts its lost label, and all pods but one cannot be deleted.
func TestRefusedLabelsDelayNoPod(t *testing.T) {
	const replicas = 4
	for deletable := range replicas {
		c := simulate(t, workloads.StatefulSet(statefulset.Policy{}), web(replicas, parallel).sts)
		c.Fail(sim.Fault{Verb: "update", Kind: "Pod", Answer: apiserver.OverQuota})
		for ordinal := range replicas {
			name := fmt.Sprint("web-", ordinal)
			simtest.Edit(t, c, name, func(pod *corev1.Pod) { delete(pod.Labels, appsv1.StatefulSetPodNameLabel) })
			if ordinal != deletable {
				c.Fail(sim.Fault{Verb: "delete", Name: name, Answer: apiserver.OverQuota})
			}
		}
		simtest.Edit(t, c, "web", withImage("app:2"))
		c.Advance(time.Hour)
		if updatedReplicas(t, c) != 1 {
			t.Errorf("web-%d is not updated", deletable)
		}
	}
}
