package statefulset_test

import (
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/statefulset"
)

// Two zones of a database are updated, and db-a-1 leads. The operator holds the leader, and moves
// the leadership when a Wait names that pod. Here a new pod is ready at once.
func ExampleSteer() {
	leader := "db-a-1"
	app := applicationWithOldPods(2, "db-a", "db-b")
	app.Facts = func(pod *corev1.Pod) statefulset.PodFacts {
		if pod.Name == leader {
			return statefulset.PodFacts{Leader: true, Hold: "a follower has to take over"}
		}
		return statefulset.PodFacts{}
	}
	for {
		result, err := statefulset.Steer(app)
		if err != nil {
			fmt.Println(err)
			return
		}
		if len(result.Actions) == 0 {
			fmt.Println("done")
			return
		}
		for _, action := range result.Actions {
			fmt.Println(action)
			switch action := action.(type) {
			case plan.Delete:
				replace(app.Pods, action.Object.Name)
			case plan.Wait:
				if action.For == plan.WaitPodHeld {
					leader = "db-b-0"
				}
			}
		}
	}
	// Output:
	// delete Pod default/db-a-0: the pod is of an old revision
	// delete Pod default/db-b-1: the pod is of an old revision
	// delete Pod default/db-b-0: the pod is of an old revision
	// blocked: the update waits for pod db-a-1, which is held: a follower has to take over
	// delete Pod default/db-a-1: the pod is of an old revision
	// done
}

// A search cluster is updated as fast as its shards allow: each shard keeps one replica.
func ExampleSteer_shards() {
	shards := []struct {
		name string
		pods []string
	}{
		{name: "books", pods: []string{"search-2", "search-3"}},
		{name: "films", pods: []string{"search-0", "search-1"}},
	}
	app := applicationWithOldPods(4, "search")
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
	app := applicationWithOldPods(6, "db")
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

// A program with its own client takes these steps before each deletion. No read uses a cache. Here
// db-2 leads, and the client prints its requests.
func ExampleSteer_fiveSteps() {
	var api printingClient

	// 1. Ask the pods first. That is slow, and the objects of the plan have to be fresh.
	facts, versions := map[types.UID]statefulset.PodFacts{}, map[types.UID]string{}
	for _, pod := range api.listPods() {
		facts[pod.UID] = statefulset.PodFacts{Leader: pod.Name == "db-2"}
		versions[pod.UID] = pod.ResourceVersion
	}

	// 2. Read the StatefulSets before the pods, so that no pod is older than the status.
	app := statefulset.Application{StatefulSets: []*appsv1.StatefulSet{api.getStatefulSet("db")}}
	app.Pods, app.Now = api.listPods(), time.Now()

	// 3. Plan with the saved facts. A pod that has been replaced since step 1 was not asked.
	app.Facts = func(pod *corev1.Pod) statefulset.PodFacts {
		if answer, wasAsked := facts[pod.UID]; wasAsked {
			return answer
		}
		return statefulset.PodFacts{Unknown: true}
	}
	result, err := statefulset.Steer(app)

	// 4. Plan again until the input has the claims of each pod that may be deleted.
	hasClaims := map[string]bool{}
	for err == nil {
		pod, found := podWithoutClaims(result, hasClaims)
		if !found {
			break
		}
		app.Claims, hasClaims[pod] = append(app.Claims, api.getClaim("data-"+pod)), true
		result, err = statefulset.Steer(app)
	}
	if err != nil {
		fmt.Println(err)
		return
	}

	// 5. The API server refuses the deletion if the pod has changed since it gave its facts.
	for _, action := range result.Actions {
		if deletion, ok := action.(plan.Delete); ok {
			api.deletePod(deletion.Object, versions[deletion.Object.UID])
		}
	}
	// Output:
	// list the pods
	// get StatefulSet db
	// list the pods
	// get PersistentVolumeClaim data-db-1
	// delete pod db-1, if it has the UID uid-db-1 and the resourceVersion 5
}

// podWithoutClaims returns a pod that the plan deletes or shows to a person, and whose claims have
// not been read.
func podWithoutClaims(result plan.Result, hasClaims map[string]bool) (name string, found bool) {
	for _, action := range result.Actions {
		wait, isWait := action.(plan.Wait)
		if name := action.Target().Name; (!isWait || wait.For == plan.WaitPerson) && !hasClaims[name] {
			return name, true
		}
	}
	return "", false
}

// printingClient stands for a client of the API server. Its StatefulSet has three outdated pods.
type printingClient struct{}

func (printingClient) getStatefulSet(name string) *appsv1.StatefulSet {
	fmt.Println("get StatefulSet", name)
	return applicationWithOldPods(3, name).StatefulSets[0]
}

func (printingClient) listPods() []*corev1.Pod {
	fmt.Println("list the pods")
	return applicationWithOldPods(3, "db").Pods
}

func (printingClient) getClaim(name string) *corev1.PersistentVolumeClaim {
	fmt.Println("get PersistentVolumeClaim", name)
	claim := &corev1.PersistentVolumeClaim{}
	claim.Namespace, claim.Name = "default", name
	return claim
}

func (printingClient) deletePod(pod plan.Ref, version string) {
	fmt.Printf("delete pod %s, if it has the UID %s and the resourceVersion %s\n", pod.Name, pod.UID, version)
}

// applicationWithOldPods stands for a read from the API server. It returns a StatefulSet for each
// name. All pods are ready, and have the old revision.
func applicationWithOldPods(replicas int32, names ...string) statefulset.Application {
	app := statefulset.Application{Now: time.Now()}
	for _, name := range names {
		sts := &appsv1.StatefulSet{
			ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name, UID: types.UID("uid-" + name), Generation: 2},
			Spec: appsv1.StatefulSetSpec{
				Replicas:             &replicas,
				Selector:             &metav1.LabelSelector{MatchLabels: map[string]string{"app": name}},
				PodManagementPolicy:  appsv1.ParallelPodManagement,
				UpdateStrategy:       appsv1.StatefulSetUpdateStrategy{Type: appsv1.OnDeleteStatefulSetStrategyType},
				VolumeClaimTemplates: []corev1.PersistentVolumeClaim{{ObjectMeta: metav1.ObjectMeta{Name: "data"}}},
			},
			Status: appsv1.StatefulSetStatus{ObservedGeneration: 2, UpdateRevision: "new"},
		}
		app.StatefulSets = append(app.StatefulSets, sts)
		owner := metav1.NewControllerRef(sts, appsv1.SchemeGroupVersion.WithKind("StatefulSet"))
		for ordinal := range replicas {
			podName := fmt.Sprintf("%s-%d", name, ordinal)
			app.Pods = append(app.Pods, &corev1.Pod{
				ObjectMeta: metav1.ObjectMeta{
					Namespace: "default", Name: podName, UID: types.UID("uid-" + podName), ResourceVersion: "5",
					Labels:          map[string]string{"app": name, appsv1.StatefulSetRevisionLabel: "old"},
					OwnerReferences: []metav1.OwnerReference{*owner},
				},
				Status: corev1.PodStatus{
					Phase:      corev1.PodRunning,
					Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}},
				},
			})
		}
	}
	return app
}

// replace stands for the deletion of a pod, and for its creation by Kubernetes.
func replace(pods []*corev1.Pod, name string) {
	for _, pod := range pods {
		if pod.Name == name {
			pod.Labels[appsv1.StatefulSetRevisionLabel] = "new"
		}
	}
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
