package conformance

import (
	"context"
	"fmt"
	"reflect"
	"sync"
	"testing/synctest"

	corev1 "k8s.io/api/core/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/record"
	"k8s.io/klog/v2"
	"k8s.io/kubernetes/pkg/features"
)

// controller is what a controller of Kubernetes is made of.
type controller struct {
	*informers
	client kubernetes.Interface
	note   func(eventType, reason, message string)
	stops  []func()
}

func newController(client kubernetes.Interface, order int, note func(eventType, reason, message string)) *controller {
	prepare()
	return &controller{informers: newInformers(client, order), client: client, note: note}
}

// syncFunc brings one workload nearer to its goal.
type syncFunc func(ctx context.Context, key string) error

// prepare keeps the controllers from printing, and lets StatefulSets have the strategy Recreate.
var prepare = sync.OnceFunc(func() {
	if err := utilfeature.DefaultMutableFeatureGate.Set(string(features.StatefulSetRecreateStrategy) + "=true"); err != nil {
		panic(err)
	}
	klog.SetLogger(klog.Logger{}) // its zero value is silent
	utilruntime.ErrorHandlers = nil
})

// sync has the controller of Kubernetes synchronize the workload until nothing is left to do. The
// informers list objects in the given order.
func (c *cluster) sync(start func(*controller) syncFunc, order int) error {
	parts := newController(c.client(order), order, c.note)
	sync := start(parts)
	defer parts.stop()
	c.inOrder = true
	key := c.Workload.GetNamespace() + "/" + c.Workload.GetName()
	parts.show(c.Server)
	return c.rest(func() error {
		for _, server := range c.unseen {
			parts.show(server)
		}
		c.unseen = nil
		err := recovered(func() error { return sync(context.Background(), key) })
		synctest.Wait() // for the events
		if err != nil {
			c.tell("error: " + err.Error())
		}
		return nil
	})
}

// recovered turns a panic into an error, since the controller would be started again.
func recovered(sync func() error) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("panic: %v", r)
		}
	}()
	return sync()
}

// add listens to the events of a new controller. It shuts the queues down, because no worker reads
// them.
func (p *controller) add(controller any) {
	fields := reflect.ValueOf(controller).Elem()
	for i := range fields.NumField() {
		field := fields.Field(i)
		if field.Kind() != reflect.Interface {
			continue
		}
		switch part := reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem().Interface().(type) {
		case record.EventBroadcaster:
			part.StartEventWatcher(func(e *corev1.Event) { p.note(e.Type, e.Reason, e.Message) })
			p.stops = append(p.stops, part.Shutdown)
		case interface{ ShutDown() }:
			part.ShutDown()
		}
	}
}

func (p *controller) stop() {
	for _, stop := range p.stops {
		stop()
	}
}
