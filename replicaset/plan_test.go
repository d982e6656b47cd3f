package replicaset_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/replicaset"
)

func TestPlan(t *testing.T) {
	const (
		create = "create Pod default/web-*"
		adopt  = "update Pod default/%s: metadata.ownerReferences +ReplicaSet/web"
	)
	quota := &metav1.Status{Reason: metav1.StatusReasonForbidden, Message: "exceeded quota"}
	terminating := &metav1.Status{Details: &metav1.StatusDetails{Causes: []metav1.StatusCause{{Type: corev1.NamespaceTerminatingCause}}}}
	refusedCreate := plan.Undone{Action: plan.Create{Object: pod("web-12345")}, Refusal: quota}
	refusedDelete := plan.Undone{Action: plan.Delete{Object: plan.RefTo(pod("a"))}, Refusal: quota}
	refusedAdoption := plan.Undone{Action: plan.Update{Before: pod("a", orphan), After: pod("a")}, Refusal: quota}
	conflict := plan.Undone{Action: refusedAdoption.Action}
	for _, tt := range []struct {
		name   string
		rs     *appsv1.ReplicaSet
		pods   []*corev1.Pod
		undone []plan.Undone
		policy replicaset.Policy
		want   []string
	}{
		{name: "as many as wanted", rs: web(2), pods: pods(pod("a"), pod("b"))},
		{name: "replicas default to 1", rs: web(0, func(rs *appsv1.ReplicaSet) { rs.Spec.Replicas = nil }), want: []string{create}},
		{name: "missing pods are created", rs: web(3), pods: pods(pod("a")), want: []string{create, create}},
		{name: "no more than the burst", rs: web(9), policy: replicaset.Policy{Burst: 2}, want: []string{create, create}},
		{name: "surplus pods are deleted", rs: web(1), pods: pods(pod("a", unready), pod("b"), pod("c", unready)),
			want: []string{"delete Pod default/a: 3 pods exist, 1 is desired", "delete Pod default/c: 3 pods exist, 1 is desired"}},
		{name: "no more than the burst at once", rs: web(0), pods: pods(pod("a"), pod("b"), pod("c")), policy: replicaset.Policy{Burst: 1},
			want: []string{"delete Pod default/a: 3 pods exist, 0 are desired"}},
		{name: "finished pods and those being deleted do not count", rs: web(1),
			pods: pods(pod("a", phase(corev1.PodFailed)), pod("b", phase(corev1.PodSucceeded)), pod("c", deleting)), want: []string{create}},
		{name: "strangers are left alone", rs: web(0), pods: pods(&corev1.Pod{}, pod("ns", elsewhere),
			pod("uid", func(p *corev1.Pod) { p.OwnerReferences[0].UID = "a predecessor" }),
			pod("kind", func(p *corev1.Pod) { p.OwnerReferences[0].Kind = "Fleet" }),
			pod("labels", orphan, relabel))},
		{name: "orphans that match are adopted and fill places", rs: web(3), pods: pods(pod("b", orphan), pod("a", orphan)),
			want: []string{create, fmt.Sprintf(adopt, "a"), fmt.Sprintf(adopt, "b")}},
		{name: "no pod is deleted for an orphan whose adoption may fail", rs: web(1), pods: pods(pod("a"), pod("b", orphan, unready)),
			want: []string{fmt.Sprintf(adopt, "b")}},
		{name: "neither finished orphans nor those being deleted are adopted", rs: web(0), pods: pods(pod("a", orphan, deleting), pod("b", orphan, phase(corev1.PodFailed)))},
		{name: "pods that no longer match are released and replaced", rs: web(1), pods: pods(pod("a", relabel)),
			want: []string{create, "update Pod default/a: metadata.ownerReferences -ReplicaSet/web"}},
		{name: "neither finished pods nor those being deleted are released", rs: web(0), pods: pods(pod("a", relabel, deleting), pod("b", relabel, phase(corev1.PodFailed)))},
		{name: "while it is being deleted it is only reported on", rs: web(5, being), pods: pods(pod("a", relabel), pod("b", orphan), pod("c")),
			want: []string{"wait: the ReplicaSet is being deleted"}},
		{name: "pods of a kind of one's own", rs: web(0, func(rs *appsv1.ReplicaSet) { rs.APIVersion, rs.Kind = "example.com/v1", "Fleet" }),
			pods: pods(pod("a"), pod("b", func(p *corev1.Pod) { p.OwnerReferences[0].Kind = "Fleet" })),
			want: []string{"delete Pod default/b: 1 pod exists, 0 are desired"}},
		{name: "pods that are not ready are waited for", rs: web(2), pods: pods(pod("a"), pod("b", unready)),
			want: []string{"wait: 1 of 2 pods are ready"}},

		{name: "a refused creation is tried again", rs: web(1), undone: []plan.Undone{refusedCreate}, want: []string{create}},
		{name: "a namespace that is being deleted accepts no pods", rs: web(2), pods: pods(pod("a")), undone: []plan.Undone{{Action: refusedCreate.Action, Refusal: terminating}},
			want: []string{"wait: 1 of 2 pods exist, and the namespace is being deleted"}},
		{name: "a pod that cannot be deleted comes last", rs: web(0), pods: pods(pod("a"), pod("b")), undone: []plan.Undone{refusedDelete},
			want: []string{"delete Pod default/b: 2 pods exist, 0 are desired", "delete Pod default/a: 2 pods exist, 0 are desired"}},
		{name: "so it does not use up the burst", rs: web(1), pods: pods(pod("a", unready), pod("b", unready), pod("c")), policy: replicaset.Policy{Burst: 1},
			undone: []plan.Undone{refusedDelete}, want: []string{"delete Pod default/b: 3 pods exist, 1 is desired"}},
		{name: "an orphan that cannot be adopted is replaced", rs: web(1), pods: pods(pod("a", orphan)), undone: []plan.Undone{refusedAdoption}, want: []string{create}},
		{name: "then its adoption is tried again", rs: web(1), pods: pods(pod("a", orphan), pod("b")), undone: []plan.Undone{refusedAdoption}, want: []string{fmt.Sprintf(adopt, "a")}},
		{name: "a conflict is no refusal", rs: web(1), pods: pods(pod("a", orphan)), undone: []plan.Undone{conflict}, want: []string{fmt.Sprintf(adopt, "a")}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			result := mustPlan(t, tt.rs, replicaset.Observed{Pods: tt.pods, Undone: tt.undone}, tt.policy)
			if diff := cmp.Diff(strings.Join(tt.want, "\n"), lines(result.Actions)); diff != "" {
				t.Errorf("plan (-want +got):\n%s", diff)
			}
		})
	}
}

