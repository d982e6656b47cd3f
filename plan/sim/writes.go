package sim

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
)

// Write is a write that took effect.
type Write struct {
	At     time.Time
	By     string      // user, kubelet, a host, ...
	Verb   string      // create, update, update-status, bind or delete
	Before plan.Object // nil for a new object
	After  plan.Object // nil for an object that is gone
}

// Object returns the object after the write, or as it was if it is gone.
func (w Write) Object() plan.Object {
	return cmp.Or(w.After, w.Before)
}

// String describes the write in one line.
func (w Write) String() string {
	line := fmt.Sprintf("%s %s: %s", w.At.UTC().Format("15:04:05.000"), w.By, w.Verb)
	switch {
	case w.Before == nil:
		return line + " " + plan.RefTo(w.After).String()
	case w.After == nil && w.Verb == "delete":
		return line + " " + plan.RefTo(w.Before).String()
	case w.After == nil:
		return line + " " + plan.RefTo(w.Before).String() + ": gone with its last finalizer"
	}
	before, after := generic.DeepCopy(w.Before), generic.DeepCopy(w.After)
	before.SetResourceVersion("")
	after.SetResourceVersion("")
	return line + strings.TrimPrefix(plan.Update{Before: before, After: after}.String(), "update")
}

// user is who writes through the methods of the Cluster.
const user = "user"

// Create stores a new object as the API server does, and returns it.
func (c *Cluster) Create(obj plan.Object) (plan.Object, error) {
	return copied(c.send(user, plan.Create{Object: obj}))
}

// Update replaces an object, except for its status. An update with an outdated resourceVersion is
// refused.
func (c *Cluster) Update(obj plan.Object) (plan.Object, error) {
	return copied(c.write(user, "update", plan.RefTo(obj), func() (plan.Object, error) { return c.update(obj) }))
}

// UpdateStatus replaces the status of an object.
func (c *Cluster) UpdateStatus(obj plan.Object) (plan.Object, error) {
	return copied(c.send(user, plan.UpdateStatus{After: obj}))
}

// Delete deletes an object. kubectl asks for propagation in the background.
func (c *Cluster) Delete(ref plan.Ref, options metav1.DeleteOptions) error {
	_, err := c.write(user, "delete", ref, func() (plan.Object, error) { return c.server.Delete(c.now, ref, options) })
	return err
}

// Load stores objects as they are: with their status, their age, their nodes and volumes. So a
// simulation can start from the state of a real cluster.
func (c *Cluster) Load(all ...plan.Object) error {
	for _, obj := range all {
		switch obj := obj.(type) {
		case *corev1.Node:
			if len(obj.Status.Conditions) == 0 {
				break
			}
			delete(c.kubelets.Silent, obj.Name)
			// A kubelet that reports its node as not ready still answers.
			if objects.NodeCondition(obj, corev1.NodeReady).Status == corev1.ConditionUnknown {
				c.kubelets.Silent[obj.Name] = c.now
			}
		case *corev1.Event:
			c.events[keyOf(obj)] = obj.Name
		}
		if _, err := c.write(user, "load", plan.RefTo(obj), func() (plan.Object, error) { return nil, c.server.Load(obj) }); err != nil {
			return err
		}
	}
	return nil
}

// Get returns a copy of one object. An empty namespace means "default".
func Get[T plan.Object](c *Cluster, namespace, name string) (T, error) {
	obj, err := c.server.Get(plan.Ref{Kind: kindOf[T](), Namespace: namespace, Name: name})
	if err != nil {
		var none T
		return none, err
	}
	return generic.DeepCopy(obj.(T)), nil
}

// List returns copies of all objects of a kind in a namespace, sorted by namespace and name. An
// empty namespace means all namespaces.
func List[T plan.Object](c *Cluster, namespace string) []T {
	var objects []T
	for _, obj := range c.server.List(kindOf[T](), namespace) {
		objects = append(objects, generic.DeepCopy(obj.(T)))
	}
	return objects
}

// Edit changes an object as kubectl edit does.
func Edit[T plan.Object](c *Cluster, namespace, name string, change func(T)) error {
	obj, err := Get[T](c, namespace, name)
	if err != nil {
		return err
	}
	change(obj)
	_, err = c.Update(obj)
	return err
}

func kindOf[T plan.Object]() string {
	return plan.KindOf(reflect.New(reflect.TypeFor[T]().Elem()).Interface().(T)).Kind
}

func copied(obj plan.Object, err error) (plan.Object, error) {
	if err != nil || obj == nil {
		return nil, err
	}
	return generic.DeepCopy(obj), nil
}

// send carries out an action.
func (c *Cluster) send(by string, action plan.Action) (plan.Object, error) {
	if creation, ok := action.(plan.Create); ok {
		obj, err := c.admit(creation.Object, nil)
		if err != nil {
			return nil, err
		}
		action = plan.Create{Object: obj}
	}
	request := func(server *apiserver.Server) (plan.Object, error) { return server.Send(c.now, action) }
	return c.write(by, verbOf(action), action.Target(), func() (plan.Object, error) {
		if _, updates := action.(plan.Update); updates {
			return c.admitUpdate(action.Target(), request)
		}
		return request(&c.server)
	})
}

func verbOf(action plan.Action) string {
	switch action.(type) {
	case plan.Create:
		return "create"
	case plan.Update:
		return "update"
	case plan.UpdateStatus:
		return "update-status"
	case plan.Delete:
		return "delete"
	}
	return "bind"
}

// write carries out a request, and tells everybody if it has changed anything.
func (c *Cluster) write(by, verb string, ref plan.Ref, request func() (plan.Object, error)) (plan.Object, error) {
	old := c.server
	obj, err := request()
	if err != nil || c.server.Version() == old.Version() {
		return obj, err
	}
	if obj != nil {
		ref = plan.RefTo(obj) // with its name if that was generated
	}
	before, _ := old.Get(ref)
	after, _ := c.server.Get(ref)
	w := Write{At: c.now, By: by, Verb: verb, Before: before, After: after}
	c.usages.follow(w)
	c.rules.Follow(ref.Kind, before, after)
	for _, owner := range w.Object().GetOwnerReferences() {
		c.owners[owner.UID] = true
	}
	if pod, isPod := before.(*corev1.Pod); isPod {
		c.addresses[pod.Status.PodIP]--
	}
	if pod, isPod := after.(*corev1.Pod); isPod {
		c.addresses[pod.Status.PodIP]++
	}
	c.log = append(c.log, w)
	c.remember()
	for _, a := range c.actors {
		a.agenda.follow(ref.Kind, w)
		if a.unsettle != nil {
			a.unsettle(a.agenda, w)
		}
		if a.name == by {
			c.wake(a, c.now)
		} else if len(a.watches) == 0 || slices.Contains(a.watches, ref.Kind) {
			c.wake(a, c.now.Add(a.delay))
		}
	}
	for _, check := range c.checks {
		check(w)
	}
	return obj, nil
}

// moment is the state of the API server at a time.
type moment struct {
	at     time.Time
	server apiserver.Server
	writes int // in the log until then
}

func (c *Cluster) present() moment { return moment{c.now, c.server, len(c.log)} }

// remember keeps the current state for caches that lag, and forgets what no cache shows any more.
func (c *Cluster) remember() {
	c.past = append(c.past, c.present())
	oldest := c.now
	for _, h := range c.hosts {
		for _, cache := range h.caches {
			if at := c.now.Add(-cache.lag); at.Before(oldest) {
				oldest = at
			}
		}
	}
	for len(c.past) > 1 && !c.past[1].at.After(oldest) {
		c.past = c.past[1:]
	}
}
