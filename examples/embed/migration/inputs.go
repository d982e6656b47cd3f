package main

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
)

// imageAnnotation says for which image a Job migrates. A webhook may change the image in its
// template.
const imageAnnotation = "example.com/image"

// inputReconciler writes status.inputs. It never clears an input, so the workload stays as it is
// while the Secret is missing or a migration has failed.
type inputReconciler struct {
	client client.Client
	reader client.Reader // without a cache: an outdated App could start the migration of an older image
}

// +kubebuilder:rbac:groups=batch,resources=jobs,verbs=get;list;watch;create;delete
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch

func addInputReconciler(mgr ctrl.Manager) error {
	return ctrl.NewControllerManagedBy(mgr).
		For(&App{}).
		Owns(&batchv1.Job{}).
		WatchesMetadata(&corev1.Secret{}, &handler.EnqueueRequestForObject{}). // it has the name of its App
		Complete(inputReconciler{client: mgr.GetClient(), reader: mgr.GetAPIReader()})
}

func (r inputReconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	app := &App{}
	if err := r.client.Get(ctx, request.NamespacedName, app); err != nil { // most Secrets have no App
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	app = &App{}
	if err := r.reader.Get(ctx, request.NamespacedName, app); err != nil || app.DeletionTimestamp != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	before := app.Status.DeepCopy()
	waiting, err := r.prepare(ctx, app)
	if err != nil {
		waiting = err.Error()
	}
	app.Status.Inputs.Waiting = waiting
	reportInputs(app, before.Inputs)
	if !equality.Semantic.DeepEqual(&app.Status, before) {
		err = errors.Join(err, r.client.Status().Update(ctx, app))
	}
	return ctrl.Result{}, err
}

// prepare brings the inputs up to date as far as it can, and says what the App waits for.
func (r inputReconciler) prepare(ctx context.Context, app *App) (waiting string, err error) {
	secret := &corev1.Secret{}
	if err := r.reader.Get(ctx, client.ObjectKeyFromObject(app), secret); err != nil {
		return fmt.Sprintf("the Secret %s does not exist: create it", app.Name), client.IgnoreNotFound(err)
	}
	// Package fmt sorts the map. A checksum hides only values that nobody can guess.
	app.Status.Inputs.SecretChecksum = fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "%q", secret.Data)))
	return r.migrate(ctx, app)
}

// migrate runs a built-in Job for each new image. All Jobs of an App have the same name, so the API
// server lets only one exist at a time.
func (r inputReconciler) migrate(ctx context.Context, app *App) (waiting string, err error) {
	if app.Status.Inputs.MigratedImage == app.Spec.Image {
		return "", nil
	}
	wanted, job := migrationJob(app), &batchv1.Job{}
	starting := fmt.Sprintf("the migration to %s is starting", app.Spec.Image)
	switch err := r.reader.Get(ctx, client.ObjectKeyFromObject(wanted), job); {
	case apierrors.IsNotFound(err):
		return starting, r.client.Create(ctx, wanted)
	case err != nil:
		return "", err
	case !metav1.IsControlledBy(job, app):
		return "", fmt.Errorf("the Job %s does not belong to this App: delete the Job", job.Name)
	case !hasCondition(job, batchv1.JobComplete) && !hasCondition(job, batchv1.JobFailed):
		return fmt.Sprintf("the migration to %s is running", job.Annotations[imageAnnotation]), nil
	case job.Annotations[imageAnnotation] != app.Spec.Image:
		withPods := client.PropagationPolicy(metav1.DeletePropagationBackground)
		return starting, r.client.Delete(ctx, job, withPods, client.Preconditions{UID: &job.UID})
	case hasCondition(job, batchv1.JobFailed):
		return fmt.Sprintf("the migration to %s has failed: change the image, or delete the Job %s to retry",
			app.Spec.Image, job.Name), nil
	}
	app.Status.Inputs.MigratedImage = app.Spec.Image
	return "", nil
}

func hasCondition(job *batchv1.Job, condition batchv1.JobConditionType) bool {
	return slices.ContainsFunc(job.Status.Conditions, func(c batchv1.JobCondition) bool {
		return c.Type == condition && c.Status == corev1.ConditionTrue
	})
}

func migrationJob(app *App) *batchv1.Job {
	pod := podSpec(app, app.Spec.Image, app.Spec.Migration...)
	pod.RestartPolicy = corev1.RestartPolicyNever
	return &batchv1.Job{
		ObjectMeta: metav1.ObjectMeta{
			Namespace:       app.Namespace,
			Name:            app.Name + "-migration",
			Annotations:     map[string]string{imageAnnotation: app.Spec.Image},
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(app, groupVersion.WithKind("App"))},
		},
		Spec: batchv1.JobSpec{
			BackoffLimit: new(int32(0)), // a person decides whether to repeat a migration
			Template:     corev1.PodTemplateSpec{Spec: pod},
		},
	}
}