func TestCreatedPod(t *testing.T) {
	result := mustPlan(t, web(1), replicaset.Observed{}, replicaset.Policy{})
	yes := true
	want := &corev1.Pod{
		TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Pod"},
		ObjectMeta: metav1.ObjectMeta{
			Namespace:    "default",
			GenerateName: "web-",
			Labels:       map[string]string{"app": "web", "tier": "front"},
			Annotations:  map[string]string{"note": "x"},
			Finalizers:   []string{"example.com/keep"},
			OwnerReferences: []metav1.OwnerReference{{
				APIVersion: "apps/v1", Kind: "ReplicaSet", Name: "web", UID: "web", Controller: &yes, BlockOwnerDeletion: &yes,
			}},
		},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "web", Image: "nginx"}}},
	}
	for _, a := range result.Actions {
		if create, ok := a.(plan.Create); ok {
			want.Name = create.Object.GetName()
			if !generatedName.MatchString(create.String()) {
				t.Errorf("the name is %q", want.Name)
			}
			if diff := cmp.Diff(plan.Object(want), create.Object); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			return
		}
	}
	t.Error("no pod was created")
}

func TestAdoptionAsksForALiveOwner(t *testing.T) {
	result := mustPlan(t, web(1), replicaset.Observed{Pods: pods(pod("a", orphan))}, replicaset.Policy{})
	update := result.Actions[0].(plan.Update)
	want := &plan.Ref{APIVersion: "apps/v1", Kind: "ReplicaSet", Namespace: "default", Name: "web", UID: "web"}
	if diff := cmp.Diff(want, update.Live); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if got := update.After.GetOwnerReferences(); len(got) != 1 || got[0].UID != "web" || !*got[0].Controller || !*got[0].BlockOwnerDeletion {
		t.Errorf("owners: %v", got)
	}
}

