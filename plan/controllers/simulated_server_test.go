package controllers_test

import (
	"cmp"
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// storeScene is a series of requests about one object, after its manifest was applied.
type storeScene struct {
	kind, spec string
	play       func(*storeSession)
	want       string // the answers of the real API server
	// simulated are the answers of the store if they differ. Its package comment then has the
	// sentence difference.
	simulated, difference string
}

const (
	sceneContainers = `containers: [{name: main, image: app}]`
	sceneApp        = `selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {` + sceneContainers + `}}`
	sceneJob        = `template: {spec: {restartPolicy: Never, ` + sceneContainers + `}}`
	sceneCronJob    = `schedule: "@yearly", jobTemplate: {spec: {` + sceneJob + `}}`
	sceneClaim      = `accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}`
)

var inForeground = metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationForeground)}

func applyAgain(s *storeSession) {
	before := s.get()
	s.apply("")
	after := s.get()
	after.SetManagedFields(before.GetManagedFields()) // the API server may renew their time
	after.SetResourceVersion(before.GetResourceVersion())
	s.note(reflect.DeepEqual(before, after))
}

func bindAndApply(s *storeSession) {
	s.bind()
	applyAgain(s)
}

var storeScenes = map[string]storeScene{
	"apply a ReplicaSet again":  {kind: "ReplicaSet", spec: sceneApp, play: applyAgain, want: "ok true"},
	"apply a Deployment again":  {kind: "Deployment", spec: sceneApp, play: applyAgain, want: "ok true"},
	"apply a DaemonSet again":   {kind: "DaemonSet", spec: sceneApp, play: applyAgain, want: "ok true"},
	"apply a StatefulSet again": {kind: "StatefulSet", spec: sceneApp, play: applyAgain, want: "ok true"},
	"apply a Job again":         {kind: "Job", spec: sceneJob, play: applyAgain, want: "ok true"},
	"apply a CronJob again":     {kind: "CronJob", spec: sceneCronJob, play: applyAgain, want: "ok true"},
	"apply a bound pod":         {kind: "Pod", spec: sceneContainers, play: bindAndApply, want: "ok ok true"},
	"apply a bound claim":       {kind: "PersistentVolumeClaim", spec: sceneClaim, play: bindAndApply, want: "ok ok true"},
	"apply during a deletion": {kind: "Deployment", spec: sceneApp, want: "ok ok true", play: func(s *storeSession) {
		s.delete(inForeground)
		applyAgain(s)
	}},
	"suspend a Job": {kind: "Job", spec: sceneJob, want: "ok", play: func(s *storeSession) { s.apply("suspend: true") }},
	"raise the parallelism": {kind: "Job", spec: sceneJob, want: "ok 1", play: func(s *storeSession) {
		s.edit(`{spec: {parallelism: 3}}`)
		s.note(*s.get().(*batchv1.Job).Spec.Completions)
	}},
	"spell out the defaults of a Job": {kind: "Job", spec: sceneJob, want: "ok", play: func(s *storeSession) {
		s.edit(`{spec: {completions: 1, completionMode: NonIndexed}}`)
	}},
	"edit a StatefulSet": {kind: "StatefulSet", spec: sceneApp, want: "ok Invalid Invalid", play: func(s *storeSession) {
		s.edit(`{spec: {podManagementPolicy: OrderedReady}}`)
		s.edit(`{spec: {serviceName: x}}`)
		s.edit(`{spec: {replicas: -1}}`)
	}},
	"edit a pod": {kind: "Pod", spec: sceneContainers, want: "Invalid Invalid Conflict AlreadyExists", play: func(s *storeSession) {
		s.edit(`{spec: {hostname: x}}`)
		s.edit(`{metadata: {labels: {"a b": c}}}`)
		s.edit(`{metadata: {resourceVersion: "1"}}`)
		s.send(plan.Create{Object: s.manifest("")})
	}},
	"edit a schedule": {kind: "CronJob", spec: sceneCronJob, want: "Invalid Invalid Invalid ok ok", play: func(s *storeSession) {
		for _, schedule := range []string{"TZ=UTC 0 0 1 1 *", "0 0 * * 7", "@yearly ", " 0 0 1 1 * ", "0 0 31 2 *"} {
			s.edit(fmt.Sprintf(`{spec: {schedule: %q}}`, schedule))
		}
	}},
	"delete a pod": {kind: "Pod", spec: sceneContainers, want: "Conflict ok ok NotFound", play: func(s *storeSession) {
		s.delete(*metav1.NewPreconditionDeleteOptions("another"))
		s.delete(metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}})
		s.delete(metav1.DeleteOptions{})
		s.delete(metav1.DeleteOptions{})
	}},
	"delete a Job twice": {kind: "Job", spec: sceneJob, want: "ok ok [foregroundDeletion]", play: func(s *storeSession) {
		s.delete(inForeground)
		s.delete(metav1.DeleteOptions{})
		s.note(s.get().GetFinalizers())
	}},

	"read a default": {
		kind: "Deployment", spec: sceneApp,
		play: func(s *storeSession) { s.note(s.get().(*appsv1.Deployment).Spec.Replicas != nil) },
		want: "true", simulated: "false", difference: "Objects are stored without defaults",
	},
	"protect a claim": {
		kind: "PersistentVolumeClaim", spec: sceneClaim,
		play: func(s *storeSession) { s.note(s.get().GetFinalizers()) },
		want: "[kubernetes.io/pvc-protection]", simulated: "[]", difference: "a claim has no finalizer",
	},
	"use a missing namespace": {
		kind: "Pod", spec: sceneContainers,
		play: func(s *storeSession) {
			s.namespace = "missing"
			s.apply("")
		},
		want: "NotFound", simulated: "ok", difference: "A namespace need not exist",
	},
	"bind a gated pod": {
		kind: "Pod", spec: sceneContainers + ", schedulingGates: [{name: x}]",
		play: (*storeSession).bind,
		want: "Conflict", simulated: "ok", difference: "Bind accepts a pod with scheduling gates",
	},
	"bind a pod twice": {
		kind: "Pod", spec: sceneContainers,
		play: func(s *storeSession) {
			s.bind()
			s.note(len(s.get().(*corev1.Pod).Status.Conditions))
			s.bind()
		},
		want: "ok 1 Conflict", simulated: "ok 0 Conflict", difference: "Bind does not set the condition PodScheduled",
	},
	"annotate a Deployment": {
		kind: "Deployment", spec: sceneApp,
		play: func(s *storeSession) {
			s.edit(`{metadata: {annotations: {a: b}}}`)
			s.note(s.get().GetGeneration())
		},
		want: "ok 2", simulated: "ok 1", difference: "A changed annotation does not raise the generation",
	},
	"edit a time zone": {
		kind: "CronJob", spec: sceneCronJob,
		play: func(s *storeSession) {
			for _, zone := range []string{"Europe/Berlin", "Local", "Mars/Phobos"} {
				s.edit(fmt.Sprintf(`{spec: {timeZone: %q}}`, zone))
			}
		},
		want: "ok Invalid Invalid", simulated: "ok ok ok", difference: "The timeZone of a CronJob is not checked",
	},
	"misspell a strategy": {
		kind: "Deployment", spec: sceneApp,
		play: func(s *storeSession) { s.edit(`{spec: {strategy: {type: recreate}}}`) },
		want: "Invalid", simulated: "ok", difference: "Most fields of a single workload kind are not checked",
	},
	"omit required fields": {
		kind: "Deployment", spec: sceneApp,
		play: func(s *storeSession) {
			s.edit(`{spec: {template: {spec: {containers: [{name: main, image: app, readinessProbe: {}}]}}}}`)
			s.edit(`{spec: {template: {spec: {volumes: [{name: config, configMap: {}}]}}}}`)
		},
		want: "Invalid Invalid", simulated: "ok ok", difference: "Many required fields may be missing",
	},
}

