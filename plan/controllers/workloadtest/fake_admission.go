package workloadtest

import (
	"errors"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// countTemplate gives the new template of a DaemonSet a number that no pod has, as an API server
// does. A new simulation has not seen the update, and would take the old pods for updated ones.
func (c *FakeCluster) countTemplate(ref plan.Ref) {
	c.t.Helper()
	state := c.state()
	ds, exists := cluster.Find(state, ref).(*appsv1.DaemonSet)
	if !exists {
		return
	}
	number, err := strconv.Atoi(ds.Annotations[appsv1.DeprecatedTemplateGeneration])
	history := workloads.History(ds, state.List("ControllerRevision", ds.Namespace))
	if err != nil || len(history) == 0 || equality.Semantic.DeepEqual(history[len(history)-1].Template, ds.Spec.Template) {
		return
	}
	for _, pod := range state.List("Pod", ds.Namespace) {
		if used, err := strconv.Atoi(pod.GetLabels()["pod-template-generation"]); err == nil && metav1.IsControlledBy(pod, ds) {
			number = max(number, used+1)
		}
	}
	ds = ds.DeepCopy()
	ds.Annotations[appsv1.DeprecatedTemplateGeneration] = strconv.Itoa(number)
	c.check(c.sim.Load(ds))
}

// validate writes an object to a server. It returns a copy of the result, with the UID that was
// sent.
func (c *FakeCluster) validate(server *apiserver.Server, sent plan.Object) (stored plan.Object, err error) {
	ref := cluster.RefOf(sent)
	if ref.Namespace == "" && apiserver.HasNamespaces(ref.Kind) {
		return nil, errors.New("set its metadata.namespace")
	}
	if _, err = server.Get(ref); err != nil {
		stored, err = server.Create(c.Now(), sent)
	} else {
		stored, err = server.Update(sent)
	}
	if err != nil {
		return nil, err
	}
	if _, err := cluster.Plan(server, stored, c.Now()); err != nil {
		return nil, err
	}
	if template := workloads.Template(sent); template != nil && len(template.Spec.Containers) == 0 {
		return nil, errors.New("spec.template.spec.containers: Required value")
	}
	stored = apicalls.Copy(stored)
	if uid := sent.GetUID(); uid != "" && uid != stored.GetUID() {
		if job, isJob := stored.(*batchv1.Job); isJob {
			selectByUID(job, uid)
		}
		stored.SetUID(uid)
	}
	return stored, nil
}

// selectByUID gives a Job a new UID in its selector, and in the labels of its pods.
func selectByUID(job *batchv1.Job, uid types.UID) {
	for _, labels := range []map[string]string{job.Spec.Selector.MatchLabels, job.Spec.Template.Labels} {
		for key, value := range labels {
			if value == string(job.UID) {
				labels[key] = string(uid)
			}
		}
	}
}

// provideClasses makes sure that the claims of an object get volumes, whatever class they ask for.
func (c *FakeCluster) provideClasses(obj plan.Object) {
	var claims []corev1.PersistentVolumeClaim
	var volumes []corev1.Volume
	if template := workloads.Template(obj); template != nil {
		volumes = template.Spec.Volumes
	}
	switch obj := obj.(type) {
	case *corev1.Pod:
		volumes = obj.Spec.Volumes
	case *corev1.PersistentVolumeClaim:
		if cluster.ClassName(obj) == nil {
			obj.Spec.StorageClassName = new(cluster.DefaultClass)
		}
		claims = append(claims, *obj)
	case *appsv1.StatefulSet:
		claims = append(claims, obj.Spec.VolumeClaimTemplates...)
	}
	for _, volume := range volumes {
		if volume.Ephemeral != nil && volume.Ephemeral.VolumeClaimTemplate != nil {
			template := volume.Ephemeral.VolumeClaimTemplate
			claims = append(claims, corev1.PersistentVolumeClaim{ObjectMeta: template.ObjectMeta, Spec: template.Spec})
		}
	}
	for i := range claims {
		if class := cluster.MissingClass(c.state(), &claims[i]); class != nil {
			c.check(c.sim.Load(class))
		}
	}
}
