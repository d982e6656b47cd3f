package why_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/why"
)

func spreadOverNodes(pod *corev1.PodSpec) {
	pod.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{
		{MaxSkew: 1, TopologyKey: corev1.LabelHostname, WhenUnsatisfiable: corev1.DoNotSchedule, LabelSelector: selector},
	}
}

func onePodPerNode(pod *corev1.PodSpec) {
	terms := []corev1.PodAffinityTerm{{TopologyKey: corev1.LabelHostname, LabelSelector: selector}}
	pod.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: terms}}
}

// drainedRollout is a rollout on three nodes, of which some were drained before it began.
type drainedRollout struct {
	replicas int32
	needs    func(*corev1.PodSpec)
	before   string // a history before the pods are created
	drained  []string

	uncordon       string // the advised nodes
	uncordonEndsIt bool
	maxUnavailable int32
}

// TestAdviceBesideDrainedNodes: an uncordon is the first advice exactly if it ends the rollout. The
// advised maxUnavailable is the lowest that replaces all old pods.
func TestAdviceBesideDrainedNodes(t *testing.T) {
	for name, c := range map[string]drainedRollout{
		"spread": {
			replicas: 3, needs: spreadOverNodes, drained: []string{"node3"},
			uncordon: "node3", uncordonEndsIt: true, maxUnavailable: 2,
		},
		"spread needs both nodes": {
			replicas: 3, needs: spreadOverNodes, drained: []string{"node2", "node3"},
			uncordon: "node2 node3", uncordonEndsIt: true, maxUnavailable: 3,
		},
		"anti-affinity without a spare node": {
			replicas: 3, needs: onePodPerNode, drained: []string{"node3"},
			uncordon: "node3", maxUnavailable: 2,
		},
		"anti-affinity with a spare node": {
			replicas: 2, needs: onePodPerNode, drained: []string{"node3"},
			uncordon: "node3", uncordonEndsIt: true, maxUnavailable: 1,
		},
		"one of two nodes is enough": {
			replicas: 1, needs: onePodPerNode, drained: []string{"node2", "node3"},
			uncordon: "node2", uncordonEndsIt: true, maxUnavailable: 1,
		},
		"the missing replica fills the node": {
			replicas: 3, needs: requests("3"), drained: []string{"node3"},
			uncordon: "node3", maxUnavailable: 2,
		},
		"the node is also tainted": {
			replicas: 2, needs: onePodPerNode, before: "taint a node", drained: []string{"node3"},
			maxUnavailable: 1,
		},
		"the old pod also holds a volume": {
			replicas: 1, needs: onePodPerNode, drained: []string{"node2", "node3"},
			before:         "a class appears, create the claim, needs a claim",
			maxUnavailable: 1,
		},
		"no node is drained": {replicas: 3, needs: onePodPerNode, maxUnavailable: 1},
	} {
		t.Run(name, func(t *testing.T) {
			w := c.start(t)
			answer := w.answerAfter(0)
			t.Log(answer)
			uncordon := argumentsOf(answer, "uncordon")
			if got := strings.Join(uncordon, " "); got != c.uncordon {
				t.Fatalf("the advice uncordons %q, want %q", got, c.uncordon)
			}
			if isFirst := slices.Contains(answer.Remedies[0].Command, "uncordon"); isFirst != c.uncordonEndsIt {
				t.Errorf("the uncordon is the first advice: %t", isFirst)
			}
			if note := answer.Remedies[0].Note; c.uncordonEndsIt && !strings.Contains(note, "unless other pending pods") {
				t.Errorf("the advice promises room that other pods can take: %s", note)
			}
			w.setCordons(t, uncordon, false)
			if ends := w.obstacle() == ""; ends != c.uncordonEndsIt {
				t.Errorf("the uncordon ends the rollout: %t", ends)
			}

			w = c.start(t)
			w.checkPatch(t, answer, c.maxUnavailable)
			w.setCordons(t, uncordon, false)
			if obstacle := w.obstacle(); obstacle != "" {
				t.Errorf("after both commands, %s", obstacle)
			}
		})
	}
}

