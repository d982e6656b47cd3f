package hosttest_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/job"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host"
	"github.com/kubeplan/kubeplan/plan/host/hosttest"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
)

// write is a Create or an Update that the simulated API server has handled. A mutant changes its
// result and its error.
type write struct {
	isNew        bool
	sent, result plan.Object // the result is nil after a refusal
	err          error
}

type mutant func(*write)

type mutatedServer struct {
	store  apiserver.Server
	mutate mutant
}

func (s *mutatedServer) Send(_ context.Context, actions []plan.Action) []host.Answer {
	var w write
	w.result, w.err = s.store.Send(time.Now(), actions[0])
	switch action := actions[0].(type) {
	case plan.Create:
		w.sent, w.isNew = action.Object, true
	case plan.Update:
		w.sent = action.After
	}
	if s.mutate != nil && w.sent != nil {
		if w.result != nil {
			w.result = generic.DeepCopy(w.result)
		}
		if s.mutate(&w); w.result != nil {
			w.err = errors.Join(w.err, s.store.Load(w.result))
		}
	}
	return []host.Answer{{Err: w.err}}
}

func (s *mutatedServer) Get(_ context.Context, ref plan.Ref) (plan.Object, error) {
	return s.store.Get(ref)
}

func (s *mutatedServer) Record(plan.Event) {}

// isRefusedFor reports whether one field of a kind is the only reason for a refusal.
func (w *write) isRefusedFor(kind, field string) bool {
	refusal, isStatus := errors.AsType[*apierrors.StatusError](w.err)
	if !isStatus || !apierrors.IsInvalid(refusal) {
		return false
	}
	details := refusal.ErrStatus.Details
	return details.Kind == kind && len(details.Causes) == 1 && details.Causes[0].Field == field
}

func accepts(isNew bool, kind, field string) mutant {
	return func(w *write) {
		if w.isNew == isNew && w.isRefusedFor(kind, field) {
			w.result, w.err = w.sent, nil
		}
	}
}

const inCreate, inUpdate = true, false

// stores changes what the server has stored for one Go type.
func stores[T plan.Object](isNew bool, change func(result, sent T)) mutant {
	return func(w *write) {
		if result, isOfType := w.result.(T); isOfType && w.isNew == isNew {
			change(result, w.sent.(T))
		}
	}
}

// expectOnly checks that TestAdmission has one complaint, with all these parts.
func expectOnly(t *testing.T, m mutant, parts ...string) {
	t.Helper()
	got := fmt.Sprint(hosttest.TestAdmission(t.Context(), &mutatedServer{mutate: m}))
	for _, part := range parts {
		if !strings.Contains(got, part) || strings.Contains(got, "\n") {
			t.Errorf("want one line with %q, got:\n%s", parts, got)
			return
		}
	}
}

