package daemonset_test

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/daemonset"
)

// A large cluster at rest, and one in the middle of an update.
func BenchmarkPlan(b *testing.B) {
	for _, of := range []string{"v2", "v1"} {
		b.Run("5000 nodes with pods of "+of, func(b *testing.B) {
			observed := daemonset.Observed{Now: now, Revisions: history()}
			for i := range 5000 {
				name := fmt.Sprintf("node-%d", i*7919%5000)
				observed.Nodes = append(observed.Nodes, node(name, labeled("disk", "ssd")))
				observed.Pods = append(observed.Pods, pod(name, func(p *corev1.Pod) { p.Labels["controller-revision-hash"] = of }))
			}
			ds := agent(requires(onLabel("disk", "In", "ssd")))
			for b.Loop() {
				mustPlan(b, ds, observed, daemonset.Policy{})
			}
		})
	}
}

// The time for each node stays about the same as the cluster grows. A third of the nodes are down.
func BenchmarkSteer(b *testing.B) {
	for _, size := range []int{50, 500, 5000} {
		b.Run(fmt.Sprint(size, " nodes"), func(b *testing.B) {
			var names []string
			for i := range size {
				names = append(names, fmt.Sprintf("node-%04d", i*7919%size))
			}
			fleet := fleetWithOldPods(names...)
			fleet.IgnoreDownNodes = true
			for _, n := range fleet.Nodes[:size/3] {
				down(n)
			}
			for b.Loop() {
				if result, err := daemonset.Steer(fleet); err != nil || result.Empty() {
					b.Fatal(result, err)
				}
			}
			b.ReportMetric(float64(b.Elapsed())/float64(b.N*size), "ns/node")
		})
	}
}
