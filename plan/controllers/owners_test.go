package controllers_test

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/intstr"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
)

// The CRD of the stores goes from v1alpha1 to v1, with the steps of the manual.
func TestRetiredVersion(t *testing.T) {
	t.Parallel()
	c := testenv.Start(t)
	c.AddNodes(2, images)
	runKubernetes := func() *testenv.Process {
		return c.RunKubernetes("garbage-collector-controller", "persistentvolumeclaim-protection-controller",
			"disruption-controller", "replicaset-controller", "job-controller")
	}
	serveStores(t, c, "v1alpha1")
	kubernetes := runKubernetes()

	type release struct {
		tenant
		kind   string
		stop   func()
		before []string
	}
	var releases []*release
	for _, kind := range []string{"StatefulSet", "Deployment", "ReplicaSet", "DaemonSet", "Job", "CronJob"} {
		r := &release{tenant: newTenant(t, c), kind: kind}
		r.stop = r.run(r.manager(r.Config), anyStoreAs(kind))
		r.create(r.store("db"))
		releases = append(releases, r)
	}
	for _, r := range releases {
		r.awaitPods(2)
		r.stop()
		r.before = r.children()
	}

	serveStores(t, c, "v1", "v1alpha1")
	// Four stores own two pods each. The others are two claims, two revisions, a ReplicaSet and a Job.
	if outdated := outdatedChildren(t, c); strings.Count(outdated, "\n") != 14 {
		t.Errorf("want 14 outdated children, but the command of the manual prints:\n%s", outdated)
	}
	for _, r := range releases {
		r.run(r.manager(r.Config), anyStoreAs(r.kind))
		r.patch(r.store("db"), `{"metadata": {"labels": {"stored-as": "v1"}}}`)
	}
	testenv.Eventually(t, func() string { return outdatedChildren(t, c) })

	serveStores(t, c, "v1")
	kubernetes.Stop(syscall.SIGTERM) // it would notice the new versions only after 30 seconds
	runKubernetes()
	for _, r := range releases {
		t.Run(r.kind, func(t *testing.T) {
			n := tenant{Cluster: c, t: t, namespace: r.namespace}
			if after := n.children(); !slices.Equal(after, r.before) {
				t.Errorf("the children %v became %v", r.before, after)
			}
			if r.kind != "CronJob" { // a built-in Job has no scale subresource, which the budget needs
				n.evictUnderBudget()
			}
			succeed(t, n.Delete(t.Context(), n.store("db")))
			n.await("the garbage collector", func() bool { return len(n.children()) == 0 })
		})
	}
}

// anyStoreAs is storeAs, and also knows CronJobs. Their first run is due at once.
func anyStoreAs(kind string) controllers.Controller[*store] {
	controller := storeAs(kind)
	if kind == "CronJob" {
		controller.Workload = func(s *store) plan.Object {
			cronJob := throughJSON(map[string]any{"status": s.Status[kind]}, &batchv1.CronJob{})
			cronJob.CreationTimestamp.Time = s.CreationTimestamp.Add(-time.Minute)
			cronJob.Spec.Schedule, cronJob.Spec.ConcurrencyPolicy = "* * * * *", batchv1.ForbidConcurrent
			cronJob.Spec.JobTemplate.Spec = s.workload("Job").(*batchv1.Job).Spec
			return cronJob
		}
	}
	return controller
}

// serveStores applies the CRD of the stores. The first version becomes that of the storage, of the
// cluster's client, and of new managers.
func serveStores(t *testing.T, c *testenv.Cluster, versions ...string) {
	t.Helper()
	crd := `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: stores.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Store, plural: stores}
  versions:`
	for i, version := range versions {
		crd += fmt.Sprintf(`
  - name: %s
    served: true
    storage: %t
    subresources: {status: {}, scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}}
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}`, version, i == 0)
	}
	withKubectl(t, c, "kubectl apply -f - <<END"+crd+"\nEND")
	withKubectl(t, c, "kubectl patch crd stores.example.com --subresource=status -p 'status: {storedVersions: ["+versions[0]+"]}'")

	scheme, version := runtime.NewScheme(), schema.GroupVersion{Group: storeKind.Group, Version: versions[0]}
	succeed(t, clientgoscheme.AddToScheme(scheme))
	scheme.AddKnownTypeWithName(version.WithKind("Store"), &store{})
	scheme.AddKnownTypeWithName(version.WithKind("StoreList"), &storeList{})
	metav1.AddToGroupVersion(scheme, version)
	testenv.Eventually(t, func() string {
		var err error
		c.Client, err = client.New(c.Config, client.Options{Scheme: scheme})
		succeed(t, err)
		if err := c.List(t.Context(), &storeList{}); err != nil {
			return err.Error()
		}
		return ""
	})
}

