package steering_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubeplan/kubeplan/plan/controllers/internal/steering"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// program is the controller of --steer with the StatefulSet of storeOf, on virtual time. No other
// controller runs, so a deleted pod stays missing.
type program struct {
	t          *testing.T
	store      client.WithWatch
	recorder   *record.FakeRecorder
	reconciler reconcile.Reconciler
	start      time.Time
	events     []string // each with its time, as in "1m0s SteeredDelete delete Pod db-2: ..."
}

// withProgram runs a subtest. The program takes its first step when the subtest calls run.
func withProgram(t *testing.T, name, pods, annotation string, test func(*program)) {
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			p := &program{t: t, store: storeOf(pods), recorder: record.NewFakeRecorder(100), start: time.Now()}
			p.reconciler = steering.SetReconciler(staleClients{live: p.store}, p.recorder)
			p.annotate(annotation)
			test(p)
		})
	})
}

var db = client.ObjectKey{Namespace: "shop", Name: "db"}

// run takes a step as after a change, and then those that the controller asks for within a period.
func (p *program) run(period time.Duration) {
	p.t.Helper()
	for end := time.Now().Add(period); ; {
		result, err := p.reconciler.Reconcile(p.t.Context(), reconcile.Request{NamespacedName: db})
		succeed(p.t, err)
		for len(p.recorder.Events) > 0 {
			_, event, _ := strings.Cut(<-p.recorder.Events, " ")
			p.events = append(p.events, fmt.Sprint(time.Since(p.start), " ", event))
		}
		if result.RequeueAfter == 0 || result.RequeueAfter >= time.Until(end) {
			time.Sleep(time.Until(end))
			return
		}
		time.Sleep(result.RequeueAfter)
	}
}

// expect compares the times at which the events of a reason have begun.
func (p *program) expect(reason string, want ...string) {
	p.t.Helper()
	var times []string
	for _, event := range p.events {
		if words := strings.Fields(event); words[1] == reason {
			times = append(times, words[0])
		}
	}
	if !slices.Equal(times, want) {
		p.t.Errorf("%s came at %v, want %v. All events:\n%s", reason, times, want, strings.Join(p.events, "\n"))
	}
}

func (p *program) expectPhrase(phrase string) {
	p.t.Helper()
	if all := strings.Join(p.events, "\n"); !strings.Contains(all, phrase) {
		p.t.Errorf("no event says %q:\n%s", phrase, all)
	}
}

func (p *program) editSet(edit func(*appsv1.StatefulSet)) {
	p.t.Helper()
	set := &appsv1.StatefulSet{}
	succeed(p.t, p.store.Get(p.t.Context(), db, set))
	edit(set)
	status := set.Status
	succeed(p.t, p.store.Update(p.t.Context(), set))
	set.Status = status
	succeed(p.t, p.store.Status().Update(p.t.Context(), set))
}

func (p *program) annotate(annotation string) {
	p.t.Helper()
	p.editSet(func(set *appsv1.StatefulSet) {
		set.Annotations = map[string]string{workloads.SteerAnnotation: annotation}
	})
}

func (p *program) pod(ordinal int) *corev1.Pod {
	p.t.Helper()
	pod := &corev1.Pod{}
	succeed(p.t, p.store.Get(p.t.Context(), client.ObjectKey{Namespace: "shop", Name: fmt.Sprint("db-", ordinal)}, pod))
	return pod
}

func (p *program) setRole(ordinal int, role string) {
	p.t.Helper()
	pod := p.pod(ordinal)
	pod.Labels["role"] = role
	succeed(p.t, p.store.Update(p.t.Context(), pod))
}

func (p *program) setUnready(ordinal int) { p.setReadiness(ordinal, corev1.ConditionFalse) }
func (p *program) setReady(ordinal int)   { p.setReadiness(ordinal, corev1.ConditionTrue) }

func (p *program) setReadiness(ordinal int, status corev1.ConditionStatus) {
	p.t.Helper()
	pod := p.pod(ordinal)
	pod.Status.Conditions[0].Status, pod.Status.Conditions[0].LastTransitionTime = status, metav1.Now()
	succeed(p.t, p.store.Status().Update(p.t.Context(), pod))
}

// recreate creates an updated pod in place of a deleted one. The pod has just become ready.
func (p *program) recreate(ordinal int) {
	p.t.Helper()
	pod := &corev1.Pod{}
	name := client.ObjectKey{Namespace: "shop", Name: fmt.Sprint("db-", ordinal)}
	succeed(p.t, storeOf(strings.Repeat("n", ordinal+1)).Get(p.t.Context(), name, pod))
	pod.ResourceVersion, pod.UID, pod.CreationTimestamp = "", pod.UID+"-new", metav1.Now()
	succeed(p.t, p.store.Create(p.t.Context(), pod))
	p.setReady(ordinal)
}
