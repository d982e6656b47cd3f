package workloadtest_test

import (
	"context"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// envtestCase is one test on a shared API server.
type envtestCase struct {
	*testing.T
	server  *testenv.Cluster
	cluster *workloadtest.Cluster
}

func TestWaitsInEnvtest(t *testing.T) {
	if testing.Short() {
		t.Skip("it starts an API server")
	}
	server := testenv.Start(t)
	cluster := workloadtest.Start(t, server.Config)
	for name, test := range map[string]func(envtestCase){
		"broken workloads": testBrokenWorkloads,
		"earlier calls":    testEarlierCalls,
		"other workloads":  testOtherWorkloads,
		"restarted pod":    testRestartedPod,
		"surplus pod":      testSurplusPod,
		"refused status":   testRefusedStatus,
		"half a deletion":  testHalfADeletion,
		"unserved owner":   testUnservedOwner,
		"stopping pod":     testStoppingPod,
	} {
		t.Run(name, func(t *testing.T) { test(envtestCase{t, server, cluster.For(t)}) })
	}
}

func (e envtestCase) run(name string, test func(envtestCase)) {
	e.Run(name, func(t *testing.T) { test(envtestCase{t, e.server, e.cluster.For(t)}) })
}

// create keeps an object until the test ends. Call it before Image, so that its pods stop at once.
func (e envtestCase) create(obj client.Object) {
	check(e, e.server.Client.Create(e.Context(), obj))
	e.Cleanup(func() {
		err := e.server.Client.Delete(context.Background(), obj, client.PropagationPolicy(metav1.DeletePropagationBackground))
		check(e, client.IgnoreNotFound(err))
		e.cluster.Settle()
	})
}

func (e envtestCase) firstPod() *corev1.Pod {
	var pods corev1.PodList
	check(e, e.server.Client.List(e.Context(), &pods))
	return &pods.Items[0]
}

func (e envtestCase) failureOfRolledOut(workload client.Object) string {
	return failureOf(e.T, func(t testing.TB) { e.cluster.For(t).RolledOut(workload) })
}

// refuse lets the API server refuse the writes to a resource for which a CEL condition holds.
func (e envtestCase) refuse(resource, condition string, isRefused func() bool) (allow func()) {
	objects := e.server.Apply(e, `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: refuse}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: ['*'], apiVersions: ['*'], operations: [UPDATE, DELETE], resources: [`+resource+`]}]
  validations: [{expression: "!(`+condition+`)"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: refuse}
spec: {policyName: refuse, validationActions: [Deny]}
`)
	eventually(e.T, e.server.Client, isRefused)
	return func() {
		for _, obj := range objects {
			check(e, e.server.Client.Delete(e.Context(), obj))
		}
	}
}

// These rows of TestBrokenWorkloads also run on an API server.
func testBrokenWorkloads(e envtestCase) {
	for strategy, health := range map[string]string{
		"StatefulSet OnDelete": "crashing init container",
		"DaemonSet OnDelete":   "missing image",
		"Deployment Recreate":  "unready pod",
		"ReplicaSet":           "healthy",
		"CronJob":              "missing image",
	} {
		e.run(strategy+", "+health, func(e envtestCase) {
			workload, health := allStrategies()[strategy], podHealths[health]
			e.cluster.Image(health.image, health.behavior)
			e.create(workload)
			health.expectVerdict(e.T, workload, func(t testing.TB) cluster { return e.cluster.For(t) })
		})
	}
}

// RolledOut does not pass on the status from before a call.
func testEarlierCalls(e envtestCase) {
	cannotStart := &corev1.ContainerStateWaiting{Reason: "CreateContainerError"}
	deleteForGood := func(stop time.Duration) func(envtestCase) {
		return func(e envtestCase) {
			e.cluster.Image("web", workloadtest.Behavior{Waiting: cannotStart, Stop: stop})
			check(e, e.server.Client.Delete(e.Context(), e.firstPod()))
		}
	}
	for name, tt := range map[string]struct {
		strategy string
		call     func(envtestCase)
		cause    string
	}{
		"SetPodReady": {
			strategy: "Deployment RollingUpdate",
			call:     func(e envtestCase) { e.cluster.SetPodReady(e.firstPod(), false) },
			cause:    "is running, but is not ready",
		},
		"Image": {
			strategy: "DaemonSet RollingUpdate",
			call:     func(e envtestCase) { e.cluster.Image("web", workloadtest.NeverReady) },
			cause:    "is running, but is not ready",
		},
		"new image in a pod": {
			strategy: "ReplicaSet",
			call: func(e envtestCase) {
				e.cluster.Image("web", workloadtest.Behavior{Stop: 3 * time.Second})
				e.cluster.Image("bad", workloadtest.NeverReady)
				pod := e.firstPod()
				pod.Spec.Containers[0].Image = "bad"
				check(e, e.server.Client.Update(e.Context(), pod))
			},
			cause: "is not rolled out",
		},
		"deletion":      {strategy: "Deployment RollingUpdate", call: deleteForGood(0), cause: cannotStart.Reason},
		"slow deletion": {strategy: "StatefulSet OnDelete", call: deleteForGood(3 * time.Second), cause: cannotStart.Reason},
	} {
		e.run(name, func(e envtestCase) {
			workload := allStrategies()[tt.strategy]
			e.create(workload)
			e.cluster.RolledOut(workload)
			tt.call(e)
			if failure := e.failureOfRolledOut(workload); !strings.Contains(failure, tt.cause) {
				e.Errorf("the test fails with %q", failure)
			}
		})
	}
}

// RolledOut waits for the replacement of a pod, but not for another workload.
func testOtherWorkloads(e envtestCase) {
	c, set, slow := e.server.Client, smallSet("db"), deployment(1, "slow")
	e.create(set)
	e.cluster.RolledOut(set)
	deleted := e.firstPod()
	e.cluster.Image("slow", workloadtest.ReadyAfter(2*time.Minute))
	e.create(slow)
	check(e, c.Delete(e.Context(), deleted))
	e.cluster.RolledOut(set)
	if e.firstPod().UID == deleted.UID {
		e.Error("RolledOut has not waited for the new pod")
	}
	if e.cluster.Why(slow) == "" {
		e.Error("RolledOut has waited for another workload")
	}
}

// A pod that has restarted may take longer to stop than RolledOut waits in an idle cluster.
func testRestartedPod(e envtestCase) {
	ds := allStrategies()["DaemonSet RollingUpdate"]
	e.create(ds)
	e.cluster.Image("web", workloadtest.Behavior{Stop: 6 * time.Second})
	e.cluster.RolledOut(ds)
	pod := e.firstPod()
	e.cluster.Finish(pod, 1)
	e.cluster.RolledOut(ds)
	check(e, e.server.Client.Delete(e.Context(), pod))
	e.cluster.RolledOut(ds)
	if !isGone(e.T, e.server.Client, pod) {
		e.Error("RolledOut has not waited for the new pod")
	}
}

// After a scale-down, a test can still look at the pod that is terminating.
func testSurplusPod(e envtestCase) {
	c, set := e.server.Client, smallSet("db")
	set.Spec.Template.Spec.TerminationGracePeriodSeconds = new(int64(120))
	e.create(set)
	e.cluster.Image("db:1", workloadtest.Behavior{Stop: time.Hour})
	e.cluster.RolledOut(set)
	edit := client.MergeFrom(set.DeepCopy())
	set.Spec.Replicas = new(int32(1))
	check(e, c.Patch(e.Context(), set, edit))
	e.cluster.RolledOut(set)
	expect(e.T, podsOf(e.T, c), "map[db:1 Ready:2]")
}

// A write that never succeeds does not hold RolledOut forever.
func testRefusedStatus(e envtestCase) {
	c, d := e.server.Client, deployment(1, "web")
	e.create(d)
	e.cluster.RolledOut(d)
	allow := e.refuse("pods/status", "true", func() bool {
		return apierrors.IsInvalid(c.Status().Update(e.Context(), e.firstPod(), client.DryRunAll))
	})
	defer allow()
	e.cluster.SetPodReady(e.firstPod(), false)
	log := &logged{TB: e}
	e.cluster.For(log).RolledOut(d)
	log.expectLine("the status may be outdated")
}

// The API server removes a pod with two writes. The cluster is not idle between them.
func testHalfADeletion(e envtestCase) {
	c := e.server.Client
	var pod *corev1.Pod
	allow := e.refuse("pods", "has(oldObject.metadata.deletionTimestamp)", func() bool {
		pod = &corev1.Pod{ObjectMeta: named, Spec: template("web").Spec}
		pod.Spec.NodeSelector = map[string]string{"pool": "none"}
		check(e, c.Create(e.Context(), pod))
		return apierrors.IsInvalid(c.Delete(e.Context(), pod))
	})
	if seconds := get(e, c, pod).DeletionGracePeriodSeconds; seconds == nil || *seconds != 0 {
		e.Fatalf("the first write is missing: %+v", pod.ObjectMeta)
	}
	allow()
	e.cluster.Settle()
	if !isGone(e.T, c, pod) {
		e.Error("the pod still exists")
	}
}

// The garbage collector never deletes a workload whose owner has a kind that is not served. So
// RolledOut does not wait for that.
func testUnservedOwner(e envtestCase) {
	c, d := e.server.Client, deployment(1, "web")
	d.OwnerReferences = []metav1.OwnerReference{{APIVersion: "other.example.com/v1", Kind: "Release", Name: "web", UID: "1234"}}
	e.create(d)
	log := &logged{TB: e}
	e.cluster.For(log).RolledOut(d)
	log.expectLine("")
	get(e, c, d)
}

// The package comment says how a test sees a pod that has restarted, and is terminating.
func testStoppingPod(e envtestCase) {
	c, ds := e.server.Client, allStrategies()["DaemonSet RollingUpdate"]
	e.create(ds)
	e.cluster.Image("web", workloadtest.Behavior{Stop: 20 * time.Second})
	e.cluster.RolledOut(ds)
	e.cluster.Finish(e.firstPod(), 1)
	e.cluster.RolledOut(ds)
	edit := client.MergeFrom(ds.DeepCopyObject().(client.Object))
	workloads.Template(ds).Spec.Containers[0].Image = "web:2"
	check(e, c.Patch(e.Context(), ds, edit))
	eventually(e.T, c, func() bool { return e.firstPod().DeletionTimestamp != nil })
}