// withKubectl runs a shell command, in which kubectl reaches the cluster.
func withKubectl(t *testing.T, c *testenv.Cluster, command string) string {
	t.Helper()
	kubectl := fmt.Sprintf(`kubectl() { %q --kubeconfig=%q --cache-dir=%q "$@"; }; `,
		filepath.Join(c.Programs(), "kubectl"), c.Kubeconfig(), t.TempDir())
	output, err := exec.Command("sh", "-c", kubectl+command).CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %s\n%s", command, err, output)
	}
	return string(output)
}

// outdatedChildren runs the command of the manual.
func outdatedChildren(t *testing.T, c *testenv.Cluster) string {
	t.Helper()
	page, err := os.ReadFile("../../docs/operators.md")
	succeed(t, err)
	command := regexp.MustCompile("kubectl get [^`]*v1alpha1").Find(page)
	return withKubectl(t, c, string(command)+" || true") // grep fails if it finds nothing
}

// children returns the names and UIDs of all that a store can own, directly or not.
func (n tenant) children() (found []string) {
	for kind, apiVersion := range map[string]string{
		"Pod": "v1", "PersistentVolumeClaim": "v1", "ControllerRevision": "apps/v1", "ReplicaSet": "apps/v1", "Job": "batch/v1",
	} {
		list := &metav1.PartialObjectMetadataList{TypeMeta: metav1.TypeMeta{APIVersion: apiVersion, Kind: kind + "List"}}
		n.list(list)
		for _, child := range list.Items {
			found = append(found, child.Name+" "+string(child.UID))
		}
	}
	slices.Sort(found)
	return found
}

func (n tenant) evictUnderBudget() {
	n.t.Helper()
	n.create(&policyv1.PodDisruptionBudget{
		ObjectMeta: metav1.ObjectMeta{Namespace: n.namespace, Name: "db"},
		Spec:       policyv1.PodDisruptionBudgetSpec{MaxUnavailable: new(intstr.FromInt32(1)), Selector: &metav1.LabelSelector{}},
	})
	n.await("a budget that allows an eviction", func() bool {
		budgets := &policyv1.PodDisruptionBudgetList{}
		n.list(budgets)
		return budgets.Items[0].Status.DisruptionsAllowed == 1
	})
	succeed(n.t, n.SubResource("eviction").Create(n.t.Context(), &n.pods()[0], &policyv1.Eviction{}))
}

// The renewal of one pod fails. The other pod is renewed, and it is replaced when it is lost.
func testRefusedRenewal(n tenant) {
	var isAllowed atomic.Bool
	config := n.beforeWrites(func(request *http.Request) error {
		if strings.HasSuffix(request.URL.Path, "/pods/db-data-0") && !isAllowed.Load() {
			return errors.New("not this pod")
		}
		return nil
	})
	n.run(n.manager(config), storeAs("StatefulSet"))
	n.create(n.store("db"))
	pods := n.awaitPods(2)
	n.outdate(&pods[0])
	n.outdate(&pods[1])
	n.awaitEvent("RequestRefused cannot renew the owner reference of Pod " + n.namespace + "/db-data-0")
	n.awaitRenewal(&pods[1])
	succeed(n.t, n.Delete(n.t.Context(), &pods[1], client.GracePeriodSeconds(0)))
	n.awaitPods(2)
	isAllowed.Store(true)
	n.awaitRenewal(&pods[0])
}

// A renewal needs no workload, and includes a kind that a wrapper has added. It leaves the children
// of a deleted store alone.
func testRenewalWithoutWorkload(n tenant) {
	s, deleted := n.store("db"), n.store("db")
	n.create(s)
	deleted.UID = "earlier"
	childOf := func(owner *store) client.Object {
		ref := metav1.NewControllerRef(owner, storeKind.GroupKind().WithVersion("v1alpha1"))
		ref.BlockOwnerDeletion = nil
		child := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: n.namespace, Name: string(owner.UID)}}
		child.OwnerReferences = []metav1.OwnerReference{*ref}
		n.create(child)
		return child
	}
	controller := storeAs("StatefulSet")
	controller.Planner.Observes = append(controller.Planner.Observes, "ConfigMap")
	controller.Workload = func(*store) plan.Object { return nil }
	leftover, child := childOf(deleted), childOf(s)
	n.run(n.manager(n.Config), controller)
	n.awaitRenewal(child)
	n.outdate(child) // now it is behind the leftover in the queue
	n.awaitRenewal(child)
	if n.isGone(leftover) || leftover.GetOwnerReferences()[0].APIVersion != "example.com/v1alpha1" {
		n.t.Error("the child of a deleted store was renewed")
	}
}

func (n tenant) outdate(child client.Object) {
	n.t.Helper()
	patch := client.MergeFrom(child.DeepCopyObject().(client.Object))
	child.GetOwnerReferences()[0].APIVersion = "example.com/v1alpha1"
	succeed(n.t, n.Patch(n.t.Context(), child, patch))
}

func (n tenant) awaitRenewal(child client.Object) {
	n.t.Helper()
	n.await("the renewal of "+child.GetName(), func() bool {
		n.refresh(child)
		return child.GetOwnerReferences()[0].APIVersion == "example.com/v1"
	})
}
