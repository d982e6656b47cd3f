package statefulset_test

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/statefulset"
)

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
	return steeredSet(name, 3, parallel, scaledClaims)
}

func (printingClient) listPods() []*corev1.Pod {
	fmt.Println("list the pods")
	return applicationWithOldPods("db", 3).Pods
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
