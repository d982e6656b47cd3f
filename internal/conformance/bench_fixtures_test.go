package conformance

import (
	"fmt"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/templates"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
)

const (
	benchName      = "shop"
	benchRevisions = 10
)

// benchTemplate is about as large as the template of a usual Helm chart.
const benchTemplate = `
metadata:
  labels:
    app.kubernetes.io/name: shop
    app.kubernetes.io/instance: production
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: shop-1.4.2
  annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9090"}
spec:
  serviceAccountName: shop
  securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000}
  containers:
  - name: shop
    image: example.com/shop:1.4.2
    args: [--config=/etc/shop/config.yaml, --port=8080]
    env:
    - {name: RELEASE, value: "1"}
    - {name: LOG_LEVEL, value: info}
    - {name: DATABASE_HOST, value: postgres.default.svc}
    - {name: DATABASE_PASSWORD, valueFrom: {secretKeyRef: {name: shop, key: password}}}
    - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
    ports: [{name: http, containerPort: 8080}]
    resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 256Mi}}
    readinessProbe: {httpGet: {path: /ready, port: http}}
    livenessProbe: {httpGet: {path: /live, port: http}}
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    volumeMounts: [{name: config, mountPath: /etc/shop}, {name: tmp, mountPath: /tmp}]
  - name: metrics
    image: example.com/exporter:0.9
    ports: [{name: metrics, containerPort: 9090}]
    resources: {requests: {cpu: 10m, memory: 32Mi}}
  volumes: [{name: config, configMap: {name: shop}}, {name: tmp, emptyDir: {}}]
`

// workloadAtRest has a simulated cluster run a workload with so many pods, or a CronJob with so
// many Jobs. The simulation ends in the past, because Kubernetes reads the real clock.
func workloadAtRest(b *testing.B, k kind, size int32) apiserver.Server {
	age := time.Duration(size) * 24 * time.Hour // a CronJob creates one Job a day
	c := sim.New(sim.Options{Start: time.Now().Add(-age - time.Hour)})
	c.AddHost(k.subject.Kind(nil))
	if k.name == "Deployment" {
		c.AddHost(workloads.ReplicaSet(replicaset.Policy{}))
	}
	require(b, c.Load(&storagev1.StorageClass{
		TypeMeta:   metav1.TypeMeta{APIVersion: "storage.k8s.io/v1", Kind: "StorageClass"},
		ObjectMeta: metav1.ObjectMeta{Name: "disks"}, Provisioner: "example.com/disks",
	}))
	_, err := c.Create(emptyWorkload(b, k))
	require(b, err)
	update := func(change func(plan.Object)) {
		c.Advance(time.Minute)
		workload := copyOfLast(c.State(), k.name)
		change(workload)
		_, err := c.Update(workload)
		require(b, err)
	}

	// The revisions come before the pods, since rollouts of many pods would take long.
	if hasRevisions(k) {
		for range benchRevisions - 1 {
			update(changeVariable)
		}
	}
	update(func(workload plan.Object) { addPods(workload, size) })
	for i := range size {
		require(b, c.AddNode(fmt.Sprint("node", i), nil))
	}
	c.Advance(age)
	if k.name == "CronJob" {
		finishOlderJobs(b, c)
	}

	server := c.State()
	workload := copyOfLast(server, k.name)
	if sts, ok := workload.(*appsv1.StatefulSet); ok {
		sts.Spec.PodManagementPolicy = k.subject.Start[0].(*appsv1.StatefulSet).Spec.PodManagementPolicy
	}
	k.subject.Defaults(workload)
	require(b, server.Load(workload))
	if count := len(server.List(countedKind(k), "")); count != int(size) {
		b.Fatalf("the workload has %d pods or Jobs, want %d", count, size)
	}
	revisions := len(server.List("ControllerRevision", "")) + len(server.List("ReplicaSet", ""))
	if hasRevisions(k) && revisions != benchRevisions {
		b.Fatalf("the workload has %d revisions, want %d", revisions, benchRevisions)
	}
	return server
}

