package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers/internal/await"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// obstacle is a change of a workload in which something may get in the way. NAMESPACE stands for
// the namespace. Three nodes are for this namespace alone: node-a and node-b, with room for 2 CPUs
// each, and node-c, which has a taint.
type obstacle struct {
	name string
	kind string // Deployment if it is empty
	// around are the objects that exist before. with are those of the same change.
	around, with string
	before       fields // none: the workload is new
	after        fields
	notChecked   string // what a smooth forecast must say on stderr
}

// fields are some fields of the specification, and of that of the pods.
type fields struct{ spec, pod string }

const (
	oneCPU  = `containers: [{name: app, image: "app:v1", resources: {requests: {cpu: "1"}}}]`
	newCPU  = `containers: [{name: app, image: "app:v2", resources: {requests: {cpu: "1"}}}]`
	plain   = `containers: [{name: app, image: "app:v1"}]`
	updated = `containers: [{name: app, image: "app:v2"}]`

	onNodeA    = "nodeSelector: {kubernetes.io/hostname: NAMESPACE-node-a}\n      "
	onNodeB    = "nodeSelector: {kubernetes.io/hostname: NAMESPACE-node-b}\n      "
	withClaim  = "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]\n      "
	onePerNode = `affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: app}}}
      `
	noSurge   = "\n  strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}"
	onlySurge = "\n  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}"
	oneVolume = "\n  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]"
)

// login is a Secret with one key.
const login = "apiVersion: v1\nkind: Secret\nmetadata: {name: login}\nstringData: {password: secret}"

func quotaOf(hard string) string {
	return "apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: small}\nspec: {hard: {" + hard + "}}"
}

func limitsOf(container string) string {
	return "apiVersion: v1\nkind: LimitRange\nmetadata: {name: small}\n" +
		"spec: {limits: [{type: Container, " + container + "}]}"
}

