package guard_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// These mistakes cost no pod, in Workload and in a wrapper.
func TestTemplateThatDiffersForTheSameInput(t *testing.T) {
	for name, value := range map[string]func(call int) any{
		"clock":  func(int) any { return time.Now().Unix() },
		"random": func(call int) any { return call },
		"map":    func(call int) any { return call%8 == 7 }, // as the order of two keys
	} {
		for _, kind := range kindsWithRevisions {
			for _, place := range []string{"Workload", "wrapper"} {
				onCluster(t, name+" in the "+place+" of a "+kind, kind, func(c *cluster) {
					calls := 0
					mistake := func(workload plan.Object) {
						if calls++; mainContainer(workload).Image == "v2" {
							setArgument(workload, value(calls))
						}
					}
					if place == "Workload" {
						c.convert = mistake
					} else {
						c.wrap(func(workload plan.Object, observed workloads.Observed, inner planFunc) (workloads.Result, error) {
							mistake(workload)
							return inner(workload, observed)
						})
					}
					c.settle()
					c.edit(image("v2"))
					c.run(29 * time.Second)
					c.expectWarning("")
					c.run(2 * time.Second)
					c.expectWarning("UpdateHeld: spec.template keeps changing")
					c.lose(c.pods()[0])
					c.restart()
					c.settle()
					c.expect("after a loss and a restart", "v1 v1 v1")
					c.expectNoDeletion()
					c.edit(image("v3"))
					c.settle()
					c.expect("after the correction", "v3 v3 v3")
				})
			}
		}
	}
}

// Slow functions are repeated 8 times, and fast ones 64 times.
func TestRepetitions(t *testing.T) {
	for took, want := range map[time.Duration]int{0: 64, 2 * time.Millisecond: 25, 60 * time.Millisecond: 8} {
		onCluster(t, fmt.Sprint("Workload takes ", took), "StatefulSet", func(c *cluster) {
			c.settle()
			c.convert = func(plan.Object) { time.Sleep(took) }
			c.edit(image("typo"))
			c.run(time.Second / 2) // one plan, and another one after a second
			c.expectWarning("UpdateHeld: the API server would refuse")
			if repetitions := c.conversions - c.plans; repetitions != want {
				c.Errorf("%d repetitions, want %d", repetitions, want)
			}
		})
	}
}

// The time of the plan is a clock, too, even if the functions are so slow that the second ends
// during a plan.
func TestWrapperThatReadsTheTimeOfThePlan(t *testing.T) {
	onCluster(t, "StatefulSet", "StatefulSet", func(c *cluster) {
		c.settle()
		c.wrap(func(workload plan.Object, observed workloads.Observed, inner planFunc) (workloads.Result, error) {
			setArgument(workload, observed.Now.Unix())
			time.Sleep(400 * time.Millisecond)
			return inner(workload, observed)
		})
		now := time.Now()
		for range 5 {
			c.host.Settle(now)
		}
		c.settle()
		c.expectNoDeletion()
	})
}

// The first second of an update creates no pod from the old template.
func TestWaitCreatesNoOldPod(t *testing.T) {
	onCluster(t, "one edit updates and scales", "StatefulSet", func(c *cluster) {
		c.settle()
		c.edit(image("v2"), inSpec(`"replicas": 4`))
		c.settle()
		c.expect("after the update", "v2 v2 v2 v2")
		if c.deleted != 3 {
			c.Errorf("%d pods were deleted, want 3", c.deleted)
		}
	})
	onCluster(t, "the user corrects the template, and deletes the stuck pod", "StatefulSet", func(c *cluster) {
		c.settle()
		c.edit(image("bad"))
		c.settle()
		c.edit(image("v2"))
		c.lose(c.pods()[2])
		c.settle()
		c.expect("after the correction", "v2 v2 v2")
	})
}

// Each update begins after a second, however many have come before it, and although none has ended.
func TestNoWaitGrows(t *testing.T) {
	for _, kind := range kindsWithRevisions {
		onCluster(t, kind, kind, func(c *cluster) {
			c.settle()
			for token := range 10 {
				c.release(image("bad"), func(workload plan.Object) { setArgument(workload, token) })
				c.run(time.Second)
				revisions := slices.Concat(c.host.Store.List("ReplicaSet", ""), c.host.Store.List("ControllerRevision", ""))
				if want := token + 2; len(revisions) != want {
					c.Fatalf("%d revisions after the token %d, want %d", len(revisions), token, want)
				}
			}
			c.expectWarning("")
		})
	}
}

// Pods that are never ready use up maxSurge. Each token still reaches a pod, although the next one
// comes after five seconds.
func TestTokensReachPodsAfterAnOutage(t *testing.T) {
	onCluster(t, "Deployment", "Deployment", func(c *cluster) {
		c.settle()
		for token, version := range []string{"bad", "bad", "bad", "v1", "v1", "v1"} {
			c.release(image(version), func(workload plan.Object) { setArgument(workload, token) })
			c.run(5 * time.Second)
			hasToken := func(pod *corev1.Pod) bool {
				return slices.Contains(pod.Spec.Containers[0].Args, fmt.Sprint(token))
			}
			if !slices.ContainsFunc(c.pods(), hasToken) {
				c.Fatalf("no pod has the token %d", token)
			}
		}
		c.expectWarning("")
	})
}

// A wait ends with the plan that does not wait. The next update starts from the beginning.
func TestEarlierWaitIsForgotten(t *testing.T) {
	for name, meanwhile := range map[string]func(plan.Object){
		"the edit is undone":      image("v1"),
		"the workload is invalid": inSpec(`"replicas": -1`),
		"the update is held":      image("typo"),
	} {
		onCluster(t, name, "StatefulSet", func(c *cluster) {
			c.settle()
			c.release(image("v2"))
			c.run(0)
			c.release(meanwhile)
			c.run(35 * time.Second)
			c.warnings = nil
			c.release(image("v3"))
			c.settle()
			c.expect("after the update", "v3 v3 v3")
			c.expectWarning("")
		})
	}
}