// emptyWorkload returns a workload that needs no pods in a cluster without nodes.
func emptyWorkload(b *testing.B, k kind) plan.Object {
	var template corev1.PodTemplateSpec
	require(b, yaml.UnmarshalStrict([]byte(benchTemplate), &template))
	template = *templates.WithDefaults(&template)
	jobTemplate := template
	jobTemplate.Spec.RestartPolicy = corev1.RestartPolicyNever
	selector := &metav1.LabelSelector{MatchLabels: map[string]string{
		"app.kubernetes.io/name": "shop", "app.kubernetes.io/instance": "production",
	}}
	zero := new(int32(0))

	workload := generic.DeepCopy(k.subject.Start[0])
	workload.SetName(benchName)
	switch w := workload.(type) {
	case *appsv1.ReplicaSet:
		w.Spec = appsv1.ReplicaSetSpec{Replicas: zero, Selector: selector, Template: template}
	case *appsv1.Deployment:
		w.Spec = appsv1.DeploymentSpec{Replicas: zero, Selector: selector, Template: template}
	case *appsv1.DaemonSet:
		w.Spec = appsv1.DaemonSetSpec{Selector: selector, Template: template}
	case *appsv1.StatefulSet:
		w.Spec = appsv1.StatefulSetSpec{
			Replicas: zero, Selector: selector, Template: template, VolumeClaimTemplates: w.Spec.VolumeClaimTemplates,
			PodManagementPolicy: appsv1.ParallelPodManagement, // until all pods exist, which is faster
		}
		w.Spec.VolumeClaimTemplates[0].Spec.StorageClassName = new("disks")
	case *batchv1.Job:
		w.Spec = batchv1.JobSpec{Parallelism: zero, Completions: new(int32(10_000)), Template: jobTemplate}
	case *batchv1.CronJob:
		w.Spec = batchv1.CronJobSpec{Schedule: dailyAt(-12 * time.Hour), TimeZone: new("UTC"), SuccessfulJobsHistoryLimit: zero}
		w.Spec.JobTemplate.Spec.Template = jobTemplate
	}
	return workload
}

// finishOlderJobs leaves only the newest Job of a CronJob active.
func finishOlderJobs(b *testing.B, c *sim.Cluster) {
	server := c.State()
	jobs := objects.OfType[*batchv1.Job](server.List("Job", ""))
	for _, job := range jobs[:len(jobs)-1] {
		job = job.DeepCopy()
		job.Status = batchv1.JobStatus{
			StartTime:      new(job.CreationTimestamp),
			CompletionTime: new(metav1.NewTime(job.CreationTimestamp.Add(time.Minute))),
			Conditions:     []batchv1.JobCondition{{Type: batchv1.JobComplete, Status: corev1.ConditionTrue}},
		}
		require(b, c.Load(job))
	}
	c.Advance(0)
}

// withOneLost removes a pod, or the active Job of a CronJob.
func withOneLost(b *testing.B, k kind, server apiserver.Server) apiserver.Server {
	lost := copyOfLast(server, countedKind(k))
	lost.SetFinalizers(nil)
	require(b, server.Load(lost))
	_, err := server.Delete(time.Now(), plan.RefTo(lost), metav1.DeleteOptions{
		GracePeriodSeconds: new(int64(0)), PropagationPolicy: new(metav1.DeletePropagationBackground),
	})
	require(b, err)
	// A Deployment learns of the loss from its ReplicaSet.
	for _, rs := range objects.OfType[*appsv1.ReplicaSet](server.List("ReplicaSet", "")) {
		if k.name == "Deployment" && metav1.IsControlledBy(lost, rs) {
			rs = rs.DeepCopy()
			rs.Status.Replicas--
			rs.Status.ReadyReplicas--
			rs.Status.AvailableReplicas--
			require(b, server.Load(rs))
		}
	}
	return server
}

// withEdit changes the spec, so that a new revision, pod or Job is due.
func withEdit(b *testing.B, k kind, server apiserver.Server) apiserver.Server {
	workload := copyOfLast(server, k.name)
	switch cronJob, isCronJob := workload.(*batchv1.CronJob); {
	case isCronJob:
		cronJob.Spec.Schedule = dailyAt(-time.Hour)
	case hasRevisions(k):
		changeVariable(workload)
	default:
		addPods(workload, 1)
	}
	_, err := server.Update(workload)
	require(b, err)
	return server
}

func changeVariable(workload plan.Object) {
	workloads.Template(workload).Spec.Containers[0].Env[0].Value = fmt.Sprint(workload.GetGeneration() + 1)
}

// addPods scales a workload up. A CronJob keeps more Jobs, and a DaemonSet needs nodes instead.
func addPods(workload plan.Object, count int32) {
	switch w := workload.(type) {
	case *appsv1.ReplicaSet:
		*w.Spec.Replicas += count
	case *appsv1.Deployment:
		*w.Spec.Replicas += count
	case *appsv1.StatefulSet:
		*w.Spec.Replicas += count
	case *batchv1.Job:
		*w.Spec.Parallelism += count
	case *batchv1.CronJob:
		*w.Spec.SuccessfulJobsHistoryLimit += count
	}
}

func dailyAt(fromNow time.Duration) string {
	return fmt.Sprintf("0 %d * * *", time.Now().Add(fromNow).UTC().Hour())
}

func hasRevisions(k kind) bool {
	return k.name == "Deployment" || k.name == "DaemonSet" || k.name == "StatefulSet"
}

// countedKind is the kind of the objects that make a workload large.
func countedKind(k kind) string {
	if k.name == "CronJob" {
		return "Job"
	}
	return "Pod"
}

func copyOfLast(server apiserver.Server, kind string) plan.Object {
	all := server.List(kind, "")
	return generic.DeepCopy(all[len(all)-1])
}