func TestStatus(t *testing.T) {
	count := func(n int32) *int32 { return &n }
	failure := func(reason, message string, at time.Time) appsv1.ReplicaSetCondition {
		return appsv1.ReplicaSetCondition{Type: appsv1.ReplicaSetReplicaFailure, Status: corev1.ConditionTrue, Reason: reason, Message: message, LastTransitionTime: metav1.NewTime(at)}
	}
	denied := &metav1.Status{Message: "denied"}
	failedCreate := plan.Undone{Action: plan.Create{Object: pod("x")}, Refusal: denied}
	failedDelete := plan.Undone{Action: plan.Delete{Object: plan.RefTo(pod("a"))}, Refusal: denied}
	old := failure("FailedCreate", "told long ago", now.Add(-time.Hour))
	zero := metav1.Time{}
	for _, tt := range []struct {
		name   string
		rs     *appsv1.ReplicaSet
		pods   []*corev1.Pod
		undone []plan.Undone
		want   appsv1.ReplicaSetStatus
	}{
		{name: "nothing there", rs: web(0), want: appsv1.ReplicaSetStatus{ObservedGeneration: 1, TerminatingReplicas: count(0)}},
		{
			name: "ready, available, fully labelled, terminating", rs: web(9, func(rs *appsv1.ReplicaSet) { rs.Spec.MinReadySeconds = 30 }),
			pods: pods(pod("a"), pod("b", ready(29*time.Second)), pod("c", unready), pod("d", deleting), pod("e", deleting, phase(corev1.PodFailed)),
				pod("f", func(p *corev1.Pod) { delete(p.Labels, "tier") }), pod("g", orphan), pod("h", condition(corev1.ConditionTrue, zero))),
			want: appsv1.ReplicaSetStatus{Replicas: 5, FullyLabeledReplicas: 4, ReadyReplicas: 4, AvailableReplicas: 2, TerminatingReplicas: count(1), ObservedGeneration: 1},
		},
		{
			name: "available at the very second", rs: web(1, func(rs *appsv1.ReplicaSet) { rs.Spec.MinReadySeconds = 30 }), pods: pods(pod("a", ready(30*time.Second))),
			want: appsv1.ReplicaSetStatus{Replicas: 1, FullyLabeledReplicas: 1, ReadyReplicas: 1, AvailableReplicas: 1, TerminatingReplicas: count(0), ObservedGeneration: 1},
		},
		{
			name: "ready is available at once without minReadySeconds, even if it is not known since when", rs: web(1), pods: pods(pod("a", condition(corev1.ConditionTrue, zero))),
			want: appsv1.ReplicaSetStatus{Replicas: 1, FullyLabeledReplicas: 1, ReadyReplicas: 1, AvailableReplicas: 1, TerminatingReplicas: count(0), ObservedGeneration: 1},
		},
		{name: "a refused creation", rs: web(1), undone: []plan.Undone{failedCreate},
			want: appsv1.ReplicaSetStatus{ObservedGeneration: 1, TerminatingReplicas: count(0), Conditions: []appsv1.ReplicaSetCondition{failure("FailedCreate", "denied", now)}}},
		{name: "a refused deletion", rs: web(0), pods: pods(pod("a", unready)), undone: []plan.Undone{failedDelete},
			want: appsv1.ReplicaSetStatus{Replicas: 1, FullyLabeledReplicas: 1, ObservedGeneration: 1, TerminatingReplicas: count(0), Conditions: []appsv1.ReplicaSetCondition{failure("FailedDelete", "unable to delete pods: denied", now)}}},
		{name: "a failure that is told already", rs: web(1, func(rs *appsv1.ReplicaSet) { rs.Status.Conditions = []appsv1.ReplicaSetCondition{old} }), undone: []plan.Undone{failedCreate},
			want: appsv1.ReplicaSetStatus{ObservedGeneration: 1, TerminatingReplicas: count(0), Conditions: []appsv1.ReplicaSetCondition{old}}},
		{name: "a failure that is over; conditions of others stay",
			rs:   web(0, func(rs *appsv1.ReplicaSet) { rs.Status.Conditions = []appsv1.ReplicaSetCondition{old, {Type: "Other"}} }),
			want: appsv1.ReplicaSetStatus{ObservedGeneration: 1, TerminatingReplicas: count(0), Conditions: []appsv1.ReplicaSetCondition{{Type: "Other"}}}},
		{name: "a ReplicaSet that is being deleted makes no attempt that could fail",
			rs: web(1, func(rs *appsv1.ReplicaSet) {
				rs.DeletionTimestamp, rs.Status.Conditions = new(metav1.NewTime(now)), []appsv1.ReplicaSetCondition{old}
			}),
			want: appsv1.ReplicaSetStatus{ObservedGeneration: 1, TerminatingReplicas: count(0), Conditions: []appsv1.ReplicaSetCondition{}}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			result := mustPlan(t, tt.rs, replicaset.Observed{Pods: tt.pods, Undone: tt.undone}, replicaset.Policy{})
			if diff := cmp.Diff(tt.want, result.Status); diff != "" {
				t.Errorf("status (-want +got):\n%s", diff)
			}
			i := slices.IndexFunc(result.Actions, func(a plan.Action) bool { _, ok := a.(plan.UpdateStatus); return ok })
			if i < 0 {
				t.Fatalf("the status is not written: %v", result.Actions)
			}
			write := result.Actions[i].(plan.UpdateStatus)
			if diff := cmp.Diff(tt.want, write.After.(*appsv1.ReplicaSet).Status); diff != "" {
				t.Errorf("written (-want +got):\n%s", diff)
			}

			// Once it is written it is not written again.
			tt.rs.Status = result.Status
			again := mustPlan(t, tt.rs, replicaset.Observed{Pods: tt.pods, Undone: tt.undone}, replicaset.Policy{})
			for _, a := range again.Actions {
				if _, ok := a.(plan.UpdateStatus); ok {
					t.Errorf("written twice: %v", a)
				}
			}
		})
	}
}