// The store of the local host answers as a real API server does, or its comment says otherwise.
func TestSimulatedServer(t *testing.T) {
	t.Parallel()
	c := testenv.Start(t)
	comment, err := os.ReadFile("../sim/apiserver/server.go")
	succeed(t, err)
	for name, scene := range storeScenes {
		t.Run(name, func(t *testing.T) {
			n := newTenant(t, c)
			if got := scene.answers(n, nil); got != scene.want {
				t.Errorf("the API server answers %q, want %q", got, scene.want)
			}
			if got, want := scene.answers(n, local.New()), cmp.Or(scene.simulated, scene.want); got != want {
				t.Errorf("the store answers %q, want %q", got, want)
			}
			if scene.simulated != "" && (scene.difference == "" || !strings.Contains(string(comment), scene.difference)) {
				t.Errorf("the comment of package apiserver lacks the difference %q", scene.difference)
			}
		})
	}
}

func (scene storeScene) answers(n tenant, host *local.Host) string {
	s := &storeSession{tenant: n, scene: scene, host: host}
	s.apply("")
	s.get() // it has to exist
	s.notes = nil
	scene.play(s)
	return strings.Join(s.notes, " ")
}

// storeSession sends requests, and notes the answers.
type storeSession struct {
	tenant
	scene storeScene
	host  *local.Host // nil for the real API server
	notes []string
}

