package daemonset_test

import (
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/internal/planner/revisions"
	"github.com/kubeplan/kubeplan/internal/planner/templates"
	"github.com/kubeplan/kubeplan/plan"
)

var now = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

// agent is a DaemonSet of the image agent:v2.
func agent(edits ...func(*appsv1.DaemonSet)) *appsv1.DaemonSet {
	ds := &appsv1.DaemonSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "agent", UID: "uid-agent", Generation: 1, ResourceVersion: "10"},
		Spec: appsv1.DaemonSetSpec{
			Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": "agent"}},
			Template: template("v2"),
		},
	}
	return edit(ds, edits)
}

func template(version string) corev1.PodTemplateSpec {
	return corev1.PodTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{"app": "agent"}},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "agent", Image: "agent:" + version}}},
	}
}

func edit[T any](object *T, edits []func(*T)) *T {
	for _, e := range edits {
		e(object)
	}
	return object
}

func onDelete(ds *appsv1.DaemonSet) {
	ds.Spec.UpdateStrategy.Type = appsv1.OnDeleteDaemonSetStrategyType
}

func rolling(maxUnavailable, maxSurge string) func(*appsv1.DaemonSet) {
	unavailable, surge := intstr.Parse(maxUnavailable), intstr.Parse(maxSurge)
	return func(ds *appsv1.DaemonSet) {
		ds.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateDaemonSet{MaxUnavailable: &unavailable, MaxSurge: &surge}
	}
}

func minReady(seconds int32) func(*appsv1.DaemonSet) {
	return func(ds *appsv1.DaemonSet) { ds.Spec.MinReadySeconds = seconds }
}

func historyLimit(limit int32) func(*appsv1.DaemonSet) {
	return func(ds *appsv1.DaemonSet) { ds.Spec.RevisionHistoryLimit = &limit }
}

// revision holds the template of a version. Its hash is the version.
func revision(version string, number int64, edits ...func(*appsv1.ControllerRevision)) *appsv1.ControllerRevision {
	held := template(version)
	data, err := revisions.Data(&held)
	if err != nil {
		panic(err)
	}
	r := &appsv1.ControllerRevision{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: "agent-" + version, UID: types.UID("uid-" + version), ResourceVersion: "5",
			Labels:          map[string]string{"app": "agent", appsv1.ControllerRevisionHashLabelKey: version},
			OwnerReferences: []metav1.OwnerReference{controller()},
		},
		Revision: number,
	}
	r.Data.Raw = data
	return edit(r, edits)
}

// hashed gives a revision another name and hash.
func hashed(hash string) func(*appsv1.ControllerRevision) {
	return func(r *appsv1.ControllerRevision) {
		r.Name, r.UID = "agent-"+hash, types.UID("uid-"+hash)
		r.Labels[appsv1.ControllerRevisionHashLabelKey] = hash
	}
}

// history is that of agent after an update from v1.
func history(more ...*appsv1.ControllerRevision) []*appsv1.ControllerRevision {
	return append(more, revision("v1", 1), revision("v2", 2))
}

// newName is the name of the revision that a plan creates for the template.
func newName(ds *appsv1.DaemonSet, collisionCount *int32) string {
	return ds.Name + "-" + templates.Hash(&ds.Spec.Template, collisionCount)
}

func controller() metav1.OwnerReference {
	return *metav1.NewControllerRef(&metav1.ObjectMeta{Name: "agent", UID: "uid-agent"}, appsv1.SchemeGroupVersion.WithKind("DaemonSet"))
}

func node(name string, edits ...func(*corev1.Node)) *corev1.Node {
	return edit(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, UID: types.UID("uid-" + name), Labels: map[string]string{}}}, edits)
}

func nodes(names ...string) []*corev1.Node {
	var list []*corev1.Node
	for _, name := range names {
		list = append(list, node(name))
	}
	return list
}

func tainted(key string, effect corev1.TaintEffect) func(*corev1.Node) {
	return func(n *corev1.Node) { n.Spec.Taints = append(n.Spec.Taints, corev1.Taint{Key: key, Effect: effect}) }
}

func down(n *corev1.Node) {
	n.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionUnknown}}
}

func labeled(key, value string) func(*corev1.Node) {
	return func(n *corev1.Node) { n.Labels[key] = value }
}

