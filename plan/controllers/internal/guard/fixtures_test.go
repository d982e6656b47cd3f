package guard_test

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/guard"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
)

var kindsWithRevisions = []string{"StatefulSet", "Deployment", "DaemonSet"}

// cluster runs an operator in memory, on virtual time. A built-in workload named db stands for the
// custom resource. It has three pods, and the cluster has three nodes.
type cluster struct {
	*testing.T
	host  *local.Host
	guard *guard.Guard
	// These are the operator: the planner with its wrappers, and what Workload does to the resource.
	planner workloads.Kind
	convert func(workload plan.Object)
	// answer is the API server in a dry run.
	answer func(context.Context, plan.Object) error
	// webhook changes each new object on its way to the store.
	webhook func(plan.Object)
	// reorder changes the order in which the cache lists objects.
	reorder func([]plan.Object)

	plans, conversions, dryRuns int
	warnings                    []string
	deleted                     int // pods that the operator has deleted
	lastPlan                    time.Time
	plansAtOnce                 int
	known                       []types.UID
}

// onCluster runs a test on a new cluster, in which the operator has not planned yet.
func onCluster(t *testing.T, name, kind string, test func(*cluster)) {
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			c := &cluster{T: t, guard: &guard.Guard{}, convert: func(plan.Object) {}, answer: validate}
			c.planner, _ = workloads.Find(kind)
			guarded := c.planner
			guarded.Plan = c.plan
			c.host = local.New(guarded, workloads.ReplicaSet(replicaset.Policy{}))
			c.host.Record = func(_ plan.Ref, event plan.Event) {
				if event.Type == corev1.EventTypeWarning {
					c.warnings = append(c.warnings, event.Reason+": "+event.Message)
				}
			}
			for i := range 3 {
				c.apply(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprint("node-", i)}})
			}
			c.apply(newWorkload(kind))
			test(c)
		})
	})
}

func newWorkload(kind string) plan.Object {
	meta, three := metav1.ObjectMeta{Namespace: "default", Name: "db"}, new(int32(3))
	selector := &metav1.LabelSelector{MatchLabels: map[string]string{"app": "db"}}
	template := corev1.PodTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: selector.MatchLabels},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: "v1"}}},
	}
	switch kind {
	case "CronJob":
		template.Spec.RestartPolicy = corev1.RestartPolicyNever
		return &batchv1.CronJob{ObjectMeta: meta, Spec: batchv1.CronJobSpec{
			Schedule: "* * * * *", ConcurrencyPolicy: batchv1.ReplaceConcurrent,
			JobTemplate: batchv1.JobTemplateSpec{Spec: batchv1.JobSpec{Template: template}},
		}}
	case "Deployment":
		return &appsv1.Deployment{ObjectMeta: meta, Spec: appsv1.DeploymentSpec{Replicas: three, Selector: selector, Template: template}}
	case "DaemonSet":
		return &appsv1.DaemonSet{ObjectMeta: meta, Spec: appsv1.DaemonSetSpec{Selector: selector, Template: template}}
	}
	template.Spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "data", MountPath: "/data"}}
	return &appsv1.StatefulSet{ObjectMeta: meta, Spec: appsv1.StatefulSetSpec{
		Replicas: three, Selector: selector, Template: template,
		VolumeClaimTemplates: []corev1.PersistentVolumeClaim{claimTemplate("data")},
	}}
}

func claimTemplate(name string) corev1.PersistentVolumeClaim {
	claim := corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: name}}
	claim.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	claim.Spec.Resources.Requests = corev1.ResourceList{"storage": resource.MustParse("1Gi")}
	return claim
}