func (s *storeSession) note(value any) { s.notes = append(s.notes, fmt.Sprint(value)) }

func (s *storeSession) answer(_ plan.Object, err error) {
	if err == nil {
		s.note("ok")
	} else {
		s.note(cmp.Or(string(apierrors.ReasonForError(err)), err.Error()))
	}
}

func (s *storeSession) manifest(moreSpec string) *unstructured.Unstructured {
	workload, _ := workloads.Find(s.scene.kind)
	text := fmt.Sprintf("{apiVersion: %s, kind: %s, metadata: {namespace: %s, name: a}, spec: {%s, %s}}",
		cmp.Or(workload.APIVersion, "v1"), s.scene.kind, s.namespace, s.scene.spec, moreSpec)
	obj := &unstructured.Unstructured{}
	succeed(s.t, yaml.Unmarshal([]byte(text), &obj.Object))
	return obj
}

func (s *storeSession) apply(moreSpec string) {
	if manifest := s.manifest(moreSpec); s.host != nil {
		s.answer(nil, s.host.Apply(time.Now(), manifest))
	} else {
		s.answer(nil, s.Client.Apply(s.t.Context(), client.ApplyConfigurationFromUnstructured(manifest), client.FieldOwner("user")))
	}
}

func (s *storeSession) get() plan.Object {
	manifest := s.manifest("")
	if s.host != nil {
		obj, err := s.host.Store.Get(plan.RefTo(manifest))
		succeed(s.t, err)
		return apicalls.Copy(obj)
	}
	obj, err := s.Scheme().New(manifest.GroupVersionKind())
	succeed(s.t, err)
	succeed(s.t, s.Get(s.t.Context(), client.ObjectKeyFromObject(manifest), obj.(client.Object)))
	return obj.(plan.Object)
}

func (s *storeSession) send(action plan.Action) {
	if s.host != nil {
		s.answer(s.host.Store.Send(time.Now(), action))
	} else {
		s.answer(apicalls.Send(s.t.Context(), s.Client, action))
	}
}

func (s *storeSession) edit(fields string) {
	after := s.get()
	succeed(s.t, yaml.Unmarshal([]byte(fields), after))
	s.send(plan.Update{Before: s.get(), After: after})
}

func (s *storeSession) bind() {
	s.send(plan.Bind{Object: plan.RefTo(s.get()), To: plan.Ref{Name: "one"}})
}

func (s *storeSession) delete(options metav1.DeleteOptions) {
	if s.host != nil {
		s.answer(s.host.Store.Delete(time.Now(), plan.RefTo(s.manifest("")), options))
	} else {
		s.answer(nil, s.Delete(s.t.Context(), s.manifest(""), &client.DeleteOptions{
			DryRun: options.DryRun, Preconditions: options.Preconditions, PropagationPolicy: options.PropagationPolicy,
		}))
	}
}
