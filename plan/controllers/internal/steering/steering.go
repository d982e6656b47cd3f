// Package steering is the host of statefulset.Steer and daemonset.Steer. It reads their input from
// a cluster, deletes the pods that they choose, and reports what they wait for.
//
// [Steer] is one step for an operator. [AddToManager] adds the controllers of the flag --steer.
package steering

import (
	"time"

	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/controller"

	"github.com/kubeplan/kubeplan/plan/controllers/internal/queueing"
)

// steerName names the controller, and the source of its events.
const steerName = "kubeplan-steer"

// AddToManager adds the controllers for the workloads that have workloads.SteerAnnotation.
// namespaces are those that the manager watches, where "" stands for all.
func AddToManager(mgr ctrl.Manager, namespaces []string, dryRun bool) error {
	clients, err := kubernetes.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return err
	}
	permitted, err := permittedNamespaces(mgr, clients, namespaces, dryRun)
	if err != nil {
		return err
	}
	if err := addFleetSteering(mgr, clients, permitted, dryRun); err != nil {
		return err
	}
	return addSetSteering(mgr, clients, dryRun)
}

func queueOptions(manager config.Controller) controller.Options {
	return controller.Options{
		// Two workers could plan the same group for two of its sets, and each would delete a pod.
		MaxConcurrentReconciles: 1,
		UsePriorityQueue:        queueing.UsesPriorityQueue(manager),
		// The default grows to 1,000 seconds, and no event tells that a permission or a webhook is
		// repaired.
		RateLimiter: workqueue.NewTypedItemExponentialFailureRateLimiter[ctrl.Request](5*time.Millisecond, 20*time.Second),
	}
}