func obstacles() []obstacle {
	const quotaScope = "apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: small}\nspec: {hard: {pods: 1}, scopes: [%s]}"
	other := func(labels, pod string) string { // a running workload of the same namespace
		return fmt.Sprintf(`apiVersion: apps/v1
kind: Deployment
metadata: {name: other}
spec:
  replicas: 1
  selector: {matchLabels: {%[1]s}}
  template:
    metadata: {labels: {%[1]s}}
    spec:
      nodeSelector: {kubernetes.io/hostname: NAMESPACE-node-a}
      terminationGracePeriodSeconds: 1
      %[2]s`, labels, pod)
	}
	broken := strings.Replace(plain, "app:v1", "unready:v1", 1)
	two := fields{"replicas: 2", plain}
	return []obstacle{
		// Room
		{name: "more pods than fit", before: fields{"replicas: 2", oneCPU}, after: fields{"replicas: 6", oneCPU}},
		{name: "no room for a surge", before: fields{"replicas: 4" + onlySurge, oneCPU}, after: fields{"replicas: 4" + onlySurge, newCPU}},
		{name: "room after a pod has left", before: fields{"replicas: 4" + noSurge, oneCPU}, after: fields{"replicas: 4" + noSurge, newCPU}},
		{name: "larger than a node", before: fields{"replicas: 1", oneCPU}, after: fields{"replicas: 1", strings.Replace(newCPU, `"1"`, `"3"`, 1)}},
		{name: "a device that no node has", before: fields{"replicas: 1", plain},
			after: fields{"replicas: 1", strings.Replace(updated, "}]", ", resources: {limits: {example.com/gpu: 1}}}]", 1)}},
		// Quotas and limits
		{name: "a full quota", around: quotaOf("pods: 3"), before: fields{"replicas: 2", plain}, after: fields{"replicas: 5", plain}},
		{name: "a quota without room for a surge", around: quotaOf("pods: 3"), before: fields{"replicas: 3" + onlySurge, plain},
			after: fields{"replicas: 3" + onlySurge, updated}},
		{name: "a quota with room after a pod has left", around: quotaOf("pods: 3"),
			before: fields{"replicas: 3" + noSurge, plain}, after: fields{"replicas: 3" + noSurge, updated}},
		{name: "a quota that demands requests", around: quotaOf("requests.cpu: 4"), before: fields{"replicas: 2", oneCPU},
			after: fields{"replicas: 2", updated}},
		{name: "a quota of claims", kind: "StatefulSet", around: quotaOf("persistentvolumeclaims: 0"), after: fields{"replicas: 1" + oneVolume, plain}},
		{
			name:   "above a LimitRange",
			around: limitsOf("max: {cpu: 1500m}"),
			before: fields{"replicas: 1", oneCPU}, after: fields{"replicas: 1", strings.Replace(newCPU, `"1"`, `"2"`, 1)},
		},
		// Admission
		{name: "PodSecurity", before: fields{"replicas: 2", plain}, after: fields{"replicas: 2", "hostPID: true\n      " + updated}},
		{name: "a missing ServiceAccount", before: fields{"replicas: 2", plain}, after: fields{"replicas: 2", "serviceAccountName: robot\n      " + updated}},
		{
			name: "a ServiceAccount of the same change", before: fields{"replicas: 2", plain},
			after: fields{"replicas: 2", "serviceAccountName: robot\n      " + updated},
			with:  "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: robot}",
		},
		{name: "a missing PriorityClass", before: fields{"replicas: 2", plain}, after: fields{"replicas: 2", "priorityClassName: high\n      " + updated}},
		{name: "a policy that refuses ReplicaSets", before: two, after: fields{"replicas: 2", strings.Replace(updated, "app:v2", "unwanted:v2", 1)}},
		{name: "a policy that refuses pods", before: fields{"replicas: 2", plain},
			after: fields{"replicas: 2", strings.Replace(updated, "app:v2", "forbidden:v2", 1)}},
		// What containers need
		{name: "a missing Secret", before: fields{"replicas: 2", plain},
			after: fields{"replicas: 2", strings.Replace(updated, "}]", ", envFrom: [{secretRef: {name: keys}}]}]", 1)}},
		{name: "an optional Secret", before: fields{"replicas: 2", plain},
			after: fields{"replicas: 2",
				strings.Replace(updated, "}]", ", envFrom: [{secretRef: {name: keys, optional: true}}]}]", 1)}},
		{name: "a missing ConfigMap", before: fields{"replicas: 3", plain},
			after: fields{"replicas: 3", mounting("configMap: {name: settings}")}},
		{
			name: "a ConfigMap of the same change", before: fields{"replicas: 3", plain},
			after: fields{"replicas: 3", mounting("configMap: {name: settings}")},
			with:  "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}",
		},
		{
			name: "a missing key", around: login, before: fields{"replicas: 2", plain},
			after: fields{"replicas: 2", strings.Replace(updated, "}]", ", env: [{name: USER, valueFrom: {secretKeyRef: {name: login, key: user}}}]}]", 1)},
		},
		{
			name: "an optional key and one that exists", around: login, before: fields{"replicas: 2", plain},
			after: fields{"replicas: 2", `containers:
      - name: app
        image: app:v2
        env:
        - {name: USER, valueFrom: {secretKeyRef: {name: login, key: user, optional: true}}}
        - {name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}`},
		},
		{
			name: "a file without its key", around: login, before: fields{"replicas: 2", plain},
			after: fields{"replicas: 2", mounting("secret: {secretName: login, items: [{key: user, path: user}]}")},
		},
		{
			name: "a key of the same change", around: login, before: fields{"replicas: 2", plain},
			after: fields{"replicas: 2", strings.Replace(updated, "}]", ", env: [{name: USER, valueFrom: {secretKeyRef: {name: login, key: user}}}]}]", 1)},
			with:  strings.Replace(login, "password", "user", 1),

			notChecked: "not checked: the effect of changed fields: Secret login (new key user)\n",
		},
		// Volumes
		{name: "a missing claim", before: fields{"replicas: 1", plain},
			after: fields{"replicas: 1", withClaim + updated}},
		{name: "no StorageClass", kind: "StatefulSet", after: fields{"replicas: 2" + oneVolume, plain}},
		{
			name:   "a volume on another node",
			before: fields{"replicas: 1\n  strategy: {type: Recreate}", onNodeA + withClaim + plain},
			after:  fields{"replicas: 1\n  strategy: {type: Recreate}", onNodeB + withClaim + updated},
			around: `apiVersion: v1
kind: PersistentVolume
metadata: {name: NAMESPACE}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: ""
  local: {path: /data}
  claimRef: {namespace: NAMESPACE, name: data}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [NAMESPACE-node-a]}]}]}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`,
		},
		{
			name:   "a volume for one pod only",
			before: fields{"replicas: 1" + onlySurge, withClaim + plain},
			after:  fields{"replicas: 1" + onlySurge, withClaim + updated},
			around: `apiVersion: v1
kind: PersistentVolume
metadata: {name: NAMESPACE}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOncePod]
  storageClassName: ""
  nfs: {server: nfs, path: /data}
  claimRef: {namespace: NAMESPACE, name: data}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: "", accessModes: [ReadWriteOncePod], resources: {requests: {storage: 1Gi}}}`,
		},
		// Where pods may run
		{name: "one pod per node and a surge", before: fields{"replicas: 2" + onlySurge, onePerNode + plain},
			after: fields{"replicas: 2" + onlySurge, onePerNode + updated}},
		{name: "one pod per node without a surge", before: fields{"replicas: 2" + noSurge, onePerNode + plain},
			after: fields{"replicas: 2" + noSurge, onePerNode + updated}},
		{name: "a label that no node has", before: fields{"replicas: 2", plain}, after: fields{"replicas: 2", "nodeSelector: {disk: fast}\n      " + updated}},
		{
			name: "beside pods that do not exist", before: fields{"replicas: 2", plain},
			after: fields{"replicas: 2", `affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: cache}}}
      ` + updated},
		},
		{
			name: "an uneven spread", before: fields{"replicas: 2", oneCPU},
			after: fields{"replicas: 4", `nodeSelector: {kubernetes.io/hostname: NAMESPACE-node-a}
      topologySpreadConstraints: [{maxSkew: 1, minDomains: 2, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: app}}}]
      ` + updated},
		},
		{
			name: "a spread that counts a node with a taint", before: two,
			after: fields{"replicas: 4", `topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: app}}}
      ` + updated},
		},
		{
			name: "a spread of each version", before: two,
			after: fields{"replicas: 2", `topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: zone
        nodeTaintsPolicy: Honor
        whenUnsatisfiable: DoNotSchedule
        matchLabelKeys: [pod-template-hash]
        labelSelector: {matchLabels: {app: app}}
      ` + updated},
		},
		{name: "a taint", before: fields{"replicas: 1", plain},
			after: fields{"replicas: 1", "nodeSelector: {kubernetes.io/hostname: NAMESPACE-node-c}\n      " + updated}},
		{name: "a taint that is tolerated", before: fields{"replicas: 1", plain},
			after: fields{"replicas: 1",
				"tolerations: [{key: dedicated, operator: Exists}]\n      nodeSelector: {kubernetes.io/hostname: NAMESPACE-node-c}\n      " + updated}},
		{
			name: "a port of the nodes",
			before: fields{"replicas: 2" + onlySurge,
				strings.Replace(plain, "}]", ", ports: [{containerPort: 80, hostPort: 80}]}]", 1)},
			after: fields{"replicas: 2" + onlySurge, strings.Replace(updated, "}]", ", ports: [{containerPort: 80, hostPort: 80}]}]", 1)},
		},
		// Jobs
		{name: "a new Job", kind: "Job", after: fields{"completions: 2", `restartPolicy: Never
      containers: [{name: app, image: ends}]`}},
		{name: "a Job without its Secret", kind: "Job", after: fields{"completions: 2", `restartPolicy: Never
      containers: [{name: app, image: ends, envFrom: [{secretRef: {name: keys}}]}]`}},
		// And more of each
		{name: "one ReplicaSet allowed", around: quotaOf("count/replicasets.apps: 1"), before: two, after: fields{"replicas: 2", updated}},
		{name: "a quota for best effort", around: strings.Replace(quotaScope, "%s", "BestEffort", 1),
			before: fields{"replicas: 2", oneCPU}, after: fields{"replicas: 2", updated}},
		{name: "a missing RuntimeClass", before: two, after: fields{"replicas: 2", "runtimeClassName: gvisor\n      " + updated}},
		{
			name: "an overhead",
			with: `apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: NAMESPACE}
handler: runc
overhead: {podFixed: {cpu: 1500m}}`,
			before: fields{"replicas: 2", oneCPU},
			after:  fields{"replicas: 2", "runtimeClassName: NAMESPACE\n      " + newCPU},
		},
		{name: "limits of the pod", before: two, after: fields{"replicas: 6", "resources: {limits: {cpu: 1}}\n      " + updated}},
		{name: "defaults of a LimitRange", around: limitsOf("defaultRequest: {cpu: 1}, default: {cpu: 1}"),
			before: two, after: fields{"replicas: 6", updated}},
		{name: "a request above the default limit", around: limitsOf("default: {cpu: 500m}"), before: two,
			after: fields{"replicas: 2", strings.Replace(updated, "}]", ", resources: {requests: {cpu: 1}}}]", 1)}},
		{name: "another scheduler", before: two, after: fields{"replicas: 2", "schedulerName: mine\n      " + updated}},
		{name: "a device claim", before: two, after: fields{"replicas: 2", "resourceClaims: [{name: gpu, resourceClaimName: gpu}]\n      " + updated}},
		{name: "a broken version and a fix", before: fields{"replicas: 3", broken}, after: fields{"replicas: 3", updated}},
		{name: "pods with the names of the old ones", kind: "StatefulSet", before: two, after: fields{"replicas: 2", updated}},
		{name: "a broken set and a fix", kind: "StatefulSet", before: fields{"replicas: 3", broken}, after: fields{"replicas: 3", updated}},
		{name: "an agent without room", kind: "DaemonSet", around: other("app: other", strings.ReplaceAll(oneCPU, `"1"`, "1500m")),
			before: fields{"minReadySeconds: 0", plain}, after: fields{"minReadySeconds: 0", newCPU}},
		{
			name: "a neighbor that wants to be alone",
			around: other("app: other", `affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: pool, labelSelector: {matchLabels: {tier: front}}}
      `+plain),
			before: fields{"replicas: 1", onNodeB + plain},
			after:  fields{"replicas: 2", onNodeB + updated},
		},
		{name: "paused", before: two, after: fields{"replicas: 2\n  paused: true", updated}},
		{name: "a Job with a deadline and no room", kind: "Job",
			after: fields{"activeDeadlineSeconds: 10",
				"restartPolicy: Never\n      containers: [{name: app, image: ends, resources: {requests: {cpu: 3}}}]"}},
	}
}

