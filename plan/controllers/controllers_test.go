package controllers_test

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2/textlogger"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metrics "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func TestMain(m *testing.M) {
	time.Local = time.FixedZone("here", 5*3600+45*60) // see TestZone
	ctrl.SetLogger(textlogger.NewLogger(textlogger.NewConfig(textlogger.Output(os.Stdout))))
	flag.Parse()
	// Each test has an API server of its own, and waits for it most of the time.
	if err := flag.Set("test.parallel", "4"); err != nil {
		panic(err)
	}
	folder, err := os.MkdirTemp("", "kubeplan-controllers")
	if err != nil {
		panic(err)
	}
	defer os.RemoveAll(folder)
	programPath = filepath.Join(folder, "kubeplan-controllers")
	m.Run()
}

var programPath string

var buildOnce = sync.OnceValues(func() ([]byte, error) {
	return exec.Command("go", "build", "-buildvcs=false", "-o", programPath, "./cmd/kubeplan-controllers").CombinedOutput()
})

// buildProgram returns the path of kubeplan-controllers.
func buildProgram(t testing.TB) string {
	t.Helper()
	if output, err := buildOnce(); err != nil {
		t.Fatalf("%s\n%s", err, output)
	}
	return programPath
}

// images are what the pods of the tests run.
var images = map[string]components.Behavior{
	"task":    {Run: time.Second},
	"failure": {Run: time.Second, ExitCodes: []int32{1}},
	"unready": {NeverReady: true},
	"slow:2":  {Ready: 500 * time.Millisecond},
	"slow:3":  {Ready: 500 * time.Millisecond},
}

// newManager returns a manager that runs the built-in kinds.
func newManager(t *testing.T, config *rest.Config) manager.Manager {
	t.Helper()
	mgr := emptyManager(t, config)
	if err := controllers.AddToManager(mgr, controllers.Options{}); err != nil {
		t.Fatal(err)
	}
	return mgr
}

func emptyManager(t testing.TB, restConfig *rest.Config, configure ...func(*ctrl.Options)) manager.Manager {
	t.Helper()
	options := ctrl.Options{
		Metrics: metrics.Options{BindAddress: "0"},
		Controller: config.Controller{
			SkipNameValidation: new(true),  // several managers run in this process
			UsePriorityQueue:   new(false), // also for the reconcilers of the tests: see queueing.UsesPriorityQueue
		},
	}
	for _, f := range configure {
		f(&options)
	}
	mgr, err := ctrl.NewManager(restConfig, options)
	if err != nil {
		t.Fatal(err)
	}
	return mgr
}

// workload is the manifest of a workload. The API server does not get what a kind does not know.
func workload(kind, name string) string {
	return fmt.Sprintf(`
apiVersion: apps/v1
kind: %s
metadata: {name: %s}
spec:
  replicas: 3
  selector: {matchLabels: {app: %[2]s}}
  template:
    metadata: {labels: {app: %[2]s}}
    spec: {containers: [{name: main, image: "server:1"}]}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Delete}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`, kind, name)
}

func setImage(t *testing.T, c *testenv.Cluster, obj client.Object, image string) {
	t.Helper()
	patch(t, c, obj, fmt.Sprintf(`{"spec":{"template":{"spec":{"containers":[{"name":"main","image":%q}]}}}}`, image))
}

func patch(t *testing.T, c *testenv.Cluster, obj client.Object, patch string) {
	t.Helper()
	if err := c.Patch(t.Context(), obj, client.RawPatch(types.StrategicMergePatchType, []byte(patch))); err != nil {
		t.Fatal(err)
	}
}

// pods returns the pods of a workload that are not being deleted.
func pods(t *testing.T, c *testenv.Cluster, app string) []corev1.Pod {
	t.Helper()
	list := &corev1.PodList{}
	if err := c.List(t.Context(), list, client.MatchingLabels{"app": app}); err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(list.Items, func(pod corev1.Pod) bool { return pod.DeletionTimestamp != nil })
}

// rolledOut waits until a workload has count pods of an image, and its status says that it is done.
func rolledOut(t *testing.T, c *testenv.Cluster, obj client.Object, count int, image string) {
	t.Helper()
	testenv.Eventually(t, func() string { return lacksRollout(t, c, obj, count, image) })
}

func lacksRollout(t *testing.T, c *testenv.Cluster, obj client.Object, count int, image string) string {
	if err := c.Get(t.Context(), client.ObjectKeyFromObject(obj), obj); err != nil {
		return err.Error()
	}
	if status := workloads.Status(obj); !status.Done {
		return status.Message
	}
	return lacksImages(t, c, obj.GetName(), slices.Repeat([]string{image}, count)...)
}

