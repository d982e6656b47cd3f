package statefulset_test

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/statefulset"
)

// A search cluster is updated as fast as its shards allow: each shard keeps one replica.
func ExampleSteer_shards() {
	shards := []struct {
		name string
		pods []string
	}{
		{name: "books", pods: []string{"search-2", "search-3"}},
		{name: "films", pods: []string{"search-0", "search-1"}},
	}
	app := applicationWithOldPods("search", 4)
	app.MaxUnavailable = 4
	app.Veto = func(pod *corev1.Pod, down []*corev1.Pod) string {
		remains := func(name string) bool {
			isDown := slices.ContainsFunc(down, func(other *corev1.Pod) bool { return other.Name == name })
			return name != pod.Name && !isDown
		}
		for _, shard := range shards {
			if slices.Contains(shard.pods, pod.Name) && !slices.ContainsFunc(shard.pods, remains) {
				return "it has the last replica of shard " + shard.name
			}
		}
		return ""
	}
	printDeletions(app)
	// Output:
	// delete [search-3 search-1]
	// delete [search-2 search-0]
}

// The pods of one StatefulSet are spread over three zones. Rank orders the zones, and Veto keeps
// the pods of two zones from being down at once.
func ExampleSteer_zones() {
	// Look up the zone by the name of the pod, for example from its volume. A pod that is down may
	// have no node.
	zoneOf := map[string]int{"db-0": 1, "db-1": 2, "db-2": 3, "db-3": 1, "db-4": 2, "db-5": 3}
	app := applicationWithOldPods("db", 6)
	app.MaxUnavailable = 6
	app.Facts = func(pod *corev1.Pod) statefulset.PodFacts {
		return statefulset.PodFacts{Rank: zoneOf[pod.Name]}
	}
	app.Veto = func(pod *corev1.Pod, down []*corev1.Pod) string {
		for _, other := range down {
			if zoneOf[other.Name] != zoneOf[pod.Name] {
				return "pod " + other.Name + " of another zone is down"
			}
		}
		return ""
	}
	printDeletions(app)
	// Output:
	// delete [db-3 db-0]
	// delete [db-4 db-1]
	// delete [db-5 db-2]
}

// applicationWithOldPods stands for a read from the API server.
func applicationWithOldPods(name string, replicas int) statefulset.Application {
	app := statefulset.Application{Now: time.Now()}
	app.StatefulSets = append(app.StatefulSets, steeredSet(name, replicas, parallel))
	for ordinal := range replicas {
		app.Pods = append(app.Pods, steeredPod(app.StatefulSets[0], ordinal, 'o'))
	}
	return app
}

// printDeletions prints one line for each plan. Here a new pod is ready at once.
func printDeletions(app statefulset.Application) {
	for {
		result, err := statefulset.Steer(app)
		if err != nil {
			fmt.Println(err)
		}
		var names []string
		for _, action := range result.Actions {
			if deletion, ok := action.(plan.Delete); ok {
				names = append(names, deletion.Object.Name)
				replace(app.Pods, deletion.Object.Name)
			}
		}
		if len(names) == 0 {
			return
		}
		fmt.Println("delete", names)
	}
}