// manifest returns the workload as it is before or after the change.
func (o obstacle) manifest(w fields) string {
	apiVersion, selector := "apps/v1", "\n  selector: {matchLabels: {app: app}}"
	kind := o.kind
	switch kind {
	case "":
		kind = "Deployment"
	case "Job":
		apiVersion, selector = "batch/v1", ""
	}
	if !strings.Contains(w.pod, "nodeSelector: {kubernetes.io/hostname") {
		w.pod = strings.Replace("nodeSelector: {pool: NAMESPACE}\n      "+w.pod,
			"nodeSelector: {pool: NAMESPACE}\n      nodeSelector: {", "nodeSelector: {pool: NAMESPACE, ", 1)
	}
	return fmt.Sprintf(`apiVersion: %s
kind: %s
metadata: {name: app}
spec:
  %s%s
  template:
    metadata: {labels: {app: app}}
    spec:
      terminationGracePeriodSeconds: 1
      %s
`, apiVersion, kind, w.spec, selector, w.pod)
}

// TestObstacles previews changes in which something gets in the way. The tool asks a real API
// server with its default admission plugins. Then the scheduler and the controllers of Kubernetes
// show whether the change ends, and how many pods there are on the way.
func TestObstacles(t *testing.T) {
	t.Parallel()
	c := testenv.Start(t, testenv.DefaultAdmission)
	kubectl := newKubectl(t, c)
	var all []*corev1.Node
	for i := range len(obstacles()) + len(drains()) {
		for _, name := range []string{"a", "b", "c"} {
			node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprintf("obstacle%d-node-%s", i, name)}}
			node.Labels = map[string]string{"pool": fmt.Sprintf("obstacle%d", i), "zone": name, corev1.LabelHostname: node.Name}
			node.Status.Allocatable = corev1.ResourceList{"cpu": resource.MustParse("2"), "memory": resource.MustParse("4Gi"), "pods": resource.MustParse("20")}
			node.Status.Capacity = node.Status.Allocatable
			if name == "c" {
				node.Spec.Taints = []corev1.Taint{{Key: "dedicated", Value: "db", Effect: corev1.TaintEffectNoSchedule}}
			}
			all = append(all, node)
		}
	}
	c.AddKubelets(map[string]components.Behavior{
		"":     {Pull: time.Second, Ready: 5 * time.Second, Stop: time.Second},
		"ends": {Pull: time.Second, Run: 5 * time.Second},

		"unready:v1": {Pull: time.Second, NeverReady: true, Stop: time.Second},
	}, all...)
	c.RunScheduler()
	c.RunKubernetes("deployment-controller", "replicaset-controller", "statefulset-controller", "daemonset-controller",
		"job-controller", "garbage-collector-controller",
		"serviceaccount-controller", "resourcequota-controller", "disruption-controller", "persistentvolume-binder-controller")
	if _, err := kubectl.run(refusingPolicy, "apply", "-f", "-"); err != nil {
		t.Fatal(err)
	}
	tool := buildTool(t)
	t.Run("changes", func(t *testing.T) {
		for i, o := range obstacles() {
			t.Run(o.name, func(t *testing.T) {
				t.Parallel()
				o.compare(t, c, kubectl, tool, fmt.Sprintf("obstacle%d", i))
			})
		}
		for i, d := range drains() {
			t.Run("drain "+d.name, func(t *testing.T) {
				t.Parallel()
				d.compare(t, c, kubectl, tool, fmt.Sprintf("obstacle%d", len(obstacles())+i))
			})
		}
	})
}

