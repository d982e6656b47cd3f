package workloadtest

import (
	"maps"
	"runtime"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	k8sruntime "k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/operator"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/state"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/store"
)

// requests serves the requests of one life of the operator. Each write and each call to another
// system is a place for a fault.
type requests struct {
	run  *run
	life *operator.Life
}

// enter serves one request of the operator at a time. An operator that has crashed makes no more
// requests: its goroutine ends here.
func (q requests) enter() (leave func()) {
	leave = q.run.lock()
	if q.life.IsOver() {
		leave()
		runtime.Goexit()
	}
	return leave
}

// noteRead notes of which kind the operator reads, and returns the kind.
func (q requests) noteRead(obj k8sruntime.Object) schema.GroupVersionKind {
	kind := q.run.world.store.KindOf(obj)
	if meta.IsListType(obj) {
		kind.Kind = strings.TrimSuffix(kind.Kind, "List")
	}
	q.run.trace.reads[kind], q.run.trace.notFound = true, ""
	return kind
}

// write carries out a write of the operator, with the fault if the fault is here.
func (q requests) write(verb string, sent any, isLocked bool, send func() error) error {
	defer q.enter()()
	r, w := q.run, &q.run.world
	target := targetOf(sent)
	kind, original := w.store.KindOf(target), apicalls.Copy(target)
	a := r.trace.beginAttempt(&r.phase, verb+" "+w.describe(target), verb+" "+kind.Kind)
	a.isLocked, a.target = isLocked, target
	if err := q.inject(r.hooks.beforeRequest, a); err != nil {
		return err
	}
	ofStatus := strings.HasSuffix(verb, "status of")
	r.trace.current = a
	err := send()
	r.trace.current = nil
	stored := w.store.Get(kind, client.ObjectKeyFromObject(target))
	if ofStatus && apierrors.IsNotFound(err) && stored != nil && !q.hasStatus(kind) {
		r.lacksStatus = append(r.lacksStatus, stored)
	}
	if a.hasChanged {
		r.history.TellWrite(verb+" "+w.nameInHistory(target), a.changes)
		r.checks.afterWrite()
	}
	if err == nil {
		err = q.inject(r.hooks.afterRequest, a)
	}
	if err != nil { // without a response, the operator learns neither the name nor the resourceVersion
		r.must(store.Overwrite(sent, original))
	}
	return err
}

// hasStatus reports whether Search has asked for the status subresource of a kind.
func (q requests) hasStatus(kind schema.GroupVersionKind) bool {
	isOfKind := func(obj client.Object) bool { return q.run.world.store.KindOf(obj) == kind }
	return slices.ContainsFunc(q.run.search.withStatus, isOfKind) || slices.ContainsFunc(q.run.lacksStatus, isOfKind)
}

// callOut carries out a call to another system. The mock may read from the cluster and take time,
// so it runs without the lock.
func (r *run) callOut(name string, do func() error) error {
	if !r.isReconciling.Load() || r.isLocked.Load() { // a check or an interceptor uses the mock
		return do()
	}
	q := requests{r, r.operator.Life()}
	a, before, err := q.beginCallOut(name)
	if err != nil {
		return err
	}
	return q.endCallOut(a, before, do())
}

func (q requests) beginCallOut(name string) (a *attempt, before state.Fields, err error) {
	defer q.enter()()
	r := q.run
	a = r.trace.beginAttempt(&r.phase, "call "+name, "call "+name)
	a.isExternal = true
	before = r.externalFields()
	return a, before, q.inject(r.hooks.beforeRequest, a)
}

func (q requests) endCallOut(a *attempt, before state.Fields, err error) error {
	defer q.enter()()
	r := q.run
	if after := r.externalFields(); !maps.EqualFunc(before, after, slices.Equal) {
		r.trace.noteChange(a, state.ExternalKind, state.ChangesOf(before, after))
		r.phase.noteChange(a)
	}
	if a.hasChanged || r.External == nil || q.isHere(a) {
		r.history.TellWrite(a.text, a.changes)
	}
	r.checks.afterWrite()
	if err != nil {
		return err
	}
	return q.inject(r.hooks.afterRequest, a)
}

// isHere reports whether the fault is still to happen, at this request.
func (q requests) isHere(a *attempt) bool { return !q.run.hasHappened && q.run.fault.isAt(a) }

// inject calls a hook if the fault is here, and returns the error of the request.
func (q requests) inject(hook func(*attempt) error, a *attempt) error {
	if hook == nil || !q.isHere(a) {
		return nil
	}
	return hook(a)
}

// targetOf returns the object that a request writes.
func targetOf(sent any) client.Object {
	if obj, isObject := sent.(client.Object); isObject {
		return obj
	}
	content, _ := cluster.AsJSON[unstructured.Unstructured](sent) // an apply configuration is made for JSON
	return &content
}
