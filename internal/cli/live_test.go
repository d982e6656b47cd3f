package cli

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// newCluster returns a simulated cluster in which all planners run.
func newCluster(now time.Time, nodes int) *sim.Cluster {
	cluster := sim.New(sim.Options{Start: now, Nodes: nodes})
	for _, kind := range workloads.All() {
		cluster.AddHost(kind)
	}
	return cluster
}

// live returns what "kubectl get -o json" prints of a cluster in which the manifests were applied a
// while ago. The user may not read the hidden kinds.
func live(t *testing.T, manifests string, disturb func(*sim.Cluster), hidden ...string) string {
	t.Helper()
	cluster := newCluster(noon().Add(-time.Hour), 2)
	cluster.SetImage("", components.Behavior{Pull: 2 * time.Second, Ready: 8 * time.Second, Stop: time.Second})
	cluster.SetImage("shop:missing", components.Behavior{Missing: true})
	cluster.SetImage("shop:unready", components.Behavior{NeverReady: true})
	cluster.SetImage("report:v1", components.Behavior{Pull: time.Second, Run: 80 * time.Second})
	cluster.SetImage("shop:unconfigured", components.Behavior{Waiting: &corev1.ContainerStateWaiting{Reason: "CreateContainerConfigError", Message: `secret "shop-db" not found`}})
	cluster.SetImage("shop:crashes", components.Behavior{Run: time.Second, ExitCodes: []int32{3}})
	for _, image := range []string{"java:17", "java:21"} {
		cluster.SetImage(image, components.Behavior{Ready: 40 * time.Minute})
	}
	p, _, _ := newProgram(manifests)
	items, invalid := p.readFiles(false, "-")
	if len(invalid) > 0 {
		t.Fatal(invalid)
	}
	for _, i := range items {
		if _, err := cluster.Create(i.Object); err != nil {
			t.Fatal(err)
		}
	}
	cluster.Advance(30 * time.Minute)
	if disturb != nil {
		disturb(cluster)
	}
	cluster.Advance(30 * time.Minute)
	for _, node := range sim.List[*corev1.Node](cluster, "") {
		for i := range node.Status.Conditions {
			node.Status.Conditions[i].LastHeartbeatTime = metav1.NewTime(cluster.Now())
		}
		_, _ = cluster.UpdateStatus(node)
	}

	for _, pod := range sim.List[*corev1.Pod](cluster, "") {
		for i := range pod.Status.ContainerStatuses {
			if s := &pod.Status.ContainerStatuses[i]; s.State.Waiting == nil || s.LastTerminationState.Terminated != nil {
				s.Image = "docker.io/library/" + s.Image // as a real kubelet reports it
			}
		}
		_, _ = cluster.UpdateStatus(pod)
	}

	state := cluster.State()
	var objects []any
	for _, kind := range state.Kinds() {
		for _, obj := range state.List(kind, "") {
			if slices.Contains(hidden, kind) {
				continue
			}
			objects = append(objects, obj)
		}
	}
	list, err := json.MarshalIndent(map[string]any{"apiVersion": "v1", "kind": "List", "items": objects}, "", "    ")
	if err != nil {
		t.Fatal(err)
	}
	return string(list)
}

const checkout = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: checkout}
spec:
  replicas: 4
  selector: {matchLabels: {app: checkout}}
  template:
    metadata: {labels: {app: checkout}}
    spec: {containers: [{name: app, image: "shop:v1"}]}
`

const agent = `
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node2}
      containers: [{name: agent, image: "agent:1"}]
`

const quota = `
apiVersion: v1
kind: ResourceQuota
metadata: {name: small}
spec: {hard: {pods: "6"}}
`

const claim = `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`

// lateClaim gets a volume only when its pod has a node.
const lateClaim = `
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: late}
provisioner: example.com/disks
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: late, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`

const database = `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 3
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: pg, image: "postgres:16"}]}
`

// volumes gives each pod of the database a volume.
const volumes = `
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: fast}
provisioner: example.com/disks
`

// report takes longer than a minute.
const report = `
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: "* * * * *"
  timeZone: Europe/Berlin
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        spec: {restartPolicy: Never, containers: [{name: app, image: "report:v1"}]}
`

const migrate = `
apiVersion: batch/v1
kind: Job
metadata: {name: migrate}
spec:
  backoffLimit: 1
  template:
    spec: {restartPolicy: Never, containers: [{name: app, image: "shop:crashes"}]}
