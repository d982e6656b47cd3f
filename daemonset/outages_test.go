package daemonset_test

import (
	"fmt"
	"strings"
	"testing"
	_ "time/tzdata"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/daemonset"
	podstate "github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

var outages = []plannertest.Outage{
	{Search: plannertest.Search{Name: "a node is cut off when its daemon stops", Scope: daemons(map[string]plantest.Defect{"web:1": plantest.CutsOffNode})},
		Mistake: plannertest.Observing(func(obj, _ plan.Object) { // the node was down before
			if node, isNode := obj.(*corev1.Node); isNode && len(node.Status.Conditions) > 0 {
				node.Status.Conditions[0].LastTransitionTime = metav1.Time{}
			}
		})},
	{Search: plannertest.Search{Name: "two revisions of a daemon break their nodes", Scope: daemons(map[string]plantest.Defect{"web:2": plantest.BreaksNode, "web:3": plantest.BreaksNode})},
		Mistake: plannertest.Seeing(func(pod *corev1.Pod, _ plan.Object) { // every old revision is harmless
			if !podstate.IsReady(pod) {
				pod.CreationTimestamp = metav1.Time{}
			}
		})},
}

func TestOutageStates(t *testing.T) { plannertest.CheckOutageStates(t, outages) }

func TestOutageMutants(t *testing.T) { plannertest.CheckOutageMutants(t, outages) }

// daemons is a DaemonSet that is updated twice, with maxUnavailable 1. So it may lose one node.
func daemons(defects map[string]plantest.Defect) plantest.Scope {
	subject := plantest.DaemonSets()
	subject.Edits, subject.Goal = nil, func(plantest.Snapshot) error { return nil }
	name := subject.Start[0].GetName()
	for _, image := range []string{"web:2", "web:3"} {
		subject.Edits = append(subject.Edits, plantest.EditOf("kubectl set image ds "+name+" main="+image, name, func(ds *appsv1.DaemonSet) {
			if container := &ds.Spec.Template.Spec.Containers[0]; container.Image < image && (ds.Generation > 1 || ds.Status.NumberAvailable == 2) {
				container.Image = image
			}
		}))
	}
	down := func(at plantest.Snapshot) (names []string) {
		for _, node := range plantest.All[*corev1.Node](at) {
			if len(node.Status.Conditions) > 0 && node.Status.Conditions[0].Status != corev1.ConditionTrue {
				names = append(names, node.Name)
			}
		}
		return names
	}
	return plantest.Scope{
		Subject: subject,
		Policy:  daemonset.Policy{IgnoreDownNodes: true},
		Defects: defects,
		Budget:  plantest.Budget{Edits: 2},
		Always: func(at plantest.Snapshot) error {
			if names := down(at); len(names) > 1 {
				return fmt.Errorf("the updates have taken %s", strings.Join(names, " and "))
			}
			return nil
		},
		Sometimes: map[string]func(plantest.Snapshot) bool{
			"a second update finds a node down": func(at plantest.Snapshot) bool { return at.Workload.GetGeneration() == 3 && len(down(at)) == 1 },
		},
	}
}