// plan does what the reconciler does.
func (c *cluster) plan(stored plan.Object, observed workloads.Observed) (workloads.Result, error) {
	if !c.lastPlan.Equal(observed.Now) {
		c.lastPlan, c.plansAtOnce = observed.Now, 0
	}
	if c.plansAtOnce++; c.plansAtOnce > 100 {
		c.Fatal("the plans do not come to rest")
	}
	c.plans++
	convert := func() (plan.Object, error) {
		workload := apicalls.Copy(stored)
		c.conversions++
		c.convert(workload)
		return workload, nil
	}
	workload, _ := convert()
	if list := observed.List; c.reorder != nil {
		observed.List = func(kind string) []plan.Object {
			objects := slices.Clone(list(kind))
			c.reorder(objects)
			return objects
		}
	}
	result, err := c.guard.Plan(c.Context(), guard.Input{
		Planner: c.planner, Resource: stored, Kind: appsv1.SchemeGroupVersion.WithKind(c.planner.Name),
		Workload: workload, Observed: observed,
		Convert: convert, CallPlanner: c.planner.Plan,
		DryRun: func(ctx context.Context, obj plan.Object) error {
			c.dryRuns++
			return c.answer(ctx, obj)
		},
	})
	if errors.Is(err, guard.ErrNewTemplate) {
		return workloads.Result{Memory: observed.Memory}, nil
	}
	for _, action := range result.Actions {
		if create, creates := action.(plan.Create); creates && c.webhook != nil {
			c.webhook(create.Object)
		}
	}
	return result, err
}

// validate knows a few rules of the API server. The image "typo" stands for all others.
func validate(_ context.Context, obj plan.Object) error {
	var errs field.ErrorList
	var spec corev1.PodSpec
	switch obj := obj.(type) {
	case *corev1.PersistentVolumeClaim:
		if len(obj.Spec.AccessModes) == 0 {
			errs = append(errs, field.Required(field.NewPath("spec", "accessModes"), ""))
		}
	case *corev1.Pod:
		spec = obj.Spec
		if strings.Contains(spec.Subdomain, "_") {
			errs = append(errs, field.Invalid(field.NewPath("spec", "subdomain"), spec.Subdomain, "no DNS label"))
		}
	case *appsv1.ReplicaSet:
		spec = obj.Spec.Template.Spec
	case *batchv1.Job:
		spec = obj.Spec.Template.Spec
	}
	for i, container := range spec.Containers {
		path := field.NewPath("spec", "containers").Index(i)
		if container.Image == "typo" {
			errs = append(errs, field.Invalid(path.Child("image"), container.Image, "is a typo"))
		}
		for _, mount := range container.VolumeMounts {
			if !slices.ContainsFunc(spec.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name }) {
				errs = append(errs, field.NotFound(path.Child("volumeMounts"), mount.Name))
			}
		}
	}
	if len(errs) > 0 {
		return apierrors.NewInvalid(schema.GroupKind{}, obj.GetName(), errs)
	}
	return nil
}

// wrap adds a wrapper to the planner.
func (c *cluster) wrap(wrapper func(plan.Object, workloads.Observed, planFunc) (workloads.Result, error)) {
	inner := c.planner.Plan
	c.planner.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		return wrapper(apicalls.Copy(workload), observed, inner)
	}
}

type planFunc = func(plan.Object, workloads.Observed) (workloads.Result, error)

func (c *cluster) succeed(_ plan.Object, err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c *cluster) apply(obj plan.Object) {
	c.Helper()
	c.succeed(nil, c.host.Apply(time.Now(), obj))
}

func (c *cluster) resource() plan.Object {
	return apicalls.Copy(c.host.Store.List(c.planner.Name, "")[0])
}

// edit changes the resource, in one write.
func (c *cluster) edit(changes ...func(plan.Object)) {
	c.Helper()
	workload := c.resource()
	for _, change := range changes {
		change(workload)
	}
	c.apply(workload)
}

// release changes what Workload returns. Unlike an edit, it can change the immutable fields.
func (c *cluster) release(changes ...func(plan.Object)) {
	c.convert = func(workload plan.Object) {
		for _, change := range changes {
			change(workload)
		}
	}
}

func (c *cluster) restart() { c.guard = &guard.Guard{} }

// run lets time pass. The kubelets act once a second, and a pod with the image "bad" is never ready.
func (c *cluster) run(duration time.Duration) {
	for start, step := time.Now(), time.Second; time.Since(start) < duration; time.Sleep(step) {
		if time.Since(start) >= time.Minute {
			step = 5 * time.Second // this saves CPU time
		}
		c.host.Settle(time.Now())
		c.runKubelets()
		var present []types.UID
		for _, pod := range c.pods() {
			present = append(present, pod.UID)
		}
		c.deleted += len(slices.DeleteFunc(c.known, func(uid types.UID) bool { return slices.Contains(present, uid) }))
		c.known = present
	}
	c.host.Settle(time.Now())
}