`

const indexed = `
apiVersion: batch/v1
kind: Job
metadata: {name: shards}
spec:
  completionMode: Indexed
  completions: 3
  parallelism: 3
  backoffLimitPerIndex: 0
  template:
    spec: {restartPolicy: Never, containers: [{name: app, image: "shop:v1"}]}
`

// search requests more of a node than other pods leave.
const search = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: search}
spec:
  replicas: 2
  selector: {matchLabels: {app: search}}
  template:
    metadata: {labels: {app: search}}
    spec: {containers: [{name: app, image: "search:v1", resources: {requests: {cpu: 700m}}}]}
`

// onePerNode has as many pods as there are nodes, and no pod may go before a new one is there.
const onePerNode = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: proxy}
spec:
  replicas: 2
  selector: {matchLabels: {app: proxy}}
  template:
    metadata: {labels: {app: proxy}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: proxy}}}
      containers: [{name: app, image: "proxy:v1"}]
`

// inAnotherNamespace has a pod on node1.
const inAnotherNamespace = `
apiVersion: v1
kind: Pod
metadata: {name: dns, namespace: kube-system}
spec: {nodeName: node1, containers: [{name: dns, image: "dns:1", resources: {requests: {cpu: 700m}}}]}
`

// ingress uses the port 80 of node1, in another namespace.
const ingress = `
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: ingress, namespace: ingress}
spec:
  selector: {matchLabels: {app: ingress}}
  template:
    metadata: {labels: {app: ingress}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node1}
      containers: [{name: nginx, image: "nginx:1", ports: [{containerPort: 80, hostPort: 80}]}]
