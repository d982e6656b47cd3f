package daemonset_test

import (
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
)

// The conditions of these guarantees are in checkPlan and playFleet, under the names of the tests.
// They are checked in all states of a small cluster, and in random histories with simulated kubelets.

var (
	fleetHistories = plannertest.Histories(100, playFleet)
	fleetStates    = plannertest.States(searchFleet)
	steering       = plannertest.Both(fleetHistories, fleetStates)
)

func TestSteerHistories(t *testing.T) { fleetHistories.CheckAll(t) }

// Steering deletes the pod of a working node only if at most maxUnavailable nodes are down
// afterward.
//
// Assumption: A pod or a node can fail before the cache shows it.
//
// Definition: A node may not count for its first five minutes. With ignoreDownNodes, a node that is
// not ready may not count, unless this update has replaced its pod. A node that has not been ready
// since before the update counts as not replaced once it gets a taint that the template does not
// tolerate.
//
// Assumption: A node no longer counts once it is deleted, or has no pod and a taint of yours keeps
// the pod away. So if an autoscaler deletes the nodes that a template breaks, the update continues.
// Try a release on some nodes first, with holdNodes.
func TestGuaranteeSteerMaxUnavailable(t *testing.T) {
	steering.Check(t, "SteerMaxUnavailable", steerMutant{
		Name: "counts only the nodes that Kubernetes desires",
		Bug: misreading(func(fleet *daemonset.Fleet) {
			fleet.Nodes = slices.DeleteFunc(fleet.Nodes, func(n *corev1.Node) bool {
				return !daemonset.ShouldRun(fleet.DaemonSet, n).ShouldRun
			})
		}),
	}, steerMutant{
		Name: "trusts a pod between two crashes",
		Bug:  seeingContainers(func(c *corev1.ContainerStatus) { c.LastTerminationState.Terminated = nil }),
	}, steerMutant{
		Name: "does not count a node that is out of service",
		Bug:  misreading(func(fleet *daemonset.Fleet) { fleet.Facts = nil }),
		In:   fleetStates,
	})
}

// Unless an updated pod works and the kubelet reports a failure of the old pod, even a pod that is
// not ready is deleted only if at most maxUnavailable replacements are unfinished afterward.
//
// Definition: A reported failure is the longest back-off, or an error of the image or the
// configuration before the first start, while nothing else runs. It counts after brokenAfter, which
// includes the time in a crash loop. For a pod in which nothing has ever run, it counts at once,
// and so does the lack of a node.
//
// Definition: A node that does not count as down has no unfinished replacement.
//
// Assumption: Kubernetes uses the new template for each pod that it creates, also on a new node.
//
// Assumption: A new pod or its node can fail before the cache shows it.
func TestGuaranteeSteerNoSpread(t *testing.T) {
	steering.Check(t, "SteerNoSpread", steerMutant{
		Name: "replaces all unready pods, as RollingUpdate does",
		Bug:  rollingUpdate,
	}, steerMutant{
		Name: "takes an unready pod for dead",
		Bug:  seeingNoImage,
		In:   fleetStates,
	})
}

// A bad template costs at most maxUnavailable pods that run or would run again, also after a
// reboot, during a hook, and over several bad releases.
//
// Definition: A pod whose failure the kubelet has reported for brokenAfter does not count.
//
// Definition: A failed replacement from an earlier release still counts against maxUnavailable when
// Steer considers an old pod that is down. It stops counting once a pod of the current template
// works. It also does not count if the revision of that old pod has a failing pod that was created
// after the replacement.
//
// Definition: Deleting the current ControllerRevision, or recreating the DaemonSet after
// --cascade=orphan, counts as a change of the template.
//
// Limit: If a node fails during its replacement and gets no new pod, no object shows that failed
// attempt. The next template can then cost further pods that are not ready. Repair or delete that
// node before you release again.
func TestGuaranteeSteerBadRelease(t *testing.T) {
	steering.Check(t, "SteerBadRelease", steerMutant{
		Name: "takes a pod in its hook for one that has no image",
		Bug: seeingContainers(func(c *corev1.ContainerStatus) {
			if c.State.Waiting != nil && c.State.Waiting.Reason == "ContainerCreating" {
				c.State.Waiting.Reason = "ImagePullBackOff"
			}
		}),
		In: fleetStates,
	})
}