func TestKinds(t *testing.T) {
	t.Parallel()
	c := testenv.Start(t)
	c.AddNodes(3, images)
	c.Run(newManager(t, manifestRights(t, c)))
	c.RunKubernetes("garbage-collector-controller")
	for _, kind := range []string{"ReplicaSet", "Deployment", "DaemonSet", "StatefulSet"} {
		t.Run(kind, func(t *testing.T) {
			app := strings.ToLower(kind)
			obj := c.Apply(t, workload(kind, app))[0]
			rolledOut(t, c, obj, 3, "server:1")
			if kind != "Deployment" {
				testenv.Eventually(t, func() string { // each pod has an event of its own
					found := events(t, c, app)
					for _, pod := range pods(t, c, app) {
						if !slices.ContainsFunc(found, func(event string) bool { return strings.Contains(event, pod.Name) }) {
							return fmt.Sprintf("no event about %s, but %q", pod.Name, found)
						}
					}
					return ""
				})
			}
			if kind != "ReplicaSet" {
				setImage(t, c, obj, "server:2")
				rolledOut(t, c, obj, 3, "server:2")
				setImage(t, c, obj, "server:1")
				rolledOut(t, c, obj, 3, "server:1")
			}
			if kind == "StatefulSet" {
				patch(t, c, obj, `{"spec":{"replicas":2}}`)
				rolledOut(t, c, obj, 2, "server:1")
			}
			if err := c.Delete(t.Context(), obj); err != nil {
				t.Fatal(err)
			}
			isGone(t, c, app)
		})
	}
}

// isGone waits until no pods of a workload are left, even if they were being deleted already.
func isGone(t *testing.T, c *testenv.Cluster, app string) {
	t.Helper()
	testenv.Eventually(t, func() string {
		list := &corev1.PodList{}
		if err := c.List(t.Context(), list, client.MatchingLabels{"app": app}); err != nil {
			return err.Error()
		}
		if len(list.Items) > 0 {
			return fmt.Sprintf("%d pods of %s are left", len(list.Items), app)
		}
		return ""
	})
}

func job(name, image string) string {
	return fmt.Sprintf(`
apiVersion: batch/v1
kind: Job
metadata: {name: %s}
spec:
  completions: 4
  parallelism: 2
  backoffLimit: 0
  template:
    metadata: {labels: {app: %[1]s}}
    spec: {restartPolicy: Never, containers: [{name: main, image: %s}]}
`, name, image)
}

const cronJob = `
apiVersion: batch/v1
kind: CronJob
metadata: {name: cronjob}
spec:
  schedule: "@every 1s"
  jobTemplate:
    spec:
      template:
        metadata: {labels: {app: cronjob}}
        spec: {restartPolicy: Never, containers: [{name: main, image: task}]}
`

func TestJobs(t *testing.T) {
	t.Parallel()
	c := testenv.Start(t)
	c.AddNodes(3, images)
	c.Run(newManager(t, manifestRights(t, c)))
	c.RunKubernetes("garbage-collector-controller")
	latest := func(obj client.Object) {
		t.Helper()
		if err := c.Get(t.Context(), client.ObjectKeyFromObject(obj), obj); err != nil {
			t.Fatal(err)
		}
	}
	succeeds := c.Apply(t, job("succeeds", "task"))[0].(*batchv1.Job)
	fails := c.Apply(t, job("fails", "failure"))[0].(*batchv1.Job)
	runs := c.Apply(t, job("runs", "server:1"))[0].(*batchv1.Job)
	outlived := c.Apply(t, job("outlived", "server:1"))[0].(*batchv1.Job)
	scheduled := c.Apply(t, cronJob)[0].(*batchv1.CronJob)
	testenv.Eventually(t, func() string {
		latest(succeeds)
		if status := workloads.Status(succeeds); !status.Done {
			return status.Message
		}
		return ""
	})
	testenv.Eventually(t, func() string {
		latest(fails)
		if err := workloads.Status(fails).Err; err == nil || !strings.Contains(err.Error(), "backoff limit") {
			return fmt.Sprintf("the Job has not failed: %v", err)
		}
		return ""
	})
	testenv.Eventually(t, func() string {
		latest(scheduled)
		if scheduled.Status.LastSuccessfulTime == nil {
			return "no Job of the CronJob has succeeded"
		}
		return ""
	})

	// The pods of a Job have a finalizer. The controller has to remove the finalizer if the Job is
	// gone.
	for _, obj := range []client.Object{runs, scheduled} {
		if err := c.Delete(t.Context(), obj, client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
			t.Fatal(err)
		}
		isGone(t, c, obj.GetName())
	}
	if err := c.Delete(t.Context(), outlived, client.PropagationPolicy(metav1.DeletePropagationOrphan)); err != nil {
		t.Fatal(err)
	}
	testenv.Eventually(t, func() string {
		for _, pod := range pods(t, c, "outlived") {
			if len(pod.Finalizers) > 0 {
				return fmt.Sprintf("the pod %s still has the finalizers %q", pod.Name, pod.Finalizers)
			}
		}
		return ""
	})
}