`

// limitNodes gives each node 2 CPUs.
func limitNodes(c *sim.Cluster) {
	for _, node := range sim.List[*corev1.Node](c, "") {
		node.Status.Allocatable = corev1.ResourceList{"cpu": resource.MustParse("2"), "memory": resource.MustParse("8Gi"), "pods": resource.MustParse("110")}
		_, _ = c.UpdateStatus(node)
	}
}

// labelNode gives one of the nodes a GPU.
func labelNode(c *sim.Cluster) {
	_ = sim.Edit(c, "", "node2", func(node *corev1.Node) { node.Labels["gpu"] = "true" })
}

// scenario is a cluster and a question about it.
type scenario struct {
	name, manifests string
	disturb         func(*sim.Cluster)
	hidden          []string // kinds
	args            string
}

// check compares all that the program does with a golden file.
func (s scenario) check(t *testing.T) {
	t.Helper()
	got := session(strings.Fields(s.args+" --from -"), live(t, s.manifests, s.disturb, s.hidden...))
	compareGolden(t, strings.ReplaceAll(s.name, " ", "-"), got)
}

func setImage(image string) func(*sim.Cluster) {
	return editTemplate(func(t *corev1.PodTemplateSpec) { t.Spec.Containers[0].Image = image })
}

// initialize adds an init container.
func initialize(c corev1.Container) func(*sim.Cluster) {
	c.Name = "init"
	return editTemplate(func(t *corev1.PodTemplateSpec) { t.Spec.InitContainers = []corev1.Container{c} })
}

// refusePods has the API server refuse all new pods, and rolls out another image.
func refusePods(c *sim.Cluster) {
	c.Fail(sim.Fault{Verb: "create", Kind: "Pod", Answer: func(pod plan.Ref) error {
		return apierrors.NewForbidden(corev1.Resource("pods"), pod.Name, errors.New(`violates PodSecurity "restricted:latest"`))
	}})
	setImage("shop:v2")(c)
}

func breakDatabase(c *sim.Cluster) {
	_ = sim.Edit(c, "", "db", func(sts *appsv1.StatefulSet) { sts.Spec.Template.Spec.Containers[0].Image = "shop:crashes" })
}

// editTemplate changes the template of the Deployment checkout.
func editTemplate(change func(*corev1.PodTemplateSpec)) func(*sim.Cluster) {
	return func(c *sim.Cluster) {
		_ = sim.Edit(c, "", "checkout", func(d *appsv1.Deployment) { change(&d.Spec.Template) })
	}
}

func TestWhy(t *testing.T) {
	for _, s := range []scenario{
		{name: "all is well", manifests: checkout, args: "why deploy/checkout"},
		{name: "an image that cannot be pulled", manifests: checkout, disturb: setImage("shop:missing"), args: "why deploy/checkout"},
		{name: "a container that crashes", manifests: checkout, disturb: setImage("shop:crashes"), args: "why deploy checkout"},
		{name: "a container that is ready between its crashes", manifests: checkout, disturb: func(c *sim.Cluster) {
			pod := sim.List[*corev1.Pod](c, "default")[0].Name
			for range 5 {
				_ = c.Exit("default", pod, "app", 1)
				c.Advance(6 * time.Minute)
			}
		}, args: "why deploy/checkout --now 2026-01-02T03:00:00Z"},
		{name: "a full cluster", manifests: search, disturb: func(c *sim.Cluster) {
			limitNodes(c)
			_ = sim.Edit(c, "", "search", func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(5)) })
		}, args: "why deploy/search"},
		{name: "a Job in a full cluster", manifests: strings.NewReplacer("parallelism: 3", "parallelism: 2", `"shop:v1"`, `"shop:v1", resources: {requests: {cpu: 1500m}}`).Replace(indexed),
			disturb: func(c *sim.Cluster) {
				limitNodes(c)
				_ = sim.Edit(c, "", "shards", func(job *batchv1.Job) { job.Spec.Parallelism = new(int32(3)) })
			}, args: "why job/shards"},
		{name: "a registry that limits pulls", manifests: checkout, disturb: func(c *sim.Cluster) {
			c.SetImage("shop:v2", components.Behavior{Waiting: &corev1.ContainerStateWaiting{Reason: "ImagePullBackOff", Message: "toomanyrequests: You have reached your pull rate limit."}})
			setImage("shop:v2")(c)
		}, args: "why deploy/checkout"},
		{name: "a readiness probe that fails", manifests: checkout, disturb: editTemplate(func(t *corev1.PodTemplateSpec) {
			t.Spec.Containers[0].Image, t.Spec.Containers[0].ReadinessProbe = "shop:unready", &corev1.Probe{}
		}), args: "why deploy/checkout --context prod"},
		{name: "a taint", manifests: checkout, disturb: func(c *sim.Cluster) {
			for _, node := range sim.List[*corev1.Node](c, "") {
				node.Spec.Taints = []corev1.Taint{{Key: "role", Value: "db", Effect: corev1.TaintEffectNoSchedule}}
				_, _ = c.Update(node)
			}
			setImage("shop:v2")(c)
		}, args: "why deploy/checkout"},
		{name: "a claim without a volume", manifests: checkout + "---" + claim, disturb: editTemplate(func(t *corev1.PodTemplateSpec) {
			t.Spec.Volumes = []corev1.Volume{{Name: "data", VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "data"}}}}
		}), args: "why deploy/checkout"},
		{name: "a finalizer", manifests: strings.Replace(database, "{app: db}}\n    spec", "{app: db}, finalizers: [example.com/backup]}\n    spec", 1), disturb: func(c *sim.Cluster) {
			_ = c.Delete(plan.Ref{Kind: "Pod", Namespace: "default", Name: "db-1"}, metav1.DeleteOptions{})
		}, args: "why sts/db"},
		{name: "a finalizer of a ReplicaSet", manifests: checkout, disturb: func(c *sim.Cluster) {
			rs := sim.List[*appsv1.ReplicaSet](c, "default")[0]
			_ = sim.Edit(c, "", rs.Name, func(rs *appsv1.ReplicaSet) { rs.Finalizers = []string{"example.com/backup"} })
			_ = c.Delete(plan.RefTo(rs), metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationForeground)})
		}, args: "why deploy/checkout"},
		{name: "a StatefulSet with a broken pod", manifests: database, disturb: func(c *sim.Cluster) {
			for _, image := range []string{"shop:missing", "postgres:17"} {
				_ = sim.Edit(c, "", "db", func(sts *appsv1.StatefulSet) { sts.Spec.Template.Spec.Containers[0].Image = image })
				c.Advance(time.Minute)
			}
		}, args: "why sts/db"},
		{name: "a version that crashes after a person has deleted a pod", manifests: strings.Replace(database, "spec:", "spec:\n  updateStrategy: {type: OnDelete}", 1), disturb: func(c *sim.Cluster) {
			breakDatabase(c)
			c.Advance(time.Minute)
			_ = c.Delete(plan.Ref{Kind: "Pod", Namespace: "default", Name: "db-0"}, metav1.DeleteOptions{})
		}, args: "why sts/db"},
		{name: "a pod that starts during an update", manifests: strings.Replace(database, "postgres:16", "shop:unready", 1), disturb: func(c *sim.Cluster) {
			_ = sim.Edit(c, "", "db", func(sts *appsv1.StatefulSet) { sts.Spec.Template.Spec.Containers[0].Image = "postgres:17" })
		}, args: "why sts/db --now 2026-01-02T02:04:35Z"},
		{name: "a pod that is not ready although its version works", manifests: database, disturb: func(c *sim.Cluster) {
			_ = c.SetPodReady("default", "db-1", false)
			_ = sim.Edit(c, "", "db", func(sts *appsv1.StatefulSet) { sts.Spec.Template.Spec.Containers[0].Image = "postgres:17" })
		}, args: "why sts/db"},
		{name: "a claim that waits for its pod", manifests: search + "---" + lateClaim, disturb: func(c *sim.Cluster) {
			limitNodes(c)
			_ = sim.Edit(c, "", "search", func(d *appsv1.Deployment) {
				d.Spec.Template.Spec.Containers[0].Resources.Requests = corev1.ResourceList{"cpu": resource.MustParse("100")}
				d.Spec.Template.Spec.Volumes = []corev1.Volume{{Name: "data", VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "data"}}}}
			})
		}, args: "why deploy/search"},
		{name: "a quota that was raised", manifests: checkout + "---" + quota, disturb: func(c *sim.Cluster) {
			_ = sim.Edit(c, "", "checkout", func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(8)) })
			c.Advance(time.Minute)
			_ = sim.Edit(c, "", "small", func(q *corev1.ResourceQuota) { q.Spec.Hard["pods"] = resource.MustParse("20") })
		}, args: "why deploy/checkout --now 2026-01-02T02:45:00Z"},
		{name: "a full quota", manifests: checkout + "---" + quota, disturb: func(c *sim.Cluster) {
			_ = sim.Edit(c, "", "checkout", func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(8)) })
		}, args: "why deploy/checkout"},
		{name: "a quota that no longer matters", manifests: checkout + "---" + quota, disturb: func(c *sim.Cluster) {
			_ = sim.Edit(c, "", "checkout", func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(8)) })
			c.Advance(time.Minute)
			_ = sim.Edit(c, "", "checkout", func(d *appsv1.Deployment) {
				d.Spec.Replicas, d.Spec.Template.Spec.Containers[0].Image = new(int32(4)), "shop:crashes"
			})
		}, args: "why deploy/checkout --now 2026-01-02T02:38:00Z"},
		{name: "workloads of two namespaces", manifests: strings.ReplaceAll(checkout, "shop:v1", "shop:missing") +
			"---" + strings.NewReplacer("shop:v1", "shop:missing", "name: checkout}", "name: checkout, namespace: test}").Replace(checkout), args: "why -A"},
		{name: "a Job that has failed", manifests: migrate, args: "why job/migrate"},
		{name: "a Job that will fail", manifests: indexed, disturb: func(c *sim.Cluster) {
			pod := sim.List[*corev1.Pod](c, "default")[1]
			pod.Status.Phase = corev1.PodFailed
			pod.Status.ContainerStatuses[0].State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 3}}
			_, _ = c.UpdateStatus(pod)
		}, args: "why job/shards"},
		{name: "a Job that waits for Kueue", manifests: strings.NewReplacer("{name: migrate}", "{name: migrate, labels: {kueue.x-k8s.io/queue-name: team-a}}",
			"backoffLimit: 1", "suspend: true").Replace(migrate), args: "why job/migrate"},
		{name: "a CronJob whose Job is tried again", manifests: strings.ReplaceAll(report, "report:v1", "shop:crashes"), args: "why cj/report"},
		{name: "a CronJob whose last run has failed", manifests: strings.NewReplacer("report:v1", "shop:crashes", "template:", "backoffLimit: 0\n      template:").Replace(report), args: "why cj/report"},
		{name: "a DaemonSet on unknown nodes", manifests: checkout + "---" + strings.Replace(agent, "nodeSelector: {kubernetes.io/hostname: node2}",
			"affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: gpu, operator: Exists}]}]}}}", 1),
			disturb: labelNode, hidden: []string{"Node"}, args: "why"},
		{name: "a broken DaemonSet on unknown nodes", manifests: strings.NewReplacer("kubernetes.io/hostname: node2", `gpu: "true"`, "agent:1", "shop:crashes").Replace(agent),
			disturb: labelNode, hidden: []string{"Node"}, args: "why ds/agent"},
		{name: "a CronJob at work", manifests: strings.NewReplacer("report:v1", "shop:v1", "* * * * *", "@hourly").Replace(report), args: "why"},
		{name: "a CronJob whose Jobs hang", manifests: strings.NewReplacer("report:v1", "shop:missing", "Forbid", "Allow", "* * * * *", "*/20 * * * *").Replace(report), args: "why cj/report"},
		{name: "a CronJob whose pods are refused", manifests: strings.NewReplacer("Forbid", "Allow", "* * * * *", "*/20 * * * *").Replace(report) + "---" + strings.Replace(quota, `"6"`, `"0"`, 1), args: "why cj/report"},
		{name: "a CronJob whose failed Jobs are gone", manifests: strings.NewReplacer("report:v1", "shop:crashes", "* * * * *", "*/20 * * * *",
			"jobTemplate:", "failedJobsHistoryLimit: 0\n  jobTemplate:", "template:", "backoffLimit: 0\n      template:").Replace(report), args: "why cj/report"},
		{name: "a CronJob that misses its runs", manifests: strings.Replace(report, "* * * * *", "@yearly", 1), disturb: func(c *sim.Cluster) {
			_, _ = c.Create(&corev1.Event{
				TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Event"}, ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "missed"},
				InvolvedObject: corev1.ObjectReference{UID: sim.List[*batchv1.CronJob](c, "default")[0].UID}, LastTimestamp: metav1.NewTime(c.Now()),
				Reason: "MissSchedule", Message: "Missed scheduled time to start a job: Fri, 02 Jan 2026 02:00:00 +0000",
			})
		}, args: "why cj/report"},
		{name: "a partition", manifests: database, disturb: func(c *sim.Cluster) {
			_ = sim.Edit(c, "", "db", func(sts *appsv1.StatefulSet) {
				sts.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateStatefulSetStrategy{Partition: new(int32(2))}
				sts.Spec.Template.Spec.Containers[0].Image = "postgres:17"
			})
		}, args: "why statefulset.apps/db"},
		{name: "pods that are not ready for long enough", manifests: checkout, disturb: func(c *sim.Cluster) {
			_ = sim.Edit(c, "", "checkout", func(d *appsv1.Deployment) {
				d.Spec.MinReadySeconds, d.Spec.ProgressDeadlineSeconds = 7200, new(int32(9000))
				d.Spec.Template.Spec.Containers[0].Image = "shop:v2"
			})
		}, args: "why deploy/checkout"},
		{name: "a StatefulSet whose pod is not ready for long enough", manifests: strings.Replace(database, "replicas: 3", "minReadySeconds: 7200", 1), args: "why sts/db"},
		{name: "all workloads", manifests: checkout + "---" + database, disturb: setImage("shop:missing"), args: "why"},
		{name: "no such workload", manifests: checkout, args: "why deploy/chekout"},
	} {
		t.Run(s.name, s.check)
	}
}

func TestPreview(t *testing.T) {
	for _, s := range []scenario{
		{name: "another image", manifests: checkout, args: "preview deploy/checkout --image app=shop:v2"},
		{name: "a rollout that cannot end", manifests: checkout, disturb: setImage("shop:missing"), args: "preview deploy/checkout --image app=shop:missing --replicas 5"},
		{name: "a Secret that is missing", manifests: checkout, disturb: setImage("shop:unconfigured"), args: "preview deploy/checkout --image app=shop:v3"},
		{name: "a Secret that may not be needed", manifests: checkout, disturb: setImage("shop:unconfigured"), args: "preview -f testdata/checkout.yaml"},
		{name: "a crash that may be fixed", manifests: checkout, disturb: func(c *sim.Cluster) {
			c.SetImage("shop:v2", components.Behavior{Run: time.Second, ExitCodes: []int32{3}})
			setImage("shop:v2")(c)
		}, args: "preview -f testdata/checkout.yaml"},
		{name: "an init container that crashes", manifests: checkout, disturb: initialize(corev1.Container{Image: "shop:crashes"}), args: "preview deploy/checkout --image app=shop:v3"},
		{name: "an init container that does not end", manifests: checkout, disturb: initialize(corev1.Container{Image: "shop:unready"}), args: "preview deploy/checkout --restart"},
		{name: "a sidecar that is not ready", manifests: checkout, disturb: initialize(corev1.Container{
			Image: "shop:unready", RestartPolicy: new(corev1.ContainerRestartPolicyAlways),
		}), args: "preview deploy/checkout --restart"},
		{name: "a sidecar that crashes", manifests: checkout, disturb: initialize(corev1.Container{
			Image: "shop:crashes", RestartPolicy: new(corev1.ContainerRestartPolicyAlways), ReadinessProbe: &corev1.Probe{},
		}), args: "preview deploy/checkout --restart"},
		{name: "pods that are refused", manifests: checkout, disturb: refusePods, args: "preview deploy/checkout --image app=shop:v3"},
		{name: "pods that may be accepted", manifests: checkout, disturb: refusePods, args: "preview -f testdata/checkout.yaml"},
		{name: "pods that start slowly", manifests: strings.NewReplacer("shop:v1", "java:17", "replicas: 4", "replicas: 4\n  progressDeadlineSeconds: 3600").Replace(checkout),
			disturb: func(c *sim.Cluster) {
				c.Advance(20 * time.Minute)
				setImage("java:21")(c)
			}, args: "preview deploy/checkout --replicas 5"},
		{name: "delays in the template", manifests: strings.Replace(checkout, `"shop:v1"`, `"shop:v1", lifecycle: {preStop: {sleep: {seconds: 20}}}`, 1),
			disturb: editTemplate(func(t *corev1.PodTemplateSpec) {
				t.Spec.Containers[0].ReadinessProbe = &corev1.Probe{InitialDelaySeconds: 60}
			}), args: "preview deploy/checkout --restart"},
		{name: "pods that were not ready for a while", manifests: checkout, disturb: func(c *sim.Cluster) {
			for _, ready := range []bool{false, true} {
				for _, pod := range sim.List[*corev1.Pod](c, "default") {
					_ = c.SetPodReady("default", pod.Name, ready)
				}
				c.Advance(time.Minute)
			}
		}, args: "preview deploy/checkout --restart"},
		{name: "pods that have restarted", manifests: checkout, disturb: func(c *sim.Cluster) {
			for _, pod := range sim.List[*corev1.Pod](c, "default") {
				_ = c.Exit("default", pod.Name, "app", 1)
			}
		}, args: "preview deploy/checkout --restart"},
		{name: "a StatefulSet", manifests: database, args: "preview sts/db --restart"},
		{name: "a StatefulSet whose broken pod stays", manifests: database, disturb: breakDatabase, args: "preview sts/db --image pg=postgres:16"},
		{
			name: "a broken pod with a claim under OnDelete",
			manifests: strings.Replace(database, "name: pg,", "name: pg, readinessProbe: {httpGet: {port: 80}},", 1) +
				"  updateStrategy: {type: OnDelete}" + volumes,
			disturb: func(c *sim.Cluster) { _ = c.SetPodReady("default", "db-1", false) },
			args:    "preview sts/db --image pg=postgres:16.1",
		},
		{name: "a StatefulSet whose new pods may work", manifests: database, disturb: breakDatabase, args: "preview -f testdata/postgres.yaml"},
		{name: "fewer pods for a full quota", manifests: checkout + "---" + quota, disturb: func(c *sim.Cluster) {
			_ = sim.Edit(c, "", "checkout", func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(8)) })
		}, args: "preview deploy/checkout --replicas 6 --restart"},
		{name: "a quota for a StatefulSet", manifests: database + "---" + quota, args: "preview sts/db --replicas 8"},
		{name: "a manifest that no longer says the replicas", manifests: strings.Replace(checkout, "{name: checkout}", `
  name: checkout
  annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"metadata":{"namespace":"default"},"spec":{"replicas":4}}'}`, 1), args: "preview -f testdata/checkout.yaml"},
		{name: "a manifest for a paused Deployment", manifests: checkout, disturb: func(c *sim.Cluster) {
			_ = sim.Edit(c, "", "checkout", func(d *appsv1.Deployment) { d.Spec.Paused = true })
		}, args: "preview -f testdata/checkout.yaml"},
		{name: "a manifest for a namespace", manifests: strings.Replace(checkout, "{name: checkout}", "{name: checkout, namespace: shop}", 1), args: "preview -f testdata/checkout.yaml -n shop"},
		{name: "a manifest of another namespace", manifests: checkout, args: "preview -f testdata/agent.yaml -n shop"},
		{name: "ReplicaSets that are not saved", manifests: checkout, hidden: []string{"ReplicaSet", "Pod"}, args: "preview deploy/checkout --restart"},
		{name: "pods that are not saved", manifests: checkout, hidden: []string{"Pod"}, args: "preview deploy/checkout --restart"},
		{name: "nodes that are not saved", manifests: agent, hidden: []string{"Node"}, args: "plan"},
		{name: "volumes that are unknown", manifests: database + volumes, hidden: []string{"PersistentVolume", "StorageClass"}, args: "preview sts/db --restart --replicas 4"},
		{name: "a DaemonSet", manifests: agent, args: "preview ds/agent --restart"},
		{name: "a quota", manifests: checkout + "---" + quota, args: "preview deploy/checkout --replicas 8"},
		{name: "no room on the nodes", manifests: search + "---" + inAnotherNamespace, disturb: limitNodes, args: "preview deploy/search --replicas 4"},
		{name: "a port that another namespace uses", manifests: ingress, args: "preview -f testdata/gateway.yaml"},
		{name: "a manifest with a volume", manifests: checkout, args: "preview -f testdata/blog.yaml -n shop"},
		{name: "two workloads for the same nodes", manifests: inAnotherNamespace, disturb: limitNodes, args: "preview -f testdata/neighbors.yaml"},
		{name: "one pod per node", manifests: onePerNode, args: "preview deploy/proxy --image app=proxy:v2"},
		{name: "a container that a webhook adds", manifests: search + "---" + inAnotherNamespace, disturb: func(c *sim.Cluster) {
			limitNodes(c)
			c.OnNewPod(func(pod *corev1.Pod) {
				proxy := corev1.Container{Name: "proxy", Image: "proxy:1"}
				proxy.Resources.Requests = corev1.ResourceList{"cpu": resource.MustParse("400m")}
				pod.Spec.Containers = append(pod.Spec.Containers, proxy)
			})
			for _, pod := range sim.List[*corev1.Pod](c, "default") {
				_ = c.Delete(plan.RefTo(pod), metav1.DeleteOptions{})
			}
		}, args: "preview deploy/search --replicas 4"},
		{name: "nodes that may be full", manifests: search, disturb: limitNodes, args: "preview deploy/search --replicas 4"},
		{name: "a CronJob that forbids", manifests: report, args: "preview cj/report --image app=report:v2"},
		{name: "a CronJob without its settings", manifests: report + "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {host: a}", disturb: func(c *sim.Cluster) {
			_ = sim.Edit(c, "", "report", func(cj *batchv1.CronJob) {
				cj.Spec.JobTemplate.Spec.Template.Spec.Containers[0].Env = []corev1.EnvVar{{Name: "PORT", ValueFrom: &corev1.EnvVarSource{ConfigMapKeyRef: &corev1.ConfigMapKeySelector{
					LocalObjectReference: corev1.LocalObjectReference{Name: "settings"}, Key: "port",
				}}}}
			})
		}, args: "preview cj/report --image app=report:v2"},
		{name: "another schedule", manifests: strings.Replace(report, "* * * * *", "@yearly", 1), args: "preview -f testdata/report.yaml"},
		{name: "a Job that is deleted after its end", manifests: checkout, args: "preview -f testdata/migrate.yaml"},
		{name: "a limit that is not kept", manifests: checkout, args: "preview deploy/checkout --restart --min-available 4 --within 10s"},
		{name: "a picture for a pull request", manifests: checkout, args: "preview deploy/checkout --restart -o markdown"},
		{name: "a forecast in JSON", manifests: database, args: "preview sts/db --replicas 1 -o json"},
		{name: "a container that does not exist", manifests: checkout, args: "preview deploy/checkout --image web=shop:v2"},
		{name: "fewer pods", manifests: checkout, args: "preview --replicas 1 deploy/checkout"},
	} {
		t.Run(s.name, s.check)
	}
}