// settle lets a rollout finish.
func (c *cluster) settle() { c.run(20 * time.Second) }

func (c *cluster) runKubelets() {
	for _, pod := range c.pods() {
		c.runKubelet(pod)
	}
}

// nodeOf returns the node for which a DaemonSet has made a pod. All other pods run on the first
// node.
func nodeOf(pod *corev1.Pod) string { return cmp.Or(daemonset.NodeOf(pod), "node-0") }

func (c *cluster) runKubelet(pod *corev1.Pod) {
	switch {
	case pod.DeletionTimestamp != nil:
		c.remove(pod)
	case pod.Spec.NodeName == "":
		c.succeed(c.host.Store.Bind(plan.RefTo(pod), plan.Ref{APIVersion: "v1", Kind: "Node", Name: nodeOf(pod)}))
	case pod.Status.Phase != corev1.PodRunning && pod.Status.Phase != corev1.PodFailed:
		pod = pod.DeepCopy()
		pod.Status.Phase = corev1.PodRunning
		if pod.Spec.Containers[0].Image != "bad" {
			ready := corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now()}
			pod.Status.Conditions = []corev1.PodCondition{ready}
		}
		c.succeed(c.host.Store.UpdateStatus(pod))
	}
}

func (c *cluster) remove(pod *corev1.Pod) {
	c.succeed(c.host.Store.Delete(time.Now(), plan.RefTo(pod), metav1.DeleteOptions{GracePeriodSeconds: new(int64(0))}))
}

// lose removes a pod, which does not count as deleted.
func (c *cluster) lose(pod *corev1.Pod) {
	c.known = slices.DeleteFunc(c.known, func(uid types.UID) bool { return uid == pod.UID })
	c.remove(pod)
}

// pods sorts the pods of a StatefulSet by name, of a DaemonSet by node, and of a Deployment by
// image.
func (c *cluster) pods() (pods []*corev1.Pod) {
	for _, obj := range c.host.Store.List("Pod", "") {
		pods = append(pods, obj.(*corev1.Pod))
	}
	key := func(pod *corev1.Pod) string {
		return pod.Spec.Hostname + pod.Spec.NodeName + pod.Spec.Containers[0].Image
	}
	slices.SortStableFunc(pods, func(a, b *corev1.Pod) int { return strings.Compare(key(a), key(b)) })
	return pods
}

// expect compares the images of the pods.
func (c *cluster) expect(when, want string) {
	c.Helper()
	var images []string
	for _, pod := range c.pods() {
		images = append(images, pod.Spec.Containers[0].Image)
	}
	if got := strings.Join(images, " "); got != want {
		c.Fatalf("%s: the pods run %q, want %q. The warnings are %q", when, got, want, slices.Compact(c.warnings))
	}
}

// expectWarning looks for a Warning that begins with a text. "" demands that there is none.
func (c *cluster) expectWarning(text string) {
	c.Helper()
	found := slices.ContainsFunc(c.warnings, func(warning string) bool { return strings.HasPrefix(warning, text) })
	if found != (text != "") {
		c.Errorf("the warnings are %q, want %q", slices.Compact(c.warnings), text)
	}
}

func (c *cluster) expectNoDeletion() {
	c.Helper()
	if c.deleted > 0 {
		c.Errorf("%d pods were deleted", c.deleted)
	}
}

func mainContainer(workload plan.Object) *corev1.Container {
	return &workloads.Template(workload).Spec.Containers[0]
}

func image(name string) func(plan.Object) {
	return func(workload plan.Object) { mainContainer(workload).Image = name }
}

func setArgument(workload plan.Object, value any) {
	mainContainer(workload).Args = []string{fmt.Sprint(value)}
}

// inSpec returns an edit that sets fields of the spec, from JSON.
func inSpec(fields string) func(plan.Object) {
	return func(workload plan.Object) {
		if err := json.Unmarshal([]byte(`{"spec": {`+fields+`}}`), workload); err != nil {
			panic(err)
		}
	}
}

func policy(annotation string) func(plan.Object) {
	return func(workload plan.Object) {
		workload.SetAnnotations(map[string]string{workloads.PolicyAnnotation: annotation})
	}
}