// A Secret whose hash is in the template may change at any time, and the spec stays the same.
func TestChangesOfACorrectOperator(t *testing.T) {
	for name, test := range map[string]struct {
		pauses  []time.Duration // after each change
		isStuck bool            // no rollout ends
	}{
		"three within a rollout":    {pauses: slices.Repeat([]time.Duration{2 * time.Second}, 3)},
		"each after its rollout":    {pauses: slices.Repeat([]time.Duration{15 * time.Second}, 6)},
		"rarely, in a stuck update": {pauses: slices.Repeat([]time.Duration{11 * time.Minute}, 4), isStuck: true},
		"many within a rollout":     {pauses: slices.Repeat([]time.Duration{2 * time.Second}, 6)},
		"many within a second":      {pauses: make([]time.Duration, 6)},
	} {
		onCluster(t, name, "StatefulSet", func(c *cluster) {
			c.settle()
			if test.isStuck {
				c.edit(policy("hold: app"))
			}
			for secret, pause := range test.pauses {
				c.convert = func(workload plan.Object) { setArgument(workload, secret) }
				c.run(pause)
			}
			c.edit(policy(""))
			c.run(30 * time.Second)
			c.expectWarning("")
			for _, pod := range c.pods() {
				if args := pod.Spec.Containers[0].Args; !slices.Equal(args, []string{fmt.Sprint(len(test.pauses) - 1)}) {
					c.Errorf("%s has the arguments %q", pod.Name, args)
				}
			}
		})
	}
}

func TestQuickEditsStopNoRepair(t *testing.T) {
	onCluster(t, "StatefulSet", "StatefulSet", func(c *cluster) {
		c.settle()
		c.lose(c.pods()[0])
		for i := range 6 {
			time.Sleep(500 * time.Millisecond)
			c.edit(image(fmt.Sprint("v2.", i)))
			c.run(0)
		}
		c.expect("during the edits", "v1 v1 v1")
		c.settle()
		c.expect("after the edits", "v2.5 v2.5 v2.5")
		c.expectWarning("")
	})
}

// Only what reaches the planner counts, and only if it replaces pods.
func TestHarmlessChanges(t *testing.T) {
	clock := func(workload plan.Object) { setArgument(workload, time.Now().Unix()) }
	onCluster(t, "a wrapper overwrites the value", "Deployment", func(c *cluster) {
		c.convert = clock
		c.wrap(func(workload plan.Object, observed workloads.Observed, inner planFunc) (workloads.Result, error) {
			setArgument(workload, "fixed")
			return inner(workload, observed)
		})
		c.settle()
		c.edit(image("v2"))
		c.settle()
		c.expect("after the update", "v2 v2 v2")
		c.expectWarning("")
	})
	onCluster(t, "OnDelete", "DaemonSet", func(c *cluster) {
		c.convert = clock
		c.edit(strategy("OnDelete"))
		c.settle()
		c.edit(image("v2"))
		c.lose(c.pods()[0])
		c.settle()
		c.expect("after a deletion", "v2 v1 v1")
		c.expectWarning("")
	})
	onCluster(t, "a wrapper plans a second template", "StatefulSet", func(c *cluster) {
		c.wrap(func(workload plan.Object, observed workloads.Observed, inner planFunc) (workloads.Result, error) {
			other := apicalls.Copy(workload)
			setArgument(other, "what if")
			_, _ = inner(other, observed)
			return inner(workload, observed)
		})
		c.settle()
		c.edit(image("v2"))
		c.settle()
		c.expect("after the update", "v2 v2 v2")
		c.expectWarning("")
	})
}

func TestRestartChecksNothing(t *testing.T) {
	for name, test := range map[string]struct {
		kind   string
		before edits
	}{
		"StatefulSet":         {kind: "StatefulSet"},
		"DaemonSet":           {kind: "DaemonSet"},
		"Deployment":          {kind: "Deployment"},
		"a canary":            {kind: "StatefulSet", before: edits{partition(2), image("v2")}},
		"a stuck rollout":     {kind: "DaemonSet", before: edits{image("bad")}},
		"a paused Deployment": {kind: "Deployment", before: edits{inSpec(`"paused": true`), image("v2")}},
	} {
		onCluster(t, name, test.kind, func(c *cluster) {
			c.settle()
			c.edit(test.before...)
			c.settle()
			version := c.host.Store.Version()
			c.conversions, c.dryRuns = 0, 0
			c.restart()
			c.run(0) // one plan
			if c.conversions != 1 || c.dryRuns > 0 || c.host.Store.Version() != version {
				c.Errorf("%d calls of Workload and %d dry runs, from version %s to %s",
					c.conversions, c.dryRuns, version, c.host.Store.Version())
			}
		})
	}
}

// A wrapper may plan a second time because of what it has read in the first plan.
func TestWrapperThatReadsThePlan(t *testing.T) {
	onCluster(t, "plans twice", "StatefulSet", func(c *cluster) {
		c.wrap(func(workload plan.Object, observed workloads.Observed, inner planFunc) (workloads.Result, error) {
			result, err := inner(workload, observed)
			if slices.ContainsFunc(result.Actions, func(action plan.Action) bool { return action.Target().Kind == "ControllerRevision" }) {
				return inner(workload, observed)
			}
			return result, err
		})
		c.settle()
		c.edit(image("v2"))
		c.settle()
		c.expect("after the update", "v2 v2 v2")
		c.expectWarning("")
	})
}
