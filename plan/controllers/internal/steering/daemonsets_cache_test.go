package steering

import (
	"context"
	"errors"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/plan"
)

// staleFleet is a host whose cache stands still. The nodes a and b each have a pod of their name.
type staleFleet struct {
	*fleetSteerer
	cached daemonset.Fleet
	live   client.Client
	lists  int
	answer error         // to a deletion, which happens all the same
	delay  time.Duration // between the plan and the end of the reads
}

func newStaleFleet() *staleFleet {
	ds := &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "agent"}}
	ds.Spec.Selector = &metav1.LabelSelector{}
	f := &staleFleet{cached: daemonset.Fleet{DaemonSet: ds}}
	store := fake.NewClientBuilder().WithObjects(ds)
	for _, name := range []string{"a", "b"} {
		meta := metav1.ObjectMeta{Name: name, UID: types.UID(name), ResourceVersion: "1"}
		node, pod := &corev1.Node{ObjectMeta: meta}, &corev1.Pod{ObjectMeta: meta}
		pod.Namespace, pod.Spec.NodeName = ds.Namespace, name
		f.cached.Nodes, f.cached.Pods = append(f.cached.Nodes, node), append(f.cached.Pods, pod)
		store.WithObjects(node, pod)
	}
	f.live = store.WithInterceptorFuncs(interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			f.lists++
			defer list.SetResourceVersion("2")
			return c.List(ctx, list, options...)
		},
		Delete: func(ctx context.Context, c client.WithWatch, obj client.Object, options ...client.DeleteOption) error {
			return errors.Join(c.Delete(ctx, obj, options...), f.answer)
		},
	}).Build()
	f.restart()
	return f
}

// uncached is a manager whose client has no cache.
type uncached struct{ client.Client }

func (c uncached) GetClient() client.Client    { return c.Client }
func (c uncached) GetAPIReader() client.Reader { return c.Client }

func (f *staleFleet) restart() {
	f.fleetSteerer = &fleetSteerer{
		clients: uncached{f.live},
		known:   map[client.ObjectKey]*knownDeletions{},
	}
}

// deletes carries out a plan that deletes one pod, and reports whether the pod is gone.
func (f *staleFleet) deletes(pod int) bool {
	ctx, target := context.Background(), f.cached.Pods[pod]
	f.cached.Now = time.Now().Add(-f.delay)
	_, _ = f.carryOut(ctx, f.cached, plan.Result{Actions: []plan.Action{plan.Delete{Object: plan.RefTo(target)}}})
	return f.live.Get(ctx, client.ObjectKeyFromObject(target), &corev1.Pod{}) != nil
}

func TestSteerDaemonSetTrustsNoStaleCache(t *testing.T) {
	for lacks, happen := range map[string]func(*staleFleet){
		"its own deletion": func(f *staleFleet) { f.deletes(0) },
		"a deletion of the last process": func(f *staleFleet) {
			f.deletes(0)
			f.restart()
		},
		"a deletion that has timed out": func(f *staleFleet) {
			f.answer = context.DeadlineExceeded
			f.deletes(0)
		},
		"what happened during slow reads": func(f *staleFleet) { f.delay = time.Minute },
		"a new template":                  func(f *staleFleet) { f.cached.DaemonSet.Generation-- },
		"a changed annotation":            func(f *staleFleet) { f.cached.DaemonSet.Annotations = map[string]string{"a": "b"} },
		"the end of a node label":         func(f *staleFleet) { f.cached.Nodes[1].Labels = map[string]string{"drained": ""} },
		"the end of a node label, while the pod is not scheduled": func(f *staleFleet) {
			f.cached.Nodes[1].Labels = map[string]string{"drained": ""}
			f.cached.Pods[1].Spec = daemonset.NewPod(f.cached.DaemonSet, "b").Spec
		},
	} {
		f := newStaleFleet()
		if happen(f); f.deletes(1) {
			t.Errorf("the host deletes a pod although its cache lacks %s", lacks)
		}
	}
}

func TestSteerDaemonSetListsPodsOnce(t *testing.T) {
	f := newStaleFleet()
	for i, pod := range f.cached.Pods {
		if !f.deletes(i) || f.lists != 1 {
			t.Fatalf("pod %s is not deleted, or it took %d lists", pod.Name, f.lists)
		}
		pod.DeletionTimestamp = &metav1.Time{}
	}
}

func TestDeadlineOfADaemonSet(t *testing.T) {
	fleet := newStaleFleet().cached
	owned := func(hash string) metav1.ObjectMeta {
		return metav1.ObjectMeta{
			Labels:          map[string]string{appsv1.ControllerRevisionHashLabelKey: hash},
			OwnerReferences: []metav1.OwnerReference{{UID: fleet.DaemonSet.UID, Controller: new(true)}},
		}
	}
	fleet.Revisions = []*appsv1.ControllerRevision{{ObjectMeta: owned("new"), Revision: 3}, {ObjectMeta: owned("old"), Revision: 2}}
	var (
		hour    = int64(3600)
		foreign = &corev1.Pod{Spec: corev1.PodSpec{NodeName: "b"}}
		old     = &corev1.Pod{ObjectMeta: owned("old"), Spec: corev1.PodSpec{NodeName: "b", TerminationGracePeriodSeconds: &hour}}
		unready = &corev1.Pod{ObjectMeta: owned("new"), Spec: corev1.PodSpec{NodeName: "b"}}
		nodes   = fleet.Nodes
		clock   progress
		now     = time.Now()
	)
	for _, step := range []struct {
		name       string
		pod        *corev1.Pod // of the node b
		isNodeGone bool
		isIdle     bool
		deadline   time.Duration
	}{
		{name: "no pod was outdated", pod: unready},
		{name: "the pod is of another workload", pod: foreign},
		{name: "an old pod with a long grace period", pod: old, deadline: 90 * time.Minute},
		{name: "its replacement is missing", pod: foreign, deadline: 30*time.Minute + 30*time.Second},
		{name: "its replacement is not ready", pod: unready, deadline: 30*time.Minute + 30*time.Second},
		{name: "the node is deleted", pod: foreign, isNodeGone: true},
		{name: "another update", pod: old, deadline: 90 * time.Minute},
		{name: "the template no longer selects the node", pod: foreign, isIdle: true},
		{name: "a later pod on that node is not ready", pod: unready},
	} {
		fleet.Pods, fleet.Nodes = []*corev1.Pod{step.pod}, nodes
		if step.isNodeGone {
			fleet.Nodes = nodes[:1]
		}
		outcome := steerOutcome{updates: updatesOfFleet(fleet)}
		if !step.isIdle {
			outcome.done.Actions = []plan.Action{plan.Wait{For: plan.WaitPodReady}}
		}
		if deadline := max(0, clock.advance(outcome, nil, now).Sub(now)); deadline != step.deadline {
			t.Errorf("%s: the deadline is %v, want %v", step.name, deadline, step.deadline)
		}
	}
}