func TestCorrectStoresPass(t *testing.T) {
	for name, m := range map[string]mutant{
		"the simulated API server": nil,
		"it drops the template generation": func(w *write) {
			if w.result != nil {
				delete(w.result.GetAnnotations(), appsv1.DeprecatedTemplateGeneration)
			}
		},
		"it refuses a new object with a UID": func(w *write) {
			if w.isNew && w.sent.GetUID() != "" {
				w.err = apierrors.NewBadRequest("remove the UID")
			}
		},
	} {
		if err := hosttest.TestAdmission(t.Context(), &mutatedServer{mutate: m}); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestStoresWithAMutableField(t *testing.T) {
	for kind, fields := range map[string][]string{
		"ReplicaSet":  {"spec.selector"},
		"Deployment":  {"spec.selector"},
		"DaemonSet":   {"spec.selector"},
		"StatefulSet": {"spec.selector", "spec.volumeClaimTemplates", "spec.serviceName", "spec.podManagementPolicy"},
		"Job": {
			"spec.selector", "spec.template", "spec.completions", "spec.completionMode", "spec.managedBy",
			"spec.backoffLimitPerIndex", "spec.successPolicy", "spec.podFailurePolicy",
		},
		"Pod":                   {"spec"},
		"PersistentVolumeClaim": {"spec.volumeName"},
		"ControllerRevision":    {"data"},
	} {
		for _, field := range fields {
			expectOnly(t, accepts(inUpdate, kind, field), "duty 9, immutable fields: "+kind+": the store accepts a change of "+field)
		}
	}
}

func TestStoresWithoutValidation(t *testing.T) {
	for kind, field := range map[string]string{
		"DaemonSet":   "spec.template.metadata.labels",
		"StatefulSet": "spec.replicas",
		"Deployment":  "spec.template.spec.containers[0].name",
		"CronJob":     "spec.schedule",
	} {
		expectOnly(t, accepts(inCreate, kind, field), "valid objects: "+kind, "accepts a new object", field)
		expectOnly(t, accepts(inUpdate, kind, field), "valid objects: "+kind, "accepts an edit", field)
	}
}

func TestStoresWithoutAFreshStart(t *testing.T) {
	for want, m := range map[string]mutant{
		"metadata.uid":               stores(inCreate, func(d, sent *appsv1.Deployment) { d.UID = cmp.Or(sent.UID, d.UID) }),
		"metadata.creationTimestamp": stores(inCreate, func(cj, sent *batchv1.CronJob) { cj.CreationTimestamp = sent.CreationTimestamp }),
		"metadata.deletionTimestamp": stores(inCreate, func(cj, sent *batchv1.CronJob) { cj.DeletionTimestamp = sent.DeletionTimestamp }),
		"keeps the status":           stores(inCreate, func(job, sent *batchv1.Job) { job.Status = sent.Status }),
		"its selector":               stores(inCreate, func(job, sent *batchv1.Job) { job.Spec.Selector = sent.Spec.Selector }),
		"template has the label":     stores(inCreate, func(job, sent *batchv1.Job) { job.Spec.Template = sent.Spec.Template }),
		`has the UID "own"`:          stores(inCreate, func(job, _ *batchv1.Job) { job.UID = "own" }),
		"status.phase":               stores(inCreate, func(pod, _ *corev1.Pod) { pod.Status.Phase = "" }),
	} {
		expectOnly(t, m, "a fresh start", want)
	}
}

func TestStoresThatTrustAnUpdate(t *testing.T) {
	for want, m := range map[string]mutant{
		"metadata.uid":               stores(inUpdate, func(d, sent *appsv1.Deployment) { d.UID = sent.UID }),
		"metadata.creationTimestamp": stores(inUpdate, func(d, sent *appsv1.Deployment) { d.CreationTimestamp = sent.CreationTimestamp }),
		"metadata.generation":        stores(inUpdate, func(d, sent *appsv1.Deployment) { d.Generation = sent.Generation + 1 }),
		"metadata.deletionTimestamp": stores(inUpdate, func(pod, sent *corev1.Pod) { pod.DeletionTimestamp = sent.DeletionTimestamp }),
		"metadata.finalizers":        accepts(inUpdate, "Pod", "metadata.finalizers"),
		"default completions":        stores(inUpdate, func(job, sent *batchv1.Job) { job.Spec.Completions = sent.Spec.Completions }),
		`template.generation="3"`:    stores(inUpdate, func(ds, sent *appsv1.DaemonSet) { ds.Annotations = sent.Annotations }),
		`template.generation="4"`: stores(inUpdate, func(ds, _ *appsv1.DaemonSet) { // it counts from the number that was sent
			ds.Annotations[appsv1.DeprecatedTemplateGeneration] = "4"
		}),
	} {
		expectOnly(t, m, want)
	}
}

func TestStoresThatRefuseWrongly(t *testing.T) {
	for want, m := range map[string]mutant{
		"is not Invalid: timeout": func(w *write) {
			if w.isRefusedFor("Job", "spec.template") {
				w.err = errors.New("timeout")
			}
		},
		"but has written the object": func(w *write) {
			if w.isRefusedFor("Job", "spec.template") {
				w.result = w.sent
			}
		},
		"is not stored": stores(inUpdate, func(revision, _ *appsv1.ControllerRevision) { revision.Revision = 1 }),
	} {
		expectOnly(t, m, want)
	}
}

func TestStoresThatRefuseEachEdit(t *testing.T) {
	kinds := []string{"ReplicaSet", "Deployment", "DaemonSet", "Job", "CronJob", "Pod", "PersistentVolumeClaim", "ControllerRevision"}
	for _, kind := range kinds {
		expectOnly(t, func(w *write) {
			if !w.isNew && plan.KindOf(w.sent).Kind == kind {
				w.err = apierrors.NewBadRequest("this kind never changes")
			}
		}, `"update `+kind)
	}
}

func jobManifest() *batchv1.Job {
	pod := corev1.PodSpec{RestartPolicy: corev1.RestartPolicyNever, Containers: []corev1.Container{{Name: "main", Image: "work"}}}
	return &batchv1.Job{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "work"},
		Spec:       batchv1.JobSpec{Template: corev1.PodTemplateSpec{Spec: pod}},
	}
}

func TestJobsRunBehindTheExample(t *testing.T) {
	exported, err := new(apiserver.Server).Create(time.Now(), jobManifest())
	if err != nil {
		t.Fatal(err)
	}
	exported.SetName("copy")
	for _, manifest := range []plan.Object{jobManifest(), exported} {
		stored, err := (&table{rows: map[string]plan.Object{}}).write(plan.Create{Object: manifest})
		if err != nil {
			t.Fatal(err)
		}
		manifest.SetUID("") // in an edit, it is a precondition
		if _, err := admitUpdate(stored, manifest); err != nil {
			t.Errorf("the same manifest is refused: %v", err)
		}
		result, err := job.Plan(stored.(*batchv1.Job), job.Observed{Now: time.Now()}, job.Policy{})
		if !strings.Contains(fmt.Sprint(result.Actions), "create Pod default/"+manifest.GetName()) {
			t.Errorf("the plan for %s is %v (%v)", manifest.GetName(), result.Actions, err)
		}
	}
}

func TestExampleRefusesWhatGetsNoPods(t *testing.T) {
	invalid := jobManifest()
	invalid.Spec.BackoffLimit = new(int32(-1))
	if _, err := admitCreate(time.Now(), invalid); !apierrors.IsInvalid(err) {
		t.Errorf("the creation gets the error %v", err)
	}
	if _, err := admitUpdate(jobManifest(), invalid); !apierrors.IsInvalid(err) {
		t.Errorf("the edit gets the error %v", err)
	}
	if _, err := admitUpdate(invalid, invalid); err != nil {
		t.Errorf("an old mistake is refused: %v", err)
	}
	edited := jobManifest()
	edited.Spec.Template.Spec.Containers[0].Image = "other"
	if _, err := admitUpdate(invalid, edited); err == nil || strings.Contains(err.Error(), "no pods") {
		t.Errorf("the example does not know the pods, and returns %v", err)
	}
}

func TestExampleKeepsConflicts(t *testing.T) {
	store := &table{rows: map[string]plan.Object{}}
	outdated, err := store.write(plan.Create{Object: jobManifest()})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := store.write(plan.Update{After: jobManifest()}); err != nil {
		t.Errorf("the same manifest is refused: %v", err)
	}
	if _, err := store.write(plan.Update{After: outdated}); !apierrors.IsConflict(err) {
		t.Errorf("an outdated edit gets the error %v", err)
	}
}
