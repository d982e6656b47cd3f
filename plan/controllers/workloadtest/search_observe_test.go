package workloadtest_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// fields are a spec or a status.
type fields = map[string]any

// family is an operator with two controllers. The parent reconciles the resource "orders", and
// writes the spec of a Gadget. The child writes the status of that Gadget.
type family struct {
	spec   func(replicas string, old fields) fields
	status func(gadget *unstructured.Unstructured) fields
	// The parent reports the replicas when this is true. If it is nil, the parent reports nothing.
	isDone       func(replicas string, gadget *unstructured.Unstructured) bool
	childPeriod  time.Duration // the RequeueAfter of the child
	recordsSyncs bool          // the parent also reports which generation the child has observed
	requeueAfter time.Duration // of the parent
	isChildFirst bool          // in the order of the controllers
	ignore       []string
}

func (f family) parent(c client.Client) reconcile.Reconciler {
	work := faulty(func(ctx context.Context, c client.Client, cr *corev1.ConfigMap) error {
		replicas, gadget := cr.Data["replicas"], aGadget.in("default")
		_, err := controllerutil.CreateOrUpdate(ctx, c, gadget, func() error {
			old, _ := gadget.Object["spec"].(fields)
			gadget.Object["spec"] = f.spec(replicas, old)
			return nil
		})
		if err != nil || f.isDone == nil || !f.isDone(replicas, gadget) {
			return err
		}
		cr.Data["done"] = replicas
		if f.recordsSyncs {
			observed, _, _ := unstructured.NestedInt64(gadget.Object, "status", "observedGeneration")
			cr.Data["observed"] = fmt.Sprint(observed)
		}
		return c.Update(ctx, cr)
	}).operator(c)
	return reconcile.Func(func(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
		if _, err := work.Reconcile(ctx, request); err != nil {
			return reconcile.Result{}, err
		}
		return reconcile.Result{RequeueAfter: f.requeueAfter}, nil
	})
}

func (f family) child(c client.Client) reconcile.Reconciler {
	return reconcile.Func(func(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
		gadget := aGadget.in("default")
		if err := c.Get(ctx, request.NamespacedName, gadget); err != nil {
			return reconcile.Result{}, client.IgnoreNotFound(err)
		}
		gadget.Object["status"] = f.status(gadget)
		if err := c.Status().Update(ctx, gadget); err != nil {
			return reconcile.Result{}, err
		}
		return reconcile.Result{RequeueAfter: f.childPeriod}, nil
	})
}

// scenario edits the replicas twice, and has a final check.
func (f family) scenario(final func(context.Context, client.Reader) error) func(*scenario) {
	scheme := schemeOf(corev1.AddToScheme)
	return func(s *scenario) {
		s.Client = fake.NewClientBuilder().WithScheme(scheme).WithObjects(orders("1"))
		s.Edits = []client.Object{orders("2"), orders("3")}
		s.Final, s.Ignore = final, f.ignore
		if f.isChildFirst {
			s.AddController(aGadget.in("default"), f.child)
			s.AddController(&corev1.ConfigMap{}, f.parent)
		} else {
			s.AddController(&corev1.ConfigMap{}, f.parent)
			s.AddController(aGadget.in("default"), f.child)
		}
	}
}

func copiesReplicas(replicas string, _ fields) fields { return fields{"replicas": replicas} }

func observes(gadget *unstructured.Unstructured) fields {
	return fields{"phase": "Ready", "observedGeneration": gadget.GetGeneration()}
}

func isObserved(_ string, gadget *unstructured.Unstructured) bool {
	observed, _, _ := unstructured.NestedInt64(gadget.Object, "status", "observedGeneration")
	return observed == gadget.GetGeneration()
}

func parentIsDone(ctx context.Context, c client.Reader) error {
	cr := orders("")
	err := c.Get(ctx, client.ObjectKeyFromObject(cr), cr)
	if err == nil && cr.Data["done"] != cr.Data["replicas"] {
		return fmt.Errorf("the parent still waits: %v", cr.Data)
	}
	return err
}

func childHasObserved(ctx context.Context, c client.Reader) error {
	gadget := aGadget.in("default")
	err := c.Get(ctx, client.ObjectKeyFromObject(gadget), gadget)
	if err == nil && !isObserved("", gadget) {
		return fmt.Errorf("the child has not seen generation %d", gadget.GetGeneration())
	}
	return err
}