func (c drainedRollout) start(t *testing.T) *world {
	w := after(t, "Deployment", "scale to 0, 1m")
	if c.before != "" {
		w.do(t, c.before)
	}
	w.apply(t, editTemplate(c.needs), scale(c.replicas))
	w.setCordons(t, c.drained, true)
	for _, pod := range sim.List[*corev1.Pod](w.Cluster, "") {
		if slices.Contains(c.drained, pod.Spec.NodeName) {
			w.apply(t, func(w *world) error { return w.Delete(plan.RefTo(pod), metav1.DeleteOptions{}) })
		}
	}
	w.apply(t, setImage("web:2"))
	return w
}

// TestAdviceIfOnlyTheLeaderIsReady: the rollout keeps the old leader, although maxUnavailable is 1.
func TestAdviceIfOnlyTheLeaderIsReady(t *testing.T) {
	for _, replicas := range []int32{2, 3} {
		for _, maxUnavailable := range []int32{0, replicas - 1} {
			t.Run(fmt.Sprintf("%d replicas, maxUnavailable %d", replicas, maxUnavailable), func(t *testing.T) {
				w := after(t, "Deployment", "scale to 0, 1m, unready image")
				w.apply(t, surge(intstr.FromInt32(1), intstr.FromInt32(maxUnavailable)), scale(replicas))
				leader := sim.List[*corev1.Pod](w.Cluster, "")[0]
				elect := func(w *world) error { return w.SetPodReady(leader.Namespace, leader.Name, true) }
				w.apply(t, elect, actions["restart"])
				explain := func(log string) why.Answer {
					options := why.Options{Logs: func(*corev1.Pod, string, bool) string { return log }}
					return options.Explain(w.snapshot(), plan.RefTo(w.workload()))
				}

				// A new pod that is merely broken is no reason to stop the only pod that works.
				if answer := explain("error: unknown setting"); answer.State != why.Stuck || argumentsOf(answer, "patch") != nil {
					t.Errorf("want Stuck without a patch:\n%s", answer)
				}
				answer := explain("the lock is held by " + leader.Name)
				if !strings.Contains(answer.String(), "This means downtime") {
					t.Errorf("the answer does not name the price:\n%s", answer)
				}
				w.checkPatch(t, answer, replicas)
			})
		}
	}
}

// checkPatch checks that the advised patch replaces all old pods, and that a lower limit does not.
func (w *world) checkPatch(t *testing.T, answer why.Answer, maxUnavailable int32) {
	t.Helper()
	hasLimit := strings.Contains(answer.String(), fmt.Sprintf(`"maxUnavailable":%d}`, maxUnavailable))
	if answer.State != why.Stuck || answer.Reason != reasons.OldPodBlocksNewPod || !hasLimit {
		t.Fatalf("want OldPodBlocksNewPod with maxUnavailable %d:\n%s", maxUnavailable, answer)
	}
	isUpdated := func() bool {
		d := w.workload().(*appsv1.Deployment)
		return d.Status.UpdatedReplicas == *d.Spec.Replicas && d.Status.Replicas == *d.Spec.Replicas
	}
	if maxUnavailable > 1 {
		w.apply(t, surge(intstr.FromInt32(0), intstr.FromInt32(maxUnavailable-1)))
		if isUpdated() {
			t.Error("a lower maxUnavailable is enough")
		}
	}
	command := append([]string{"kubectl", "patch"}, argumentsOf(answer, "patch")...)
	w.apply(t, func(w *world) error { return w.carryOut(command, answer.Reason) })
	if !isUpdated() {
		t.Errorf("old pods remain after the patch:\n%s", answer)
	}
}

// argumentsOf returns what follows a verb in the advice, or nil if no command has that verb.
func argumentsOf(answer why.Answer, verb string) []string {
	for _, remedy := range answer.Remedies {
		if at := slices.Index(remedy.Command, verb); at >= 0 {
			return remedy.Command[at+1:]
		}
	}
	return nil
}

// apply carries out actions, and lets the cluster come to rest after each.
func (w *world) apply(t *testing.T, actions ...func(*world) error) {
	t.Helper()
	for _, action := range actions {
		if err := action(w); err != nil {
			t.Fatal(err)
		}
		w.Advance(15 * time.Minute)
	}
}

func (w *world) setCordons(t *testing.T, nodes []string, unschedulable bool) {
	t.Helper()
	for _, name := range nodes {
		w.apply(t, func(w *world) error {
			return sim.Edit(w.Cluster, "", name, func(node *corev1.Node) { node.Spec.Unschedulable = unschedulable })
		})
	}
}
