package workloadtest_test

import (
	"fmt"
	"log"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	quantity "k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// TestMain tells envtest where the programs are. The first time it builds them.
func TestMain(m *testing.M) {
	if os.Getenv("KUBEBUILDER_ASSETS") == "" {
		build := exec.Command("../binaries/build")
		build.Stderr = os.Stderr
		folder, err := build.Output()
		if err != nil {
			log.Fatal(err)
		}
		os.Setenv("KUBEBUILDER_ASSETS", strings.TrimSpace(string(folder)))
	}
	os.Setenv("KUBEBUILDER_CONTROLPLANE_START_TIMEOUT", "1m") // the machine may be busy
	ctrl.SetLogger(logr.New(ctrllog.NullLogSink{}))
	os.Exit(m.Run())
}

// skipIfShort skips a test that makes many runs. With -short, the race detector gets only the tests
// in which goroutines meet.
func skipIfShort(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("it makes many runs")
	}
}

func cronJob(schedule string) *batchv1.CronJob {
	return &batchv1.CronJob{ObjectMeta: named, Spec: batchv1.CronJobSpec{
		Schedule: schedule, JobTemplate: batchv1.JobTemplateSpec{Spec: batchv1.JobSpec{Template: jobTemplate()}},
	}}
}

// warned is a test that is expected to get errors. Fatalf still ends the real test.
type warned struct {
	testing.TB
	message string
}

func (w *warned) Errorf(format string, args ...any) { w.message += fmt.Sprintf(format, args...) }

// failed is a test that is expected to fail. It needs a goroutine of its own: see failureOf.
type failed struct{ warned }

func (f *failed) Fatalf(format string, args ...any) {
	f.Errorf(format, args...)
	runtime.Goexit()
}

// failureOf returns with which message a test fails.
func failureOf(t *testing.T, test func(testing.TB)) string {
	t.Helper()
	f := &failed{warned{TB: t}}
	done := make(chan struct{})
	go func() {
		defer close(done)
		test(f)
	}()
	<-done
	return f.message
}

// cluster is what both kinds of clusters can do.
type cluster interface {
	Image(image string, behavior workloadtest.Behavior)
	SetPodReady(pod *corev1.Pod, ready bool)
	Settle()
	Why(workload client.Object) string
	RolledOut(workload client.Object)
	Finish(pod *corev1.Pod, exitCode int32)
	FailJob(job *batchv1.Job, reason string)
}

// testFinish ends one pod of many, and a Job for a reason.
func testFinish(t *testing.T, c client.Client, cluster cluster) {
	job := &batchv1.Job{ObjectMeta: named, Spec: batchv1.JobSpec{Parallelism: new(int32(2)), Completions: new(int32(2)), Template: jobTemplate()}}
	cluster.Image("job", workloadtest.ReadyAfter(0)) // otherwise it ends at once
	check(t, c.Create(t.Context(), job))
	cluster.Settle()
	expect(t, podsOf(t, c), "map[job Ready:2]")
	var pods corev1.PodList
	check(t, c.List(t.Context(), &pods))
	cluster.Finish(&pods.Items[0], 0)
	cluster.Settle()
	expect(t, podsOf(t, c), "map[job Ready:1 job Succeeded:1]")

	cluster.FailJob(job, batchv1.JobReasonDeadlineExceeded)
	cluster.Settle()
	conditions := get(t, c, job).Status.Conditions
	last := conditions[len(conditions)-1]
	expect(t, string(last.Type)+" "+last.Reason, "Failed DeadlineExceeded")
	check(t, c.Delete(t.Context(), job, client.PropagationPolicy(metav1.DeletePropagationBackground)))
	cluster.Settle()
}