// A CronJob without a time zone runs in that of the process, as in kube-controller-manager.
func TestZone(t *testing.T) {
	t.Parallel()
	c := testenv.Start(t)
	cronJob := c.Apply(t, strings.Replace(cronJob, "@every 1s", "0 0 * * *", 1))[0].(*batchv1.CronJob)
	cronJob.Status.LastScheduleTime = &metav1.Time{Time: time.Now().Add(-48 * time.Hour)}
	if err := c.Status().Update(t.Context(), cronJob); err != nil {
		t.Fatal(err)
	}
	c.Run(newManager(t, c.Config))
	testenv.Eventually(t, func() string {
		now := time.Now() // a day may begin during the test
		midnight := time.Date(now.Year(), now.Month(), now.Day(), 0, 0, 0, 0, time.Local)
		if err := c.Get(t.Context(), client.ObjectKeyFromObject(cronJob), cronJob); err != nil {
			return err.Error()
		}
		if last := cronJob.Status.LastScheduleTime; !last.Time.Equal(midnight) {
			return fmt.Sprintf("the last run was at %s, want %s", last, midnight)
		}
		return ""
	})
}

// A pod that a user deletes keeps its finalizer until the Job has counted it, also if a CronJob
// controls the Job.
func TestDeletedPodIsCounted(t *testing.T) {
	t.Parallel()
	c := testenv.Start(t)
	c.AddNodes(1, images)
	c.Run(newManager(t, c.Config))
	owner := "metadata:\n  ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: nightly, uid: nightly, controller: true}]\n  name: runs"
	runs := c.Apply(t, strings.Replace(job("runs", "server:1"), "metadata: {name: runs}", owner, 1))[0].(*batchv1.Job)
	testenv.Eventually(t, func() string {
		active := pods(t, c, "runs")
		if len(active) != 2 {
			return fmt.Sprintf("%d pods instead of 2", len(active))
		}
		if err := c.Delete(t.Context(), &active[0]); err != nil {
			return err.Error()
		}
		return ""
	})
	testenv.Eventually(t, func() string {
		if err := c.Get(t.Context(), client.ObjectKeyFromObject(runs), runs); err != nil {
			return err.Error()
		}
		if runs.Status.Failed == 0 {
			return "the Job has not counted the pod"
		}
		return ""
	})
}

// A StatefulSet waits while a pod that it does not own has the name of one of its pods, and
// continues at once when that pod is gone.
func TestNameIsTaken(t *testing.T) {
	t.Parallel()
	c := testenv.Start(t)
	c.AddNodes(3, images)
	c.Run(newManager(t, c.Config))
	stranger := c.Apply(t, `
apiVersion: v1
kind: Pod
metadata: {name: db-1}
spec: {containers: [{name: main, image: "server:1"}]}
`)[0]
	set := c.Apply(t, workload("StatefulSet", "db"))[0]
	testenv.Eventually(t, func() string {
		if found := len(pods(t, c, "db")); found != 1 {
			return fmt.Sprintf("%d pods instead of 1", found)
		}
		return ""
	})
	if err := c.Delete(t.Context(), stranger); err != nil {
		t.Fatal(err)
	}
	rolledOut(t, c, set, 3, "server:1")
}

// A user changes the template of a ReplicaSet. Its name is the name for the old template, so the
// new ReplicaSet needs another name. The status counts how often this has happened.
func TestNameCollision(t *testing.T) {
	t.Parallel()
	c := testenv.Start(t)
	c.AddNodes(3, images)
	c.Run(newManager(t, c.Config))
	deployment := c.Apply(t, workload("Deployment", "web"))[0].(*appsv1.Deployment)
	rolledOut(t, c, deployment, 3, "server:1")
	sets := &appsv1.ReplicaSetList{}
	if err := c.List(t.Context(), sets); err != nil {
		t.Fatal(err)
	}
	patch(t, c, &sets.Items[0], `{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":5}}}}`)
	testenv.Eventually(t, func() string {
		if err := c.Get(t.Context(), client.ObjectKeyFromObject(deployment), deployment); err != nil {
			return err.Error()
		}
		if count := deployment.Status.CollisionCount; count == nil || *count != 1 {
			return fmt.Sprintf("the collisionCount is %v", count)
		}
		return ""
	})
}