// A controller may wait for a generation, or for its observation, although neither is compared.
func TestSearchWakesForGenerations(t *testing.T) {
	skipIfShort(t)
	addsEmptyStruct := func(replicas string, _ fields) fields {
		return fields{"image": "db", "feature" + replicas: fields{}}
	}
	testCases(t, map[string]searchCase{
		"the parent waits for the observedGeneration": {
			setUp: family{spec: copiesReplicas, status: observes, isDone: isObserved}.scenario(parentIsDone),
		},
		"the child waits for an empty struct": {
			setUp: family{spec: addsEmptyStruct, status: observes, isChildFirst: true}.scenario(childHasObserved),
		},
		"the parent waits for the observation of an empty struct": {
			setUp: family{spec: addsEmptyStruct, status: observes, isDone: isObserved}.scenario(parentIsDone),
		},
	})
}

// These operators raise or observe a generation in each call. With predicates, they come to rest.
func TestSearchRestsDespiteGenerations(t *testing.T) {
	skipIfShort(t)
	stampsTime := func(replicas string, _ fields) fields {
		time.Sleep(time.Second)
		return fields{"replicas": replicas, "syncedAt": time.Now().Format(time.RFC3339)}
	}
	countsCalls := func(replicas string, old fields) fields {
		calls, _ := old["calls"].(int64)
		return fields{"replicas": replicas, "calls": calls + 1}
	}
	countsObservations := func(gadget *unstructured.Unstructured) fields {
		count, _, _ := unstructured.NestedInt64(gadget.Object, "status", "observedGeneration")
		return fields{"phase": "Ready", "observedGeneration": count + 1}
	}
	testCases(t, map[string]searchCase{
		"a time in the spec": {setUp: family{spec: stampsTime, status: observes}.scenario(nil)},
		"an ignored field in the spec": {
			setUp: family{spec: countsCalls, status: observes, ignore: []string{"Gadget .spec.calls"}}.scenario(nil),
		},
		"an observedGeneration that counts calls": {setUp: family{spec: copiesReplicas, status: countsObservations}.scenario(nil)},
	})
}

// Every ten minutes, the parent stamps a time into its child. It changes something visible only in
// the call that the new observedGeneration wakes, and that is still work on a schedule.
func TestSearchFindsAScheduleBehindAGeneration(t *testing.T) {
	skipIfShort(t)
	const period = 10 * time.Minute
	syncs := family{
		spec: func(replicas string, old fields) fields {
			syncedAt, _ := old["syncedAt"].(string)
			if last, _ := time.Parse(time.RFC3339, syncedAt); time.Since(last) >= period {
				syncedAt = time.Now().Format(time.RFC3339)
			}
			return fields{"replicas": replicas, "syncedAt": syncedAt}
		},
		status:       observes,
		isDone:       func(string, *unstructured.Unstructured) bool { return true },
		recordsSyncs: true,
		requeueAfter: period,
		childPeriod:  period,
	}
	testCases(t, map[string]searchCase{
		"a parent that records each sync": {setUp: func(s *scenario) {
			syncs.scenario(nil)(s)
			s.Edits = nil
		}},
	})
}

// The comment of Search advises RequeueAfter for a controller that waits for a message.
func TestSearchAdviceOnUnnoticedWrites(t *testing.T) {
	skipIfShort(t)
	waits := family{
		spec: copiesReplicas,
		status: func(gadget *unstructured.Unstructured) fields {
			replicas, _, _ := unstructured.NestedString(gadget.Object, "spec", "replicas")
			return fields{"phase": "Ready", "message": replicas}
		},
		isDone: func(replicas string, gadget *unstructured.Unstructured) bool {
			message, _, _ := unstructured.NestedString(gadget.Object, "status", "message")
			return message == replicas
		},
	}
	polls := waits
	polls.requeueAfter = time.Minute
	testCases(t, map[string]searchCase{
		"without RequeueAfter": {setUp: waits.scenario(parentIsDone), report: "ConfigMap default/orders: .data.done is"},
		"with RequeueAfter":    {setUp: polls.scenario(parentIsDone)},
	})
}