// testKinds runs a workload of each kind, and deletes it.
func testKinds(t *testing.T, c client.Client, cluster cluster) {
	claim := func(name string, class *string) corev1.PersistentVolumeClaim {
		return corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes:      []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			StorageClassName: class,
			Resources:        corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{"storage": quantity.MustParse("1Gi")}},
		}}
	}
	check(t, c.Create(t.Context(), &storagev1.StorageClass{ObjectMeta: metav1.ObjectMeta{Name: "local"}, Provisioner: "kubernetes.io/no-provisioner"}))
	claims := []corev1.PersistentVolumeClaim{claim("data", new("fast")), claim("logs", nil), claim("cache", new("local"))}
	mounting := template("sts")
	mounting.Spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "data", MountPath: "/data"}}
	retention := &appsv1.StatefulSetPersistentVolumeClaimRetentionPolicy{WhenDeleted: "Delete"}
	for _, tt := range []struct {
		workload client.Object
		want     string
	}{
		{deployment(2, "web"), "map[web Ready:2]"},
		{&appsv1.ReplicaSet{ObjectMeta: named, Spec: appsv1.ReplicaSetSpec{Replicas: new(int32(2)), Selector: selector, Template: template("rs")}}, "map[rs Ready:2]"},
		{&appsv1.DaemonSet{ObjectMeta: named, Spec: appsv1.DaemonSetSpec{Selector: selector, Template: template("ds")}}, "map[ds Ready:1]"},
		{&appsv1.StatefulSet{ObjectMeta: named, Spec: appsv1.StatefulSetSpec{
			Replicas: new(int32(2)), Selector: selector, Template: mounting, VolumeClaimTemplates: claims, PersistentVolumeClaimRetentionPolicy: retention,
		}}, "map[sts Ready:2]"},
		{&batchv1.Job{ObjectMeta: named, Spec: batchv1.JobSpec{Completions: new(int32(2)), Template: jobTemplate()}}, "map[job Succeeded:2]"},
		{cronJob("0 0 1 1 *"), "map[]"},
	} {
		t.Run(plan.KindOf(tt.workload).Kind, func(t *testing.T) {
			check(t, c.Create(t.Context(), tt.workload))
			cluster.RolledOut(tt.workload)
			expect(t, podsOf(t, c), tt.want)
			check(t, c.Delete(t.Context(), tt.workload, client.PropagationPolicy(metav1.DeletePropagationBackground)))
			cluster.Settle()
			expect(t, podsOf(t, c), "map[]")
			for _, list := range []client.ObjectList{&appsv1.ReplicaSetList{}, &corev1.PersistentVolumeClaimList{}, &corev1.PersistentVolumeList{}, &appsv1.ControllerRevisionList{}} {
				check(t, c.List(t.Context(), list))
				if meta.LenList(list) > 0 {
					t.Errorf("left: %+v", list)
				}
			}
		})
	}
}

// testOnDelete checks that a workload with OnDelete needs ready pods, but no updated ones.
func testOnDelete(t *testing.T, c client.Client, cluster cluster) {
	set := &appsv1.StatefulSet{ObjectMeta: named, Spec: appsv1.StatefulSetSpec{Selector: selector, Template: template("old")}}
	ds := &appsv1.DaemonSet{ObjectMeta: named, Spec: appsv1.DaemonSetSpec{Selector: selector, Template: template("old")}}
	set.Spec.UpdateStrategy.Type, ds.Spec.UpdateStrategy.Type = "OnDelete", "OnDelete"
	for _, workload := range []client.Object{set, ds} {
		cluster.Image("old", workloadtest.NeverReady)
		check(t, c.Create(t.Context(), workload))
		cluster.Settle()
		if cluster.Why(workload) == "" {
			t.Errorf("%T is rolled out without a ready pod", workload)
		}
		cluster.Image("old", workloadtest.ReadyAfter(0))
		edit := client.MergeFrom(workload.DeepCopyObject().(client.Object))
		workloads.Template(workload).Spec.Containers[0].Image = "new"
		check(t, c.Patch(t.Context(), workload, edit))
		cluster.RolledOut(workload)
		expect(t, podsOf(t, c), "map[old Ready:1]")
		check(t, c.Delete(t.Context(), workload))
		cluster.Settle()
	}
}

