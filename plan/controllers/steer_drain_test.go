package controllers_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/await"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
)

var runsRealTime = flag.Bool("real-time", false, "run the tests that take minutes and need an idle machine")

// A drain and the update both wait for the same new pod, and then each wants to take another one.
// The rollouts without eviction show how often that race is lost.
func TestSteerRacesWithADrain(t *testing.T) {
	if !*runsRealTime {
		t.Skip("it takes 2 minutes: add -real-time")
	}
	const rollouts = 30
	c := testenv.Start(t)
	c.AddNodes(3, images)
	c.RunKubernetes("statefulset-controller", "disruption-controller")
	runSteering(t, c)
	for _, evicts := range []bool{false, true} {
		var lost atomic.Int32
		t.Run(fmt.Sprint("evict=", evicts), func(t *testing.T) {
			for i := range rollouts {
				name := fmt.Sprintf("evict-%v-%d", evicts, i)
				t.Run(name, func(t *testing.T) {
					t.Parallel()
					set := steeredSets(t, c, fmt.Sprintf("{evict: %v}", evicts), 3, name)[0]
					addBudget(t, c, name, 1)
					history := watchPods(t, c, name+"-")
					setImage(t, c, set, "slow:2")
					history.awaitDeletions(t, 1)
					drainPod(t, c, name, 0)
					updated(t, c, set, "slow:2")
					history.awaitDeletions(t, 3)
					history.mu.Lock()
					defer history.mu.Unlock()
					if history.mostDown > 1 {
						lost.Add(1)
					}
				})
			}
		})
		t.Logf("evict: %v: two pods were down in %d of %d rollouts", evicts, lost.Load(), rollouts)
		if evicts && lost.Load() > 0 {
			t.Error("eviction has not kept the budget")
		}
	}
}

// runSteering runs the steering controller in this process.
func runSteering(t *testing.T, c *testenv.Cluster) {
	t.Helper()
	mgr := emptyManager(t, c.Config)
	if err := controllers.AddToManager(mgr, controllers.Options{Steer: true}); err != nil {
		t.Fatal(err)
	}
	c.Run(mgr)
}

// drainPod tries to evict a pod every 100 ms, until the budget allows it or the pod is gone.
func drainPod(t *testing.T, c *testenv.Cluster, set string, ordinal int) {
	t.Helper()
	const period = 100 * time.Millisecond
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: fmt.Sprint(set, "-", ordinal)}}
	time.Sleep(period + rand.N(period)) // so that the attempts are not in step with the update
	succeed(t, await.Until(period, time.Minute, func() string {
		err := c.SubResource("eviction").Create(t.Context(), pod, &policyv1.Eviction{})
		if err == nil || apierrors.IsNotFound(err) {
			return ""
		}
		return err.Error()
	}))
}