// TestOldFile: a file is judged at the time when it was saved, also without nodes.
func TestOldFile(t *testing.T) {
	for _, manifests := range []string{
		strings.Replace(report, "* * * * *", "@hourly", 1),
		strings.Replace(database, "replicas: 3", "replicas: 3\n  minReadySeconds: 60", 1), // nothing happens after the pods are ready
	} {
		p, stdout, stderr := newProgram(live(t, manifests, nil, "Node"))
		p.now = func() time.Time { return noon().AddDate(0, 1, 0) }
		if status := p.run([]string{"why", "--from", "-"}); status != exitOK {
			t.Errorf("exit %d\n%s%s", status, stdout, stderr)
		}
	}
}

// TestPreviewOfManifests: a manifest without a namespace ends up in that of the current context,
// and that namespace is looked at.
func TestPreviewOfManifests(t *testing.T) {
	p, stdout, stderr := newProgram("")
	cluster := live(t, checkout, nil)
	p.kubectl = func(stdin []byte, args ...string) ([]byte, error) {
		switch line := strings.Join(args, " "); {
		case args[0] == "config":
			return []byte("shop"), nil
		case args[0] == "apply" && bytes.Contains(stdin, []byte(`"namespace":"shop"`)):
			return stdin, nil
		case args[0] == "apply":
			return nil, fmt.Errorf("unexpected: %s", stdin)
		case strings.Contains(line, "pods") && !strings.Contains(line, "--namespace shop") && !strings.Contains(line, "--all-namespaces"):
			return nil, fmt.Errorf("unexpected: kubectl %s", line)
		}
		return []byte(cluster), nil
	}
	if status := p.run([]string{"preview", "-f", "testdata/migrate.yaml"}); status != exitOK || !strings.Contains(stdout.String(), "3 pods succeed") {
		t.Errorf("exit %d\n%s%s", status, stdout, stderr)
	}
}

