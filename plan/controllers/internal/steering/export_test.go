package steering

import (
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubeplan/kubeplan/plan/controllers/internal/events"
)

// SetReconciler returns the controller of StatefulSets without a manager.
func SetReconciler(clients Clients, recorder record.EventRecorder) reconcile.Reconciler {
	return &steerer{clients: clients, reporter: reporterFor("StatefulSet", recorder), leaders: map[client.ObjectKey]*leaders{}}
}

func reporterFor(kind string, recorder record.EventRecorder) *steerReporter {
	return &steerReporter{
		kind: kind, deletions: recorder, lasting: &events.Reporter{Recorder: recorder},
		stalls: map[client.ObjectKey]stall{}, progress: map[client.ObjectKey]progress{},
	}
}

var QueueOptions = queueOptions
