package rollout_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/rollout"
)

// scopes are small clusters of which all states are visited.
var scopes = []plannertest.Search{
	{Name: "Deployment", Scope: plantest.Scope{
		Subject: plantest.Deployments(),
		Faults:  []plantest.Fault{plantest.Crash, plantest.LoseAnswer, plantest.PodUnready},
		Budget:  plantest.Budget{Faults: 1, Edits: 1},
	}},
	{Name: "Deployment edited twice", Scope: plantest.Scope{
		Subject: plantest.Deployments(),
		Budget:  plantest.Budget{Edits: 2},
		Sometimes: map[string]func(plantest.Snapshot) bool{
			"an undo finds the surge used up": func(at plantest.Snapshot) bool {
				isUndone := slices.ContainsFunc(plantest.All[*appsv1.ReplicaSet](at), func(rs *appsv1.ReplicaSet) bool {
					return rs.Annotations["deployment.kubernetes.io/revision-history"] != ""
				})
				return isUndone && plannertest.ReadyPods(at, "web:1") > 0 && plannertest.ReadyPods(at, "web:2") > 0 && len(at.List("Pod")) == 3
			},
		},
	}},
	{Name: "Deployment edited twice with old views", Scope: plantest.Scope{
		Subject: plannertest.WithEdits(plantest.Deployments(), 0, 1),
		Faults:  []plantest.Fault{plantest.Crash},
		Lagging: []string{"ReplicaSet"},
		Budget:  plantest.Budget{Faults: 1, Edits: 2, Lags: 1},
	}},
	{Name: "Deployment with Recreate", Scope: plantest.Scope{
		Subject: withRecreate(plantest.Deployments()),
		Faults:  []plantest.Fault{plantest.Crash, plantest.LoseAnswer, plantest.PodFails},
		Budget:  plantest.Budget{Faults: 1, Edits: 2},
	}},
	{Name: "Deployment with a refused write", Scope: withRefusal},
	{Name: "Deployment with Recreate and an old orphan", Scope: besideOldOrphan},
	{Name: "Deployment on full nodes", Scope: onFullNodes},
	{Name: "Deployment with a partition whose terminating pods count", Scope: plantest.Scope{
		Subject: plannertest.WithEdits(plantest.Deployments(), 0, 2),
		Policy:  rollout.Policy{PodReplacementPolicy: rollout.TerminationComplete, Partition: intstr.FromInt32(1)},
		Budget:  plantest.Budget{Edits: 2},
		Always:  neverMoreThanSurge,
		Sometimes: map[string]func(plantest.Snapshot) bool{
			"a new pod waits until an old one is gone": func(at plantest.Snapshot) bool {
				isDeleted := slices.ContainsFunc(at.List("Pod"), func(pod plan.Object) bool {
					return pod.GetDeletionTimestamp() != nil
				})
				return isDeleted && len(at.List("Pod")) == int(*at.Workload.(*appsv1.Deployment).Spec.Replicas)+1
			},
			"the rollout ends with an old pod": endsWithOldPod,
		},
	}},
	{Name: "Deployment with a partition that loses a pod", Scope: plantest.Scope{
		Subject: webOf(2, update("web:2")),
		Policy:  rollout.Policy{Partition: intstr.FromInt32(1)},
		Faults:  []plantest.Fault{plantest.PodDeleted},
		Budget:  plantest.Budget{Edits: 1, Faults: 1},
		Sometimes: map[string]func(plantest.Snapshot) bool{
			"the rollout ends with an old pod": endsWithOldPod,
			"the last old pod is lost when the others are updated": func(at plantest.Snapshot) bool {
				isDeleted := slices.ContainsFunc(at.List("Pod"), func(pod plan.Object) bool {
					return pod.GetDeletionTimestamp() != nil
				})
				return isDeleted && at.Workload.(*appsv1.Deployment).Status.UpdatedReplicas == 1 &&
					plannertest.ReadyPods(at, "web:2") == 1 && plannertest.ReadyPods(at, "web:1") == 0
			},
		},
	}},
	{Name: "Deployment with a partition and a refused write", Scope: plantest.Scope{
		Subject:   withRefusal.Subject,
		Policy:    rollout.Policy{Partition: intstr.FromInt32(1)},
		Faults:    withRefusal.Faults,
		Budget:    withRefusal.Budget,
		Sometimes: map[string]func(plantest.Snapshot) bool{"the rollout ends with an old pod": endsWithOldPod},
	}},
	{Name: "Deployment on a drained node", Scope: drained},
	{Name: "Deployment whose rollout is aborted", Scope: aborted},
}

