//go:build linux

package kubelets

import (
	"flag"
	"os/exec"
	"sync"
	"testing"

	"k8s.io/apimachinery/pkg/watch"

	"github.com/kubeplan/kubeplan/internal/kubelets/cluster"
)

var checkout = flag.String("checkout", "../..", "the checkout whose programs run")

// buildControllers compiles kubeplan-controllers into the folder bin of the cluster.
func buildControllers(t *testing.T, c *cluster.Cluster) (program string) {
	program = c.Path("bin/kubeplan-controllers")
	cluster.Run(t, exec.Command("go", "-C", *checkout+"/plan/controllers",
		"build", "-buildvcs=false", "-o", program, "./cmd/kubeplan-controllers"))
	return program
}

// buildTool compiles the program kubeplan into the folder bin of the cluster.
func buildTool(t *testing.T, c *cluster.Cluster) {
	cluster.Run(t, exec.Command("go", "-C", *checkout, "build", "-buildvcs=false", "-o", c.Path("bin/kubeplan"), "./cmd/kubectl-kubeplan"))
}

// together runs subtests at the same time, and waits for them. They mostly wait for the cluster,
// and t.Parallel would run only one for each core.
func together(t *testing.T, tests map[string]func(*testing.T)) {
	var all sync.WaitGroup
	for name, test := range tests {
		all.Go(func() { t.Run(name, test) })
	}
	all.Wait()
}

// follow calls a function for each event of a watch, until the test ends.
func follow[T any](t *testing.T, watcher watch.Interface, observe func(object T, isGone bool)) {
	var reader sync.WaitGroup
	t.Cleanup(reader.Wait)
	reader.Go(func() {
		for event := range watcher.ResultChan() {
			if object, ok := event.Object.(T); ok {
				observe(object, event.Type == watch.Deleted)
			}
		}
		if t.Context().Err() == nil {
			t.Error("a watch has ended before its test")
		}
	})
}

// must returns the result of a call that fails only if the cluster or the test is broken.
func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
