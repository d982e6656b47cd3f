package main

import (
	"context"
	"fmt"
	"log"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/host"
)

// resources has the kinds that the six planners plan or observe.
var resources = map[string]schema.GroupVersionResource{
	"ControllerRevision":    appsv1.SchemeGroupVersion.WithResource("controllerrevisions"),
	"CronJob":               batchv1.SchemeGroupVersion.WithResource("cronjobs"),
	"DaemonSet":             appsv1.SchemeGroupVersion.WithResource("daemonsets"),
	"Deployment":            appsv1.SchemeGroupVersion.WithResource("deployments"),
	"Job":                   batchv1.SchemeGroupVersion.WithResource("jobs"),
	"Node":                  corev1.SchemeGroupVersion.WithResource("nodes"),
	"PersistentVolume":      corev1.SchemeGroupVersion.WithResource("persistentvolumes"),
	"PersistentVolumeClaim": corev1.SchemeGroupVersion.WithResource("persistentvolumeclaims"),
	"Pod":                   corev1.SchemeGroupVersion.WithResource("pods"),
	"ReplicaSet":            appsv1.SchemeGroupVersion.WithResource("replicasets"),
	"StatefulSet":           appsv1.SchemeGroupVersion.WithResource("statefulsets"),
}

// view has the stores of the informers of one namespace, by kind. It is a host.View.
type view map[string]cache.Store

func (v view) Version(kind string) string { return v[kind].LastStoreSyncResourceVersion() }

func (v view) Get(ref plan.Ref) plan.Object {
	item, _, _ := v[ref.Kind].GetByKey(cache.NewObjectName(ref.Namespace, ref.Name).String()) // it cannot fail
	obj, _ := item.(plan.Object)
	return obj
}

func (v view) list(kind string) (objects []plan.Object) {
	if store := v[kind]; store != nil {
		for _, item := range store.List() {
			objects = append(objects, item.(plan.Object))
		}
	}
	return objects
}

// checkWrites refuses a plan whose writes no later plan would see.
func (v view) checkWrites(actions []plan.Action) error {
	for _, action := range actions {
		if _, waits := action.(plan.Wait); !waits && v[action.Target().Kind] == nil {
			return fmt.Errorf("the plan writes %s: add its kind to Observes", action.Target())
		}
	}
	return nil
}

// requestTimeout ends a request whose response is lost. The API server gives up after a minute.
const requestTimeout = 70 * time.Second

// server is a host.Server, and a controllers.Clients.
type server struct {
	client   client.Client // without a cache
	events   record.EventRecorder
	workload *corev1.ObjectReference
}

// about returns a server that records its events about a workload.
func (s server) about(ref plan.Ref) server {
	s.workload = &corev1.ObjectReference{
		APIVersion: ref.APIVersion, Kind: ref.Kind,
		Namespace: ref.Namespace, Name: ref.Name, UID: ref.UID,
	}
	return s
}

func (s server) GetClient() client.Client    { return s.client }
func (s server) GetAPIReader() client.Reader { return s.client }

func (s server) Send(ctx context.Context, actions []plan.Action) (answers []host.Answer) {
	for _, action := range actions {
		ctx, cancel := context.WithTimeout(ctx, requestTimeout)
		stored, err := controllers.Send(ctx, s, action)
		cancel()
		if err != nil {
			log.Printf("cannot %s: %v", action, err)
		}
		answers = append(answers, host.Answer{Object: stored, Err: err})
	}
	return answers
}

// Get reads only the metadata, which is all that package host needs.
func (s server) Get(ctx context.Context, ref plan.Ref) (plan.Object, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	obj := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: ref.APIVersion, Kind: ref.Kind}}
	return obj, s.client.Get(ctx, client.ObjectKey{Namespace: ref.Namespace, Name: ref.Name}, obj)
}

func (s server) Record(event plan.Event) {
	s.events.Event(s.workload, event.Type, event.Reason, event.Message)
}