func TestStates(t *testing.T) { plannertest.CheckStates(t, scopes) }

func TestPoliciesChangeStates(t *testing.T) { plannertest.CheckPolicies(t, scopes) }

// The model checker finds what is wrong with these planners and hosts.
func TestStatesFindMutants(t *testing.T) {
	plannertest.CheckBrokenScopes(t, []plannertest.BrokenScope{
		{Name: "a planner that shrinks old ReplicaSets as Kubernetes does",
			IsSlow: true,
			Scope:  plannertest.ScopeOf(scopes, "Deployment edited twice"),
			Mutate: plannertest.Plans(shrinkAsKubernetes)},
		{Name: "a planner that gives up after a refusal",
			Scope:  withRefusal,
			Mutate: func(s *plantest.Scope) { s.Subject = plannertest.Mutated(s.Subject, plannertest.GivesUp) }},
		{Name: "a planner that starts new pods beside an old orphan",
			Scope:  besideOldOrphan,
			Mutate: func(s *plantest.Scope) { s.Subject = plannertest.Mutated(s.Subject, ignoresRefusedOrphans) }},
		{Name: "a planner that does not make room on full nodes",
			IsSlow: true,
			Scope:  onFullNodes,
			Mutate: func(s *plantest.Scope) { s.Policy = nil }},
		{Name: "a planner that does not replace pods before they are evicted",
			Scope:  drained,
			Mutate: func(s *plantest.Scope) { s.Policy = nil }},
	})
}

// withRefusal is a Deployment that is scaled during an update. The API server refuses one write.
var withRefusal = plantest.Scope{
	Subject: plantest.Strict(webOf(2, update("web:2"), scaleTo(1), scaleTo(3))),
	Faults:  []plantest.Fault{plantest.Refuse},
	Budget:  plantest.Budget{Faults: 1, Edits: 2},
}

// besideOldOrphan is a Deployment with the strategy Recreate that finds the ReplicaSet of its
// predecessor. Only after a refused adoption does a plan scale anything beside that orphan.
var besideOldOrphan = plantest.Scope{
	Subject: func() plantest.Subject {
		subject := withRecreate(webOf(1))
		template := subject.Start[0].(*appsv1.Deployment).Spec.Template.DeepCopy()
		template.Labels["pod-template-hash"], template.Spec.Containers[0].Image = "old", "web:0"
		subject.Start = append(subject.Start, &appsv1.ReplicaSet{
			ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "web-old", Labels: template.Labels},
			Spec: appsv1.ReplicaSetSpec{
				Replicas: new(int32(1)),
				Selector: &metav1.LabelSelector{MatchLabels: template.Labels},
				Template: *template,
			},
		})
		return subject
	}(),
	Faults: []plantest.Fault{plantest.Refuse, plantest.Crash},
	Budget: plantest.Budget{Faults: 2},
}

