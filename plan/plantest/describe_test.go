package plantest_test

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

func TestTextOfASnapshot(t *testing.T) {
	ds := plantest.DaemonSets().Start[0].(*appsv1.DaemonSet)
	pod := daemonset.NewPod(ds, "node-1")
	pod.Name = "agent-1"
	pod.Labels = map[string]string{"example.com/state": "busy", "other.io/state": "idle", "data": "hot", "drain": ""}
	pod.Annotations = map[string]string{corev1.PodDeletionCost: "5"}
	pod.Spec.NodeSelector = map[string]string{"kind": "gpu"}
	pod.Spec.Tolerations = append(pod.Spec.Tolerations, corev1.Toleration{Key: "dedicated"})
	ds.Spec.Template.Finalizers = []string{"example.com/keep"}
	text := plantest.NewSnapshot(nil, ds, pod).GoString()
	words := " " + strings.Join(strings.Fields(text), " ") + " "
	for _, want := range []string{
		"labels.example.com/state=busy", "labels.other.io/state=idle", "labels.data=hot", "labels.drain=",
		"annotations.pod-deletion-cost=5", "nodeSelector.kind=gpu", "tolerations.key=dedicated",
		"templateFinalizers=example.com/keep",
	} {
		if !strings.Contains(words, " "+want+" ") {
			t.Errorf("the text lacks %s:\n%s", want, text)
		}
	}
	if strings.Count(text, "tolerations") != 1 {
		t.Errorf("the text has the tolerations that every pod of a DaemonSet gets:\n%s", text)
	}
}