// refusingPolicy accepts Deployments, and then refuses their pods or their ReplicaSets.
const refusingPolicy = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: replicasets}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [replicasets]}]}
  validations: [{expression: "object.spec.template.spec.containers.all(c, !c.image.startsWith('unwanted'))", message: this image is unwanted}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: replicasets}
spec: {policyName: replicasets, validationActions: [Deny]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: images}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}
  validations: [{expression: "object.spec.containers.all(c, !c.image.startsWith('forbidden'))", message: this image is forbidden}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: images}
spec: {policyName: images, validationActions: [Deny]}
`

// outcome is what is compared.
type outcome struct {
	isDone          bool
	lowest, highest int
}

// agreesWith reports whether the cluster shows what was expected. The ReplicaSets of a Deployment
// work at the same time: there may be one pod too many for a moment.
func (o outcome) agreesWith(want outcome) bool {
	return o == want || o == outcome{want.isDone, want.lowest, want.highest + 1}
}

func apply(t *testing.T, kubectl kubectl, namespace, manifests string) {
	t.Helper()
	manifests = strings.ReplaceAll(manifests, "NAMESPACE", namespace)
	if _, err := kubectl.run(manifests, "apply", "--namespace", namespace, "-f", "-"); err != nil {
		t.Fatal(err)
	}
}

// awaitSurroundings waits until the quotas have a status, and the other Deployments have their pods.
func awaitSurroundings(t *testing.T, c *testenv.Cluster, namespace string) {
	t.Helper()
	ctx, here := t.Context(), client.InNamespace(namespace)
	err := await.Until(time.Second, veryQuiet, func() string {
		quotas, deployments := &corev1.ResourceQuotaList{}, &appsv1.DeploymentList{}
		if err := errors.Join(c.List(ctx, quotas, here), c.List(ctx, deployments, here)); err != nil {
			return err.Error()
		}
		for _, quota := range quotas.Items {
			if len(quota.Status.Used) < len(quota.Spec.Hard) {
				return "the quota " + quota.Name + " is not counted"
			}
		}
		for _, d := range deployments.Items {
			if d.Status.ReadyReplicas < *d.Spec.Replicas {
				return fmt.Sprintf("%s has %d ready pods", d.Name, d.Status.ReadyReplicas)
			}
		}
		return ""
	})
	if err != nil {
		t.Fatal(err)
	}
}

func (o obstacle) compare(t *testing.T, c *testenv.Cluster, kubectl kubectl, tool, namespace string) {
	pods := follow(t, c, namespace)
	if strings.Contains(o.name, "PodSecurity") {
		if _, err := kubectl.run("", "label", "namespace", namespace, "pod-security.kubernetes.io/enforce=baseline"); err != nil {
			t.Fatal(err)
		}
	}
	if o.around != "" {
		apply(t, kubectl, namespace, o.around)
		awaitSurroundings(t, c, namespace)
	}
	if o.before.pod != "" {
		apply(t, kubectl, namespace, o.manifest(o.before))
		pods.settle(t, o.before)
	}
	change := o.manifest(o.after)
	if o.with != "" {
		change += "---\n" + o.with
	}
	change = strings.ReplaceAll(change, "NAMESPACE", namespace)
	want, picture := previewObstacle(t, kubectl, tool, namespace, change, o.notChecked)

	pods.reset()
	apply(t, kubectl, namespace, change)
	objects, err := snapshot.New(time.Now()).Apply(namespace, []byte(change))
	if err != nil {
		t.Fatal(err)
	}
	workload := objects[0].(client.Object)
	applied := time.Now() // kubectl may have needed a while
	err = pods.await(veryQuiet, func() string {
		if err := c.Get(t.Context(), client.ObjectKeyFromObject(workload), workload); err != nil {
			t.Fatal(err)
		}
		got := pods.outcome()
		got.isDone = workloads.Status(workload).Done
		switch {
		case !got.agreesWith(want):
			return fmt.Sprintf("the forecast is %+v, and the cluster shows %+v", want, got)
		case min(pods.quietFor(), time.Since(applied)) <= quiet:
			return "the pods may still change"
		}
		return ""
	})
	if err != nil {
		state, _ := kubectl.run("", "get", "events,pods", "--namespace", namespace)
		t.Errorf("%v\n%s\n%s", err, picture, state)
	}
}

// previewObstacle returns the forecast of the tool.
func previewObstacle(t *testing.T, kubectl kubectl, tool, namespace, change, notChecked string) (_ outcome, picture string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "change.yaml")
	if err := os.WriteFile(file, []byte(change), 0o600); err != nil {
		t.Fatal(err)
	}
	command := exec.Command(tool, "preview", "-f", file, "--kubeconfig", kubectl.kubeconfig, "--namespace", namespace, "-o", "json")
	var stderr strings.Builder
	command.Stderr = &stderr
	output, err := runPreview(command)
	var exit *exec.ExitError
	var data struct {
		Done                  bool
		Reasons               []string
		MinAvailable, MaxPods int
	}
	if err != nil && (!errors.As(err, &exit) || exit.ExitCode() != 1) {
		t.Fatalf("%v\n%s", err, stderr.String())
	}
	if err := json.Unmarshal(output, &data); err != nil {
		t.Fatalf("%v\n%s%s", err, output, stderr.String())
	}
	if data.Done != (err == nil) {
		t.Errorf("done is %t, and the exit status is %v", data.Done, err)
	}
	if data.Done && stderr.String() != notChecked {
		t.Errorf("a smooth forecast says %q, want %q", stderr.String(), notChecked)
	}
	return outcome{data.Done, data.MinAvailable, data.MaxPods}, strings.Join(data.Reasons, "\n") + "\n" + stderr.String()
}

// mounting returns the updated pod with a volume. The kubelet ignores a volume without a mount.
func mounting(source string) string {
	return "volumes: [{name: files, " + source + "}]\n      " +
		`containers: [{name: app, image: "app:v2", volumeMounts: [{name: files, mountPath: /files}]}]`
}