// pod is an updated pod that has been ready for an hour. Its name is "pod-<node>".
func pod(onNode string, edits ...func(*corev1.Pod)) *corev1.Pod {
	p := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", ResourceVersion: "5", CreationTimestamp: metav1.NewTime(now.Add(-time.Hour)),
			Labels:          map[string]string{"app": "agent", appsv1.ControllerRevisionHashLabelKey: "v2"},
			OwnerReferences: []metav1.OwnerReference{controller()},
		},
		Spec:   corev1.PodSpec{NodeName: onNode},
		Status: corev1.PodStatus{Phase: corev1.PodRunning},
	}
	return edit(p, append([]func(*corev1.Pod){named("pod-" + onNode), readyFor(time.Hour)}, edits...))
}

func named(name string) func(*corev1.Pod) {
	return func(p *corev1.Pod) { p.Name, p.UID = name, types.UID("uid-"+name) }
}

func readyFor(duration time.Duration) func(*corev1.Pod) {
	return func(p *corev1.Pod) {
		p.Status.Conditions = []corev1.PodCondition{{
			Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(now.Add(-duration)),
		}}
	}
}

func createdAgo(age time.Duration) func(*corev1.Pod) {
	return func(p *corev1.Pod) { p.CreationTimestamp = metav1.NewTime(now.Add(-age)) }
}

func of(hash string) func(*corev1.Pod) {
	return func(p *corev1.Pod) { p.Labels[appsv1.ControllerRevisionHashLabelKey] = hash }
}

func old(p *corev1.Pod)       { of("v1")(p) }
func unready(p *corev1.Pod)   { p.Status.Conditions = nil }
func deleted(p *corev1.Pod)   { p.DeletionTimestamp = &metav1.Time{Time: now} }
func orphaned(p *corev1.Pod)  { p.OwnerReferences = nil }
func relabeled(p *corev1.Pod) { p.Labels["app"] = "other" }
func failed(p *corev1.Pod)    { unready(p); p.Status.Phase = corev1.PodFailed }
func succeeded(p *corev1.Pod) { unready(p); p.Status.Phase = corev1.PodSucceeded }

// neverReady makes a pod whose Ready condition has been false since its start.
func neverReady(p *corev1.Pod) {
	p.Status.StartTime = new(p.CreationTimestamp)
	p.Status.Conditions = []corev1.PodCondition{{
		Type: corev1.PodReady, Status: corev1.ConditionFalse, LastTransitionTime: p.CreationTimestamp,
	}}
}

// unscheduled makes a pod that the scheduler has not bound yet. It requires its node.
func unscheduled(p *corev1.Pod) {
	unready(p)
	p.Status.Phase = corev1.PodPending
	p.Spec.Affinity = daemonset.NewPod(agent(), p.Spec.NodeName).Spec.Affinity
	p.Spec.NodeName = ""
}

func pods(list ...*corev1.Pod) []*corev1.Pod { return list }

// refused is an action that the API server refused.
func refused(action plan.Action) plan.Undone {
	return plan.Undone{Action: action, Refusal: &metav1.Status{Reason: metav1.StatusReasonForbidden, Message: "denied"}}
}

func deletion(pod *corev1.Pod) plan.Action { return plan.Delete{Object: plan.RefTo(pod)} }

func mustPlan(t testing.TB, ds *appsv1.DaemonSet, observed daemonset.Observed, policy daemonset.Policy) daemonset.Result {
	t.Helper()
	if observed.Now.IsZero() {
		observed.Now = now
	}
	result, err := daemonset.Plan(ds, observed, policy)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// lines describes the actions, without the status. The creation of a pod is described by its node.
// What a person has to delete is in brackets.
func lines(actions []plan.Action) []string {
	var list []string
	for _, a := range actions {
		switch a := a.(type) {
		case plan.UpdateStatus:
			continue
		case plan.Create:
			if p, ok := a.Object.(*corev1.Pod); ok {
				terms := p.Spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms
				list = append(list, "create Pod on "+terms[0].MatchFields[0].Values[0])
				continue
			}
		case plan.Wait:
			if a.Delete.Name != "" {
				list = append(list, a.String()+" ["+a.Delete.Name+"]")
				continue
			}
		}
		list = append(list, a.String())
	}
	return list
}