// The host still knows of a refused pod that is no longer needed. After an empty plan it would not
// plan again, and the condition would stay.
func TestFailureEnds(t *testing.T) {
	observed := replicaset.Observed{Undone: []plan.Undone{
		{Action: plan.Create{Object: pod("x")}, Refusal: &metav1.Status{Message: "denied"}},
	}}
	rs := web(0)
	rs.Status = mustPlan(t, web(1), observed, replicaset.Policy{}).Status
	if len(rs.Status.Conditions) != 1 {
		t.Fatalf("the refusal is not reported: %v", rs.Status)
	}
	if result := mustPlan(t, rs, observed, replicaset.Policy{}); result.Empty() || len(result.Status.Conditions) > 0 {
		t.Errorf("the condition stays: %v", result.Status.Conditions)
	}
}

func TestWake(t *testing.T) {
	slow := func(rs *appsv1.ReplicaSet) { rs.Spec.MinReadySeconds = 30 }
	for _, tt := range []struct {
		name string
		rs   *appsv1.ReplicaSet
		pods []*corev1.Pod
		want time.Time
	}{
		{"all available", web(1, slow), pods(pod("a")), time.Time{}},
		{"the next pod to be available", web(2, slow), pods(pod("a", ready(10*time.Second)), pod("b", ready(20*time.Second))), now.Add(10 * time.Second)},
		{"a pod that does not say since when it is ready will never be", web(1, slow), pods(pod("a", condition(corev1.ConditionTrue, metav1.Time{}))), time.Time{}},
		{"a pod that is not ready", web(1, slow), pods(pod("a", unready)), time.Time{}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			result := mustPlan(t, tt.rs, replicaset.Observed{Pods: tt.pods}, replicaset.Policy{})
			if !result.Wake.Equal(tt.want) {
				t.Errorf("got %v, want %v", result.Wake, tt.want)
			}
		})
	}
}