// testSources creates the Secret and the ConfigMap of a pod after the pod.
func testSources(t *testing.T, c client.Client, cluster cluster) {
	d := deployment(1, "web")
	spec := &d.Spec.Template.Spec
	spec.Volumes = []corev1.Volume{{Name: "tls", VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: "web"}}}}
	spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "tls", MountPath: "/tls"}}
	spec.Containers[0].EnvFrom = []corev1.EnvFromSource{{ConfigMapRef: &corev1.ConfigMapEnvSource{LocalObjectReference: corev1.LocalObjectReference{Name: "web"}}}}
	check(t, c.Create(t.Context(), d))
	for _, tt := range []struct {
		missing string
		next    client.Object
	}{
		{`secret "web" not found`, &corev1.Secret{ObjectMeta: named}},
		{`ConfigMap web does not exist`, &corev1.ConfigMap{ObjectMeta: named}},
	} {
		cluster.Settle()
		if why := cluster.Why(d); !strings.Contains(why, tt.missing) {
			t.Errorf("why: %s, want %s", why, tt.missing)
		}
		check(t, c.Create(t.Context(), tt.next))
		defer func() { check(t, c.Delete(t.Context(), tt.next)) }()
	}
	cluster.RolledOut(d)
	check(t, c.Delete(t.Context(), d))
	cluster.Settle()
}

// testServices evicts pods, and looks at what Services and PodDisruptionBudgets know of them.
func testServices(t *testing.T, c client.Client, cluster cluster) {
	ctx := t.Context()
	service := &corev1.Service{ObjectMeta: named, Spec: corev1.ServiceSpec{
		Type: corev1.ServiceTypeLoadBalancer, Selector: selector.MatchLabels, Ports: []corev1.ServicePort{{Port: 80, TargetPort: intstr.FromString("http")}},
	}}
	budget := &policyv1.PodDisruptionBudget{ObjectMeta: named, Spec: policyv1.PodDisruptionBudgetSpec{MaxUnavailable: new(intstr.FromString("30%")), Selector: selector}}
	d := deployment(3, "web")
	d.Spec.Template.Spec.Containers[0].Ports = []corev1.ContainerPort{{Name: "http", ContainerPort: 8080}}
	for _, obj := range []client.Object{service, budget, d} {
		check(t, c.Create(ctx, obj))
	}
	cluster.RolledOut(d)
	cluster.Settle()
	if ingress := get(t, c, service).Status.LoadBalancer.Ingress; len(ingress) != 1 || ingress[0].IP == "" {
		t.Errorf("ingress: %+v", ingress)
	}
	expect(t, endpointsOf(t, c), "3 pods are ready at port 8080")
	status := get(t, c, budget).Status
	expect(t, fmt.Sprint(status.CurrentHealthy, status.DesiredHealthy, status.ExpectedPods, status.DisruptionsAllowed), "3 2 3 1")

	var list corev1.PodList
	check(t, c.List(ctx, &list))
	cluster.SetPodReady(&list.Items[0], false)
	cluster.Settle()
	expect(t, endpointsOf(t, c), "2 pods are ready at port 8080")
	expect(t, fmt.Sprint(get(t, c, budget).Status.DisruptionsAllowed), "0")
	cluster.SetPodReady(&list.Items[0], true)
	cluster.Settle()
	check(t, c.SubResource("eviction").Create(ctx, &list.Items[0], &policyv1.Eviction{}))
	cluster.RolledOut(d)
	for _, obj := range []client.Object{service, budget, d} {
		check(t, c.Delete(ctx, obj))
	}
	cluster.Settle()
	expect(t, endpointsOf(t, c), "0 pods are ready")
}

// endpointsOf says which pods the Service "web" reaches.
func endpointsOf(t *testing.T, c client.Client) string {
	t.Helper()
	var list discoveryv1.EndpointSliceList
	check(t, c.List(t.Context(), &list, client.MatchingLabels{discoveryv1.LabelServiceName: "web"}))
	ready, port := 0, ""
	for _, slice := range list.Items {
		for _, endpoint := range slice.Endpoints {
			if *endpoint.Conditions.Ready {
				ready++
			}
		}
		port = fmt.Sprintf(" at port %d", *slice.Ports[0].Port)
	}
	return fmt.Sprintf("%d pods are ready%s", ready, port)
}