// The pods of a deleted namespace explain it, also if the current context has another namespace.
func TestWhyReadsDeletedNamespace(t *testing.T) {
	deleted := func(kind, metadata string, after time.Duration) []byte {
		return fmt.Appendf(nil, `{"apiVersion": "v1", "kind": %q, "metadata": {%s, "deletionTimestamp": %q}}`,
			kind, metadata, noon().Add(after).Format(time.RFC3339))
	}
	for mayRead, want := range map[bool]int{true: exitOK, false: exitFound} {
		p, stdout, stderr := newProgram("")
		p.kubectl = func(_ []byte, args ...string) ([]byte, error) {
			switch line := strings.Join(args, " "); {
			case strings.Contains(line, "metadata.name=shop"):
				return deleted("Namespace", `"name": "shop"`, -10*time.Minute), nil
			case !strings.Contains(line, "--namespace shop"):
				return []byte(`{"apiVersion": "v1", "kind": "List", "items": []}`), nil
			case !mayRead:
				return nil, errors.New("forbidden")
			}
			return deleted("Pod", `"name": "web", "namespace": "shop"`, 5*time.Minute), nil
		}
		if status := p.run([]string{"why", "ns/shop"}); status != want {
			t.Errorf("exit %d, want %d\n%s%s", status, want, stdout, stderr)
		}
	}
}
