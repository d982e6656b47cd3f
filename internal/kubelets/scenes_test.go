//go:build linux

package kubelets

import (
	"os"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/kubelets/cluster"
)

// The pods of the scenes are ready while their server finds the file /shared/up.
const server = "httpd -f -p 80 -h /shared"

var (
	working        = release{name: "working", script: server}
	workingToo     = release{name: "working-too", script: server}
	crashing       = release{name: "crashing", script: "exit 1"}
	crashingFix    = release{name: "crashing-fix", script: "exit 2"}
	missingCommand = release{name: "missing-command", command: "/no-such-command"}
	inItsHook      = release{name: "in-its-hook", script: "touch /shared/$WORKLOAD/$HOSTNAME; " + server, hook: "sleep 240"}
	needsQuorum    = release{name: "needs-quorum", script: `touch /shared/$WORKLOAD/$HOSTNAME
		until [ "$(ls /shared/$WORKLOAD | wc -l)" -ge 2 ]; do sleep 1; done; ` + server}
	crashesLast    = release{name: "crashes-last", script: `[ $HOSTNAME != $WORKLOAD-0 ] && ` + server}
	worksOnOneNode = release{name: "works-on-one-node", script: `[ -n "$(ls /shared/$WORKLOAD)" ] || touch /shared/$WORKLOAD/$NODE
		[ -e /shared/$WORKLOAD/$NODE ] && ` + server}
)

const (
	// With this brokenAfter, a scene can wait until each pod that is down counts as broken.
	short = 20 * time.Second
	// With this one, a recovery that waits for brokenAfter fails the test.
	never = 10 * cluster.Timeout
)

// Each scene has two workloads with three pods and a maxUnavailable of 1. One is steered, and one
// has RollingUpdate. The test judges the steered one, and prints the figures of both.
func TestScenes(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t)
	buildControllers(t, c)
	c.Background(t, "kubeplan-controllers", "--kubeconfig=kubeconfig", "--leader-elect=false", "--steer")
	shared := c.AddNodes(t, 1)

	together(t, map[string]func(*testing.T){
		"reboot": func(t *testing.T) {
			nodes := c.AddNodes(t, 1)
			s := newScene(t, c, nodes, statefulSet, short, working)
			s.untilAllAreReady()
			s.release(crashing)
			s.untilReplaced(1)
			reboot(t, nodes[0])
			s.checkCost()
		},
		"hook": func(t *testing.T) {
			s := newScene(t, c, shared, statefulSet, short, inItsHook)
			s.untilAllHaveWritten()
			s.release(crashing)
			s.untilReplaced(1)
			s.checkCost()
		},
		"missing-command": func(t *testing.T) {
			s := newScene(t, c, shared, statefulSet, never, working)
			s.untilAllAreReady()
			s.release(missingCommand)
			s.untilReplaced(1)
			s.checkCost()
			s.losePod(1) // it comes back with the bad template
			s.recoverWith(working)
		},
		"all-crash": func(t *testing.T) {
			s := newScene(t, c, shared, statefulSet, never, crashing)
			s.untilAllHaveRestarted()
			s.recoverWith(working)
		},
		"outage": func(t *testing.T) {
			s := newScene(t, c, shared, statefulSet, short, working)
			s.untilAllAreReady()
			s.release(crashing)
			s.untilReplaced(1)
			check(os.Rename(s.folder+"/up", s.folder+"/down"))
			time.Sleep(3 * short)
			check(os.Rename(s.folder+"/down", s.folder+"/up"))
			s.checkCost()
		},
		"quorum": func(t *testing.T) {
			s := newScene(t, c, shared, statefulSet, short, crashing)
			s.untilAllHaveRestarted()
			s.recoverWith(needsQuorum)
		},
		"longest-back-off": func(t *testing.T) {
			s := newScene(t, c, shared, statefulSet, short, crashing)
			s.untilAllHaveRestarted()
			s.release(crashingFix)
			s.untilReplaced(3)
			s.checkCost()
			s.recoverWith(working)
		},
		"last-pod": func(t *testing.T) {
			s := newScene(t, c, shared, statefulSet, time.Second, working)
			s.untilAllAreReady()
			s.release(crashesLast)
			s.untilReplaced(replicas)
			replaced := time.Now()
			time.Sleep(9 * time.Minute) // no deadline is shorter than ten minutes
			asked := s.untilEvent("ManualActionRequired", "has made no progress")
			t.Logf("steered: a person is asked %v after the last pod was replaced", asked.Sub(replaced).Round(time.Second))
		},
		"leader-moves": func(t *testing.T) {
			s := newScene(t, c, shared, statefulSet, never, working)
			s.untilAllAreReady()
			s.setRoles(map[int]string{0: "leader"})
			s.settings = "updateLast: role=leader, paused: true"
			s.release(workingToo)
			s.untilEvent("Paused", "") // so steering has seen the first leader
			moved := time.Now()
			s.setRoles(map[int]string{0: "follower", 2: "leader"})
			s.settings = "updateLast: role=leader"
			s.recoverWith(workingToo)
			first, leader := s.untilEvent("SteeredDelete", "steered-1"), s.untilEvent("SteeredDelete", "steered-2")
			waited := first.Sub(moved.Truncate(time.Second)) // the time of an event has whole seconds
			t.Logf("steered: the first pod is deleted %v after the label has moved", waited)
			if waited < time.Minute || leader.Before(s.untilEvent("SteeredDelete", "steered-0")) {
				t.Error("steering has to wait for a minute, and to replace the new leader last")
			}
		},
		"daemonset-reboot": func(t *testing.T) {
			s := newScene(t, c, c.AddNodes(t, 3), daemonSet, short, working)
			s.untilAllAreReady()
			s.release(worksOnOneNode)
			s.untilReplaced(2)
			for _, node := range s.nodesWithOriginalPods() {
				reboot(t, node)
			}
			s.checkCost()
		},
	})
}

// reboot leaves a node without power until its pods have been down for more than brokenAfter.
func reboot(t *testing.T, node *cluster.Node) {
	node.CutPower(t)
	node.WaitFor(t, corev1.ConditionUnknown)
	time.Sleep(2 * short)
	node.Boot(t)
	node.WaitFor(t, corev1.ConditionTrue)
}
