package rollout_test

import (
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/rollout"
)

// troubles are searches in which two things go wrong at the same time, or two policies meet.
var troubles = []plannertest.Search{
	{Name: "the new ReplicaSet is always refused, and a scale-up once", Scope: plantest.Scope{
		Subject:   endingWith("web:1", 0, webOf(1, update("web:2"), scaleTo(2))),
		Forbidden: createsReplicaSet("web:2"),
		Faults:    []plantest.Fault{plantest.Refuse},
		Budget:    plantest.Budget{Edits: 2, Faults: 1},
	}},
	{Name: "the new ReplicaSet is always refused, and a node is drained", Scope: plantest.Scope{
		Subject:   draining(endingWith("web:1", 0, webOf(1, update("web:2")))),
		Policy:    rollout.Policy{SurgeOnDrain: true},
		Forbidden: createsReplicaSet("web:2"),
		Budget:    plantest.Budget{Edits: 2},
	}},
	{Name: "the first revision never runs, and is corrected", Scope: plantest.Scope{
		Subject: endingWith("web:2", 1, webOf(1, plantest.Deployments().Edits[0])),
		Policy:  rollout.Policy{Partition: intstr.FromInt32(1)},
		Defects: map[string]plantest.Defect{"web:1": plantest.NeverReady},
		Budget:  plantest.Budget{Edits: 1},
	}},
}

func TestTroubleStates(t *testing.T) { plannertest.CheckStates(t, troubles) }

// createsReplicaSet reports whether an action creates the ReplicaSet of an image.
func createsReplicaSet(image string) func(plan.Action) bool {
	return func(a plan.Action) bool {
		creation, _ := a.(plan.Create)
		rs, isReplicaSet := creation.Object.(*appsv1.ReplicaSet)
		return isReplicaSet && imageOf(&rs.Spec.Template.Spec) == image
	}
}

// endingWith is the goal that the Deployment has its pods after some edits, and that all of them
// are ready and have an image.
func endingWith(image string, edits int64, subject plantest.Subject) plantest.Subject {
	subject.Goal = func(at plantest.Snapshot) error {
		ready, all := plannertest.ReadyPods(at, image), len(at.List("Pod"))
		desired := int(*at.Workload.(*appsv1.Deployment).Spec.Replicas)
		if at.Workload.GetGeneration() > edits && (ready != desired || all != desired) {
			return fmt.Errorf("%d of %d pods are ready with %s, and %d are desired", ready, all, image, desired)
		}
		return nil
	}
	return subject
}