// While no replacement is unfinished, an old pod whose failure the kubelet has reported for
// brokenAfter does not wait for the failed attempt of an earlier template, even on a dead node.
//
// Definition: A pause and a hold come first, and the pod has to be able to come back.
func TestGuaranteeSteerRepair(t *testing.T) {
	steering.Check(t, "SteerRepair", steerMutant{
		Name: "takes a pod without an image for one that is starting",
		Bug: seeingContainers(func(c *corev1.ContainerStatus) {
			if c.State.Waiting != nil {
				c.State.Waiting.Reason = "ContainerCreating"
			}
		}),
		In: fleetStates,
	})
}

// Steering deletes no pod on a held node, and no pod during a pause.
//
// Assumption: Kubernetes itself deletes the pod if the new template no longer selects its node.
//
// Assumption: A pause or a hold does not stop a plan that has already been made.
func TestGuaranteeSteerHolds(t *testing.T) {
	steering.Check(t, "SteerHolds",
		steerMutant{Name: "ignores holds", Bug: misreading(func(fleet *daemonset.Fleet) { fleet.Facts = nil })},
		steerMutant{Name: "ignores a pause", Bug: misreading(func(fleet *daemonset.Fleet) { fleet.Pause = "" })})
}

// Steering deletes no pod that would not come back because its node is unreachable, or has a taint
// that the template does not tolerate.
//
// Assumption: The node can fail or get the taint after it was read. Steering also cannot foresee
// that the new pod is refused, or does not fit on the node.
func TestGuaranteeSteerComesBack(t *testing.T) {
	steering.Check(t, "SteerComesBack", steerMutant{
		Name: "ignores taints",
		Bug:  seeingNodes(func(n *corev1.Node) { n.Spec.Taints = nil }),
		In:   fleetStates,
	}, steerMutant{
		Name: "deletes a pod that tolerates its unreachable node",
		Bug:  seeingNodes(func(n *corev1.Node) { n.Status.Conditions = nil }),
	})
}

// Steering deletes only outdated pods, so a rollback keeps the pods that were not updated yet.
//
// Assumption: A rollback does not stop a plan that has already been made.
func TestGuaranteeSteerOnlyOutdated(t *testing.T) {
	steering.Check(t, "SteerOnlyOutdated", steerMutant{
		Name: "takes each pod from before the last release for outdated",
		Bug: misreading(func(fleet *daemonset.Fleet) {
			changeCopies(fleet.Pods, func(p *corev1.Pod) {
				if p.CreationTimestamp.Before(&fleet.Revisions[len(fleet.Revisions)-1].CreationTimestamp) {
					old(p)
				}
			})
		}),
	})
}

// A good template reaches all nodes however broken the old pods are, and only then is the plan
// empty.
//
// Assumption: The nodes are ready, in service, not held, and free of taints that the template does
// not tolerate. A pod that already has the template recovers, and a terminating pod disappears.
//
// Limit: If the default container ends every few minutes, even with the exit code 0, the template
// does not count as good.
//
// Assumption: As in Kubernetes, a pod counts as updated if its label pod-template-generation
// matches. A new DaemonSet starts at 1, so it may keep the pods that it adopts. Use kubectl rollout
// restart.
//
// Limit: If maxUnavailable new pods do not fit on their nodes, or wait for a quorum, the update
// stops even if all old pods are broken. Raise maxUnavailable then.
func TestGuaranteeSteerConverges(t *testing.T) {
	steering.Check(t, "SteerConverges", steerMutant{
		Name: "never asks to be called again",
		Bug: func(fleet daemonset.Fleet) (plan.Result, error) {
			result, err := daemonset.Steer(fleet)
			return plan.Result{Actions: result.Actions}, err
		},
	})
}

// Each stall of an update ends by itself, or the plan asks a person and names a pod.
//
// Definition: A pause, a hold and a node that is out of service have Waits of their own, and never
// expire. An update ends when all pods have the new template, even if they fail.
//
// Limit: If pods or nodes keep failing and recovering, it can take twice brokenAfter plus ten
// minutes and minReadySeconds until a person is asked.
//
// Limit: The planner has no clock of progress. It may only wait if Kubernetes does not write the
// status or creates a pod again and again, if a program keeps editing the DaemonSet, or if pods
// keep failing and recovering while a pod is missing or held. It also needs metadata.managedFields.
// --steer asks a person at its own deadline. In an operator, alert on an update that takes too
// long.
//
// Known problem (An adopted daemon pod): --steer does not see an adopted pod without the label
// controller-revision-hash. It reports that the node has no pod. Delete that pod.
func TestGuaranteeSteerStallAsks(t *testing.T) {
	steering.Check(t, "SteerStallAsks", steerMutant{
		Name: "waits for a day",
		Bug:  misreading(func(fleet *daemonset.Fleet) { fleet.BrokenAfter = 24 * time.Hour }),
	})
}