func TestPlanRefuses(t *testing.T) {
	edit := func(mutate func(*appsv1.ReplicaSet)) *appsv1.ReplicaSet { return web(1, mutate) }
	for _, tt := range []struct {
		name   string
		rs     *appsv1.ReplicaSet
		policy replicaset.Policy
		want   string
	}{
		{"nothing", nil, replicaset.Policy{}, "replicaSet: Required value"},
		{"a negative number of replicas", web(-1), replicaset.Policy{}, "spec.replicas: Invalid value: -1: must be greater than or equal to 0"},
		{"negative minReadySeconds", edit(func(rs *appsv1.ReplicaSet) { rs.Spec.MinReadySeconds = -1 }), replicaset.Policy{}, "spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0"},
		{"no selector", edit(func(rs *appsv1.ReplicaSet) { rs.Spec.Selector = nil }), replicaset.Policy{}, "spec.selector: Required value"},
		{"an empty selector", edit(func(rs *appsv1.ReplicaSet) { rs.Spec.Selector = &metav1.LabelSelector{} }), replicaset.Policy{},
			"spec.selector: Invalid value: {}: an empty selector selects all pods of the namespace: use labels of the pod template"},
		{"a malformed selector", edit(func(rs *appsv1.ReplicaSet) {
			rs.Spec.Selector.MatchExpressions = []metav1.LabelSelectorRequirement{{Key: "app", Operator: "Near"}}
		}), replicaset.Policy{}, `spec.selector.matchExpressions[0].operator: Invalid value: "Near": not a valid selector operator`},
		{"a template that the selector does not match", edit(func(rs *appsv1.ReplicaSet) { rs.Spec.Template.Labels = map[string]string{"app": "db"} }), replicaset.Policy{},
			"spec.template.metadata.labels: Invalid value: {\"app\":\"db\"}: `selector` does not match template `labels`"},
		{"pods that do not restart", edit(func(rs *appsv1.ReplicaSet) { rs.Spec.Template.Spec.RestartPolicy = corev1.RestartPolicyNever }), replicaset.Policy{},
			`spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"`},
		{"pods with a deadline", edit(func(rs *appsv1.ReplicaSet) { n := int64(1); rs.Spec.Template.Spec.ActiveDeadlineSeconds = &n }), replicaset.Policy{},
			"spec.template.spec.activeDeadlineSeconds: Forbidden: "},
		{"a negative burst", web(1), replicaset.Policy{Burst: -1}, "policy.burst: Invalid value: -1: must be greater than or equal to 0"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			result, err := replicaset.Plan(tt.rs, replicaset.Observed{Now: now}, tt.policy)
			if err == nil || !strings.HasPrefix(err.Error(), tt.want) {
				t.Errorf("got  %v\nwant %s", err, tt.want)
			}
			if len(result.Actions) > 0 {
				t.Errorf("planned all the same: %v", result.Actions)
			}
		})
	}
}
