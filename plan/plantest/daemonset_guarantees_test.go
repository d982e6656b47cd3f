package plantest

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/plan"
)

func TestUpdateWaitsOnlyForAnUpdatedPodOnAnIgnoredNode(t *testing.T) {
	ds := withTemplateGeneration(DaemonSets().Start)[0].(*appsv1.DaemonSet)
	ds.UID, ds.TypeMeta = "web", metav1.TypeMeta{APIVersion: "apps/v1", Kind: "DaemonSet"}
	for name, test := range map[string]struct {
		generation string // of the pod whose deletion is refused
		ready      corev1.ConditionStatus
		ignores    bool
		mayWait    bool
	}{
		"an updated pod on an ignored node": {generation: "1", ready: corev1.ConditionUnknown, ignores: true, mayWait: true},
		"an old pod":                        {generation: "0", ready: corev1.ConditionUnknown, ignores: true},
		"a node that is ready":              {generation: "1", ready: corev1.ConditionTrue, ignores: true},
		"no policy":                         {generation: "1", ready: corev1.ConditionUnknown},
	} {
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node-1"}}
		node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: test.ready}}
		refused, waiting := podIn(succeeded, "a", "node-1", ds, ds.Spec.Template), podIn(available, "b", "node-2", ds, ds.Spec.Template)
		refused.Labels[generationLabel] = test.generation
		at := NewSnapshot(daemonset.Policy{IgnoreDownNodes: test.ignores}, ds, node, refused, waiting)
		mayWait := DaemonSets().Follows(at, plan.Delete{Object: plan.RefTo(waiting)}, plan.Delete{Object: plan.RefTo(refused)})
		if mayWait != test.mayWait {
			t.Errorf("%s: may wait is %t", name, mayWait)
		}
	}
}