// onFullNodes is a Deployment whose pods use a port of their node: a new pod finds no node as long
// as all old ones stay.
var onFullNodes = plantest.Scope{
	Subject: func() plantest.Subject {
		subject := plantest.Deployments()
		spec := &subject.Start[0].(*appsv1.Deployment).Spec
		spec.Replicas = new(int32(1))
		spec.Template.Spec.Containers[0].Ports = []corev1.ContainerPort{{ContainerPort: 80, HostPort: 80}}
		subject.Start = append(subject.Start, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node-1"}})
		return plannertest.WithEdits(subject, 0, 1)
	}(),
	Policy: rollout.Policy{MakeRoomAfter: metav1.Duration{Duration: time.Minute}},
	Faults: []plantest.Fault{plantest.Crash, plantest.PodUnready},
	Budget: plantest.Budget{Faults: 1, Edits: 2},
	Sometimes: map[string]func(plantest.Snapshot) bool{
		"the old pod is gone, and the new one has no node yet": func(at plantest.Snapshot) bool {
			pods := plantest.All[*corev1.Pod](at)
			return len(pods) == 1 && pods[0].Spec.Containers[0].Image == "web:2" && pods[0].Spec.NodeName == ""
		},
	},
}

// aborted is a Deployment whose rollout exceeds its deadline, because nothing happens for half an
// hour.
var aborted = plantest.Scope{
	Subject: webOf(2, update("web:2")),
	Policy:  rollout.Policy{AbortOnDeadline: true},
	Faults:  []plantest.Fault{plantest.Outage},
	Budget:  plantest.Budget{Edits: 1, Faults: 1},
	Sometimes: map[string]func(plantest.Snapshot) bool{
		"the old version has its pods back": func(at plantest.Snapshot) bool {
			return plannertest.ReadyPods(at, "web:1") == 2 && slices.ContainsFunc(plantest.All[*appsv1.ReplicaSet](at), func(rs *appsv1.ReplicaSet) bool {
				return *rs.Spec.Replicas == 0 && rs.Generation > 1 // it had pods
			})
		},
	},
}

// drained is a Deployment that is updated, or one of whose nodes is drained. The drain has to end.
var drained = plantest.Scope{
	Subject: draining(webOf(1, plantest.Deployments().Edits[0])),
	Policy:  rollout.Policy{SurgeOnDrain: true},
	Budget:  plantest.Budget{Edits: 1},
	Sometimes: map[string]func(plantest.Snapshot) bool{
		"the replacement is ready before the pod leaves": func(at plantest.Snapshot) bool {
			return plannertest.ReadyPods(at, "web:1") == 2
		},
	},
}

// neverMoreThanSurge: with the terminating pods, too, there are no more than D + S. S is 1.
func neverMoreThanSurge(at plantest.Snapshot) error {
	if pods, most := len(at.List("Pod")), int(*at.Workload.(*appsv1.Deployment).Spec.Replicas)+1; pods > most {
		return fmt.Errorf("%d pods exist, and no more than %d may", pods, most)
	}
	return nil
}

// endsWithOldPod: a Deployment says that its rollout is held, and only one of two pods is
// updated.
func endsWithOldPod(at plantest.Snapshot) bool {
	status := at.Workload.(*appsv1.Deployment).Status
	return status.Replicas == 2 && status.UpdatedReplicas == 1 && slices.ContainsFunc(status.Conditions, func(c appsv1.DeploymentCondition) bool {
		return c.Type == "RolloutHeld"
	})
}

func withRecreate(subject plantest.Subject) plantest.Subject {
	subject.Start[0].(*appsv1.Deployment).Spec.Strategy.Type = appsv1.RecreateDeploymentStrategyType
	return subject
}

// shrinkAsKubernetes takes from the old ReplicaSets as many pods as are available above the desired
// number. It trusts the statuses, and some of these pods may have been told to go already.
func shrinkAsKubernetes(w plan.Object, observed workloads.Observed, r *workloads.Result) {
	if slices.ContainsFunc(r.Actions, func(a plan.Action) bool { return a.Target().Kind == "ReplicaSet" }) {
		return
	}
	surplus := -*w.(*appsv1.Deployment).Spec.Replicas
	for _, rs := range observed.List("ReplicaSet") {
		surplus += rs.(*appsv1.ReplicaSet).Status.AvailableReplicas
	}
	for _, obj := range observed.List("ReplicaSet") {
		rs := obj.(*appsv1.ReplicaSet)
		isNew := rs.Spec.Template.Spec.Containers[0].Image == w.(*appsv1.Deployment).Spec.Template.Spec.Containers[0].Image
		if fewer := min(surplus, *rs.Spec.Replicas); !isNew && fewer > 0 {
			surplus -= fewer
			r.Actions = append([]plan.Action{scale(rs, -fewer)}, r.Actions...)
		}
	}
}
