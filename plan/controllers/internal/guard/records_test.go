package guard_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/kubeplan/kubeplan/plan"
)

// A workload is stopped for a migration. One edit starts it with the new image. Whatever holds that
// update, the old version must not see the migrated data.
func TestStoppedWorkloadStartsNoOldPod(t *testing.T) {
	for name, start := range map[string]func(*cluster){
		"a typo": func(c *cluster) { c.edit(inSpec(`"replicas": 3`), image("typo")) },
		"one failed dry run": func(c *cluster) {
			c.answer = func(context.Context, plan.Object) error { c.answer = validate; return errors.New("connection reset") }
			c.edit(inSpec(`"replicas": 3`), image("v2"))
		},
		"four certificates, 700 ms apart": func(c *cluster) {
			c.edit(inSpec(`"replicas": 3`), image("v2"))
			for i := range 4 {
				c.release(func(workload plan.Object) { setArgument(workload, i) })
				c.run(0)
				time.Sleep(700 * time.Millisecond)
			}
		},
	} {
		for _, kind := range []string{"StatefulSet", "Deployment"} {
			onCluster(t, kind+" with "+name, kind, func(c *cluster) {
				c.settle()
				c.edit(inSpec(`"replicas": 0`))
				c.settle()
				start(c)
				c.run(5 * time.Second)
				for _, pod := range c.pods() {
					if pod.Spec.Containers[0].Image == "v1" {
						c.Errorf("%s has the old version", pod.Name)
					}
				}
				c.edit(image("v2"))
				c.settle()
				c.expect("in the end", "v2 v2 v2")
			})
		}
	}
}

// A hold still replaces the only pod of a workload.
func TestOnlyPodReturnsInAHold(t *testing.T) {
	for _, kind := range []string{"StatefulSet", "Deployment"} {
		onCluster(t, kind, kind, func(c *cluster) {
			c.edit(inSpec(`"replicas": 1`))
			c.settle()
			c.edit(image("typo"))
			for range 2 {
				c.settle()
				c.lose(c.pods()[0])
				c.restart()
			}
			c.settle()
			c.expect("after the loss", "v1")
		})
	}
}

// Nobody has stopped this workload. It loses its only pod during a hold, and the first creation of
// the next pod is refused.
func TestOnlyPodReturnsAfterARefusal(t *testing.T) {
	onCluster(t, "StatefulSet", "StatefulSet", func(c *cluster) {
		c.edit(inSpec(`"replicas": 1`))
		c.settle()
		c.edit(image("typo"))
		c.settle()
		c.webhook = func(obj plan.Object) { obj.SetName(""); obj.SetGenerateName("") } // the store refuses it
		c.lose(c.pods()[0])
		c.run(2 * time.Second)
		c.expect("during the refusal", "")
		c.webhook = nil
		c.run(10 * time.Minute)
		c.expect("after the refusal", "v1")
	})
}

// The user scales up again before the last pod has stopped. So the workload was never stopped, and
// later it only loses its pods.
func TestCanceledStopInAHold(t *testing.T) {
	onCluster(t, "StatefulSet", "StatefulSet", func(c *cluster) {
		c.settle()
		c.edit(inSpec(`"replicas": 0`))
		c.host.Settle(time.Now())
		c.edit(inSpec(`"replicas": 3`), image("typo"))
		c.settle()
		c.expect("in the hold", "v1 v1 v1")
		for _, pod := range c.pods() {
			c.lose(pod)
		}
		c.settle()
		c.expect("after the loss", "v1 v1 v1")
	})
}

// The first revision was once stopped. A rollback to it has deleted all pods when the hold begins.
func TestEarlierStopIsForgotten(t *testing.T) {
	onCluster(t, "Deployment", "Deployment", func(c *cluster) {
		c.edit(inSpec(`"strategy": {"type": "Recreate", "rollingUpdate": null}`))
		c.settle()
		c.edit(inSpec(`"replicas": 0`))
		c.settle()
		c.edit(inSpec(`"replicas": 3`), image("v2"))
		c.settle()
		c.edit(image("v1"))
		c.host.Settle(time.Now())
		time.Sleep(time.Second)
		c.host.Settle(time.Now())
		c.edit(image("typo"))
		c.settle()
		if len(c.pods()) != 3 {
			c.Errorf("the hold has %d pods", len(c.pods()))
		}
	})
}
