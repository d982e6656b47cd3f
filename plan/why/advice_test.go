package why_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/input/patch"
	builtin "github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/why"
)

// followAdvice carries out the commands of the answers. Each time something else must be in the way
// afterward, or nothing.
func (w *world) followAdvice(answer why.Answer) error {
	for range 8 {
		hasActed := false
		for _, remedy := range answer.Remedies {
			if !remedy.Changes {
				continue
			}
			if err := w.carryOut(remedy.Command, reasonOf(remedy, answer)); err != nil {
				return fmt.Errorf("the advice does not work: %s: %w: %s", remedy, err, answer)
			}
			// The commands are alternatives, except those that prepare the next one.
			hasActed = true
			isPreparation := slices.Contains(remedy.Command, "edit") || slices.Contains(remedy.Command, "resume")
			if !isPreparation {
				break
			}
		}
		if !hasActed {
			return nil
		}
		w.Advance(2 * time.Hour)
		next, err := w.ask()
		if err != nil || next.State != why.Stuck {
			return err
		}
		if next.Summary == answer.Summary && next.Culprit == answer.Culprit && next.Impact == answer.Impact {
			return wrongf("the advice does not help: %s", answer)
		}
		answer = next
	}
	return wrongf("the advice leads in circles: %s", answer)
}

// corrections are what a person changes after "kubectl edit": only the field that the reason is
// about. So a wrong reason leads to an edit that does not help.
var corrections = map[why.Reason]func(*corev1.PodSpec){
	reasons.ImageNotFound:         func(pod *corev1.PodSpec) { pod.Containers[0].Image = "web:1" },
	reasons.NodeSelectorMismatch:  func(pod *corev1.PodSpec) { pod.NodeSelector = nil },
	reasons.UntoleratedTaint:      func(pod *corev1.PodSpec) { pod.Tolerations = []corev1.Toleration{{Key: "gpu", Operator: "Exists"}} },
	reasons.InsufficientResources: requests("0"),
	reasons.RequestsExceedNode:    requests("1"),
	reasons.OldPodBlocksNewPod:    requests("0"),
	reasons.HostPortConflict:      func(pod *corev1.PodSpec) { pod.Containers[0].Ports = nil },
	reasons.VolumeInUse:           func(pod *corev1.PodSpec) { pod.Volumes = nil },
	reasons.CrashLoopBackOff:      func(pod *corev1.PodSpec) { pod.Containers[0].Image = "web:1" },
}

// reasonOf returns what a remedy is about. No edit repairs a dead node. So an edit in such an
// answer is about what keeps the pod from the other nodes, and its note has to name that.
func reasonOf(remedy why.Remedy, answer why.Answer) why.Reason {
	if answer.Reason == reasons.NodeNotReady {
		switch note := strings.ToLower(remedy.String()); {
		case strings.Contains(note, "add a toleration"):
			return reasons.UntoleratedTaint
		case strings.Contains(note, "lower the cpu request"):
			return reasons.InsufficientResources
		}
	}
	return answer.Reason
}

// carryOut does what a command of kubectl does. It is an error if the command names an object that
// does not exist, or if the API server refuses it.
func (w *world) carryOut(command []string, reason why.Reason) error {
	words := command[1:]
	if words[0] == "-n" {
		words = words[2:]
	}
	last := words[len(words)-1]
	switch line := strings.Join(words, " "); {
	case strings.HasPrefix(line, "rollout undo"):
		_, revision, _ := strings.Cut(line, "--to-revision=")
		number, _ := strconv.ParseInt(revision, 10, 64) // 0 without one
		return undo(number)(w)
	case strings.HasPrefix(line, "rollout resume"):
		return actions["resume"](w)
	case words[0] == "edit" && corrections[reason] != nil:
		return editTemplate(corrections[reason])(w)
	case words[0] == "patch":
		data, err := patch.Merge(w.workload(), []byte(last))
		if err != nil {
			return err
		}
		patched, err := plan.Decode(data)
		if err == nil {
			_, err = w.Update(patched)
		}
		return err
	case words[0] == "uncordon":
		return sim.Edit(w.Cluster, "", last, func(node *corev1.Node) { node.Spec.Unschedulable = false })
	case words[0] == "taint" && strings.Contains(last, corev1.TaintNodeOutOfService):
		// The simulation lacks the garbage collector that then deletes the terminating pods of the
		// node.
		for _, pod := range sim.List[*corev1.Pod](w.Cluster, "") {
			if pod.Spec.NodeName == words[2] {
				if err := w.Delete(plan.RefTo(pod), metav1.DeleteOptions{GracePeriodSeconds: new(int64(0))}); err != nil {
					return err
				}
			}
		}
		return nil
	case words[0] == "delete":
		kind, _ := builtin.Find(words[1])
		ref := plan.Ref{APIVersion: kind.APIVersion, Kind: kind.Name, Name: last}
		if kind.Namespaced {
			ref.Namespace = metav1.NamespaceDefault
		}
		return w.Delete(ref, metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationBackground)})
	}
	return fmt.Errorf("the test does not know this command for the reason %s", reason)
}

// TestSurgeOnOneNode: with maxSurge, the old pod of a DaemonSet holds what the new pod needs. No
// other node helps, but the suggested patch does.
func TestSurgeOnOneNode(t *testing.T) {
	for _, need := range []string{"needs 3 CPUs", "needs a port"} {
		w, err := newWorld("DaemonSet")
		if err != nil {
			t.Fatal(err)
		}
		err = actions[need](w)
		w.Advance(time.Hour)
		ds := w.workload().(*appsv1.DaemonSet)
		ds.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateDaemonSet{
			MaxSurge: new(intstr.FromString("10%")), MaxUnavailable: new(intstr.FromInt32(0)),
		}
		ds.Spec.Template.Spec.Containers[0].Image = "web:2"
		if _, updateErr := w.Update(ds); err != nil || updateErr != nil {
			t.Fatal(err, updateErr)
		}
		w.Advance(time.Hour)
		answer := why.Explain(w.snapshot(), plan.RefTo(ds))
		if answer.Reason != reasons.OldPodBlocksNewPod || strings.Contains(answer.String(), "add a node") {
			t.Fatalf("%s: %s", need, answer)
		}
		if err := w.followAdvice(answer); err != nil || w.obstacle() != "" {
			t.Errorf("%s: %v, %s", need, err, w.obstacle())
		}
	}
}

// TestRollbackOnFullNodes: a rollback is suggested only if it can bring more working pods.
func TestRollbackOnFullNodes(t *testing.T) {
	const tooMany = "scale too high, most may be down, 1h, "
	for name, c := range map[string]struct {
		history string
		helps   bool
	}{
		"the old pods are alike":   {"restart, 1s, scale too high", false},
		"they can preempt":         {"a high priority, 1h, scale to 8, 1h, other pods, 1m, no priority, 1s, other pods", true},
		"they are smaller":         {tooMany + "needs 3 CPUs, 2m, scale to 40", true},
		"they may use other nodes": {tooMany + "a node has an SSD, needs an SSD", true},
		"only they work":           {tooMany + "unready image", true},
		"all of them still run":    {"scale to 11, surge, a long minReadySeconds, 1h, version 2, 20s, pause, most may be down", true},
	} {
		answer := after(t, "Deployment", c.history).answerAfter(7 * time.Minute)
		if answer.Reason == "" || strings.Contains(answer.String(), "rollout undo") != c.helps {
			t.Errorf("%s: want a cause, and a rollback: %t\n%s", name, c.helps, answer)
		}
	}
}
