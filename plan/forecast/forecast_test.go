package forecast_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
)

var noon = time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)

const web = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: app, image: "web:1"}]}
`

const newWeb = `
      serviceAccountName: robot
      containers: [{name: app, image: "web:2", env: [{name: KEY, valueFrom: {secretKeyRef: {name: keys, key: k}}}]}]
`

// change returns the manifest with another template.
func change(spec string) string {
	before, _, _ := strings.Cut(web, "    spec: {containers")
	return before + "    spec:" + spec
}

func decode(t testing.TB, manifests string) []plan.Object {
	t.Helper()
	objects, err := snapshot.New(noon).Apply("", []byte(manifests))
	if err != nil {
		t.Fatal(err)
	}
	return objects
}

// running returns a cluster in which these manifests run.
func running(t testing.TB, manifests string) *snapshot.Cluster {
	t.Helper()
	cluster, err := forecast.Running(noon, decode(t, manifests)...)
	if err != nil {
		t.Fatal(err)
	}
	return cluster
}

func rollOut(t testing.TB, cluster *snapshot.Cluster, manifests string, options forecast.Options) *forecast.Forecast {
	t.Helper()
	objects, err := cluster.Apply("", []byte(manifests))
	if err != nil {
		t.Fatal(err)
	}
	forecasts, err := forecast.Rollout(cluster, objects, options)
	if err != nil {
		t.Fatal(err)
	}
	return forecasts[0]
}

// The API server decides on the first new pod, and all others follow.
func TestAdmit(t *testing.T) {
	asked := 0
	for _, test := range []struct {
		name, change string
		admit        func(pod *corev1.Pod) (string, error)
		end          string // nothing: the rollout ends
		assumption   string
	}{
		{name: "admitted", change: change(newWeb), admit: func(*corev1.Pod) (string, error) { return "", nil }, assumption: "Secret default/keys exists"},
		{
			name: "refused", change: change(newWeb), end: "violates PodSecurity",
			admit: func(pod *corev1.Pod) (string, error) {
				return fmt.Sprintf("pods %q is forbidden: violates PodSecurity", pod.Name), nil
			},
		},
		{
			name: "a container that a webhook adds needs too much", change: change(newWeb), end: "can allocate at most 4",
			admit: func(pod *corev1.Pod) (string, error) {
				pod.Spec.Containers = append(pod.Spec.Containers, corev1.Container{Name: "proxy", Image: "proxy", Resources: corev1.ResourceRequirements{
					Requests: corev1.ResourceList{"cpu": *quantity("100")},
				}})
				return "", nil
			},
		},
		{
			name: "nobody may ask", change: change(newWeb), assumption: "ServiceAccount default/robot exists",
			admit: func(*corev1.Pod) (string, error) { return "", errors.New("you may not create pods") },
		},
		{
			name: "a ServiceAccount of the same change", change: change(newWeb) + "---\napiVersion: v1\nkind: ServiceAccount\nmetadata: {name: robot}\n",
			admit: func(pod *corev1.Pod) (string, error) {
				if pod.Spec.ServiceAccountName != "" {
					return "the ServiceAccount does not exist", nil
				}
				return "", nil
			},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			asked = 0
			cluster := running(t, web+"---\napiVersion: v1\nkind: Node\nmetadata: {name: small}\nstatus: {allocatable: {cpu: 4, memory: 8Gi, pods: 99}}\n")
			f := rollOut(t, cluster, test.change, forecast.Options{Admit: func(obj plan.Object) (plan.Object, string, error) {
				pod, isPod := obj.DeepCopyObject().(*corev1.Pod)
				if !isPod {
					return obj, "", nil
				}
				asked++
				refusal, err := test.admit(pod)
				return pod, refusal, err
			}})
			if asked != 1 {
				t.Errorf("the API server was asked %d times", asked)
			}
			if (f.End.State == why.Done) != (test.end == "") || !strings.Contains(f.End.Summary, test.end) {
				t.Errorf("the end is %+v", f.End)
			}
			if assumptions := strings.Join(f.Assumptions, "\n"); !strings.Contains(assumptions, test.assumption) {
				t.Errorf("the assumptions are %s", assumptions)
			}
		})
	}
}

// The API server may accept a workload, and refuse the objects between it and its pods.
func TestAdmitBetween(t *testing.T) {
	const report = "apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: report}\nspec:\n  schedule: \"* * * * *\"\n" +
		"  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: report}]}}}}\n"
	for refused, manifest := range map[string]string{"ReplicaSet": strings.Replace(web, "web:1", "web:2", 1), "Job": report} {
		asked := 0
		f := rollOut(t, running(t, web), manifest, forecast.Options{Admit: func(obj plan.Object) (plan.Object, string, error) {
			if plan.KindOf(obj).Kind != refused {
				return obj, "", nil
			}
			asked++
			return nil, fmt.Sprintf("%ss %q is forbidden: ValidatingAdmissionPolicy 'p' with binding 'p' denied request: no", strings.ToLower(refused), obj.GetName()), nil
		}})
		if want := fmt.Sprintf(`policy p denies the %s: "no" (FailedCreate)`, refused); f.End.Summary != want || f.End.State != why.Stuck || asked != 1 {
			t.Errorf("asked %d times: got %+v, want %s", asked, f.End, want)
		}
	}
}

// A user who may create nothing gets one warning.
func TestAdmitWithoutRights(t *testing.T) {
	f := rollOut(t, running(t, web), strings.Replace(web, "web:1", "web:2", 1), forecast.Options{Admit: func(obj plan.Object) (plan.Object, string, error) {
		return nil, "", errors.New("you may not create " + plan.KindOf(obj).Kind)
	}})
	if len(f.Assumptions) != 1 || !strings.Contains(f.Assumptions[0], "you may not create Pod") {
		t.Errorf("%q", f.Assumptions)
	}
}

// The new pods of a StatefulSet have the names of the old ones, which still exist in the cluster.
func TestAdmitSameNames(t *testing.T) {
	set := strings.Replace(web, "Deployment", "StatefulSet", 1)
	cluster := running(t, set)
	f := rollOut(t, cluster, strings.Replace(set, "web:1", "web:2", 1), forecast.Options{Admit: func(obj plan.Object) (plan.Object, string, error) {
		if cluster.Find(plan.RefTo(obj)) != nil {
			return nil, fmt.Sprintf("pods %q already exists", obj.GetName()), nil
		}
		return obj, "", nil
	}})
	if f.End.State != why.Done {
		t.Error(f)
	}
}

// New pods of the old version need the keys that the new version no longer names.
func TestKeysOfOldVersion(t *testing.T) {
	set := strings.NewReplacer("Deployment", "StatefulSet", "replicas: 3", "replicas: 2\n  podManagementPolicy: Parallel\n  updateStrategy: {rollingUpdate: {partition: 9}}").Replace(web)
	withKey := func(key string) string {
		return strings.Replace(set, `"web:1"`, `"web:1", env: [{name: KEY, valueFrom: {secretKeyRef: {name: keys, key: `+key+`}}}]`, 1)
	}
	keys := func(plan.Ref) ([]string, error) { return []string{"new"}, nil }
	f := rollOut(t, running(t, withKey("old")), strings.Replace(withKey("new"), "replicas: 2", "replicas: 3", 1), forecast.Options{Keys: keys})
	if f.End.State != why.Stuck || !strings.Contains(f.End.Summary, "no key old") {
		t.Errorf("%s\n%s", f, f.Assumptions)
	}
}

func quantity(amount string) *resource.Quantity { return new(resource.MustParse(amount)) }

// A smooth forecast assumes nothing. Otherwise the assumption names the object.
func TestAssumptions(t *testing.T) {
	const autoscaler = "\n---\napiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: web}\n" +
		"spec: {minReplicas: 2, maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}\n"
	const disk = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: db}\nspec:\n  replicas: 1\n  selector: {matchLabels: {app: db}}\n" +
		"  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: db}]}}\n" +
		"  volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]\n"
	probed := func(period int) string {
		return fmt.Sprintf("\n      containers: [{name: app, image: \"web:2\", readinessProbe: {}, livenessProbe: {periodSeconds: %d}}]\n", period)
	}
	slow := change("\n      containers: [{name: app, image: \"web:1\", readinessProbe: {}}]\n") // it takes some seconds
	for _, test := range []struct{ name, base, change, want string }{
		{"another image", web, strings.Replace(web, "web:1", "web:2", 1), ""},
		{"an autoscaler that stays out of it", web + autoscaler, strings.Replace(web, "web:1", "web:2", 1), ""},
		{"an autoscaler", web + autoscaler, strings.Replace(web, "replicas: 3", "replicas: 2", 1), "how HorizontalPodAutoscaler default/web will scale"},
		{"an autoscaler of the same change", web, strings.Replace(web, "replicas: 3", "replicas: 1", 1) + autoscaler, "how HorizontalPodAutoscaler default/web will scale"},
		{"a Secret that nobody has read", web, change(newWeb), "Secret default/keys exists"},
		{"a StorageClass that nobody has read", web, disk, "StorageClass fast exists (the input has no complete list of StorageClasses"},
		{"a StorageClass that is used", web + "\n---\n" + disk, strings.Replace(disk, "replicas: 1", "replicas: 2", 1), ""},
		{"a probe that is too hasty", slow, change(probed(1)), "passes its livenessProbe within 3s"},
		{"a patient probe", slow, change(probed(10)), ""},
		{"a sysctl", web, change("\n      securityContext: {sysctls: [{name: kernel.msgmax, value: \"9\"}]}\n      containers: [{name: app, image: web:2}]\n"), "the kubelets allow the unsafe sysctl kernel.msgmax"},
		{"a safe sysctl", web, change("\n      securityContext: {sysctls: [{name: net.ipv4.tcp_syncookies, value: \"1\"}]}\n      containers: [{name: app, image: web:2}]\n"), ""},
	} {
		f := rollOut(t, running(t, test.base), test.change, forecast.Options{})
		got := strings.Join(f.Assumptions, "\n")
		if (got == "") != (test.want == "") || !strings.Contains(got, test.want) {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
		if data, err := json.Marshal(f); err != nil || !strings.Contains(string(data), test.want) {
			t.Errorf("%s: %v\n%s", test.name, err, data)
		}
	}
}

// Pods with a higher priority take the room of others, also in other namespaces.
func TestPreemption(t *testing.T) {
	const low = "---\napiVersion: scheduling.k8s.io/v1\nkind: PriorityClass\nmetadata: {name: low}\nvalue: 1\n"
	high := strings.NewReplacer("low", "high", "value: 1", "value: 9").Replace(low)
	const node = "---\napiVersion: v1\nkind: Node\nmetadata: {name: small}\nstatus: {allocatable: {cpu: 3, memory: 8Gi, pods: 99}}\n"
	const oneCPU = "\n      containers: [{name: app, image: web:1, resources: {requests: {cpu: 1}}}]\n"
	in := func(namespace, spec string) string {
		return strings.Replace(change(spec), "{name: web}", "{name: web, namespace: "+namespace+"}", 1)
	}
	cluster := running(t, in("other", "\n      priorityClassName: low"+oneCPU)+low+node)
	if f := rollOut(t, cluster, in("default", oneCPU), forecast.Options{}); f.End.State != why.Stuck {
		t.Errorf("there is no room: %s", f)
	}
	f := rollOut(t, cluster, in("default", "\n      priorityClassName: high"+oneCPU)+high, forecast.Options{})
	if assumptions := strings.Join(f.Assumptions, "\n"); f.End.State != why.Done || strings.Count(assumptions, "other/web-") != 3 {
		t.Errorf("%s\n%s", f, assumptions)
	}
}

// Manifests alone say what runs. Nobody knows the nodes, so they suit what runs on them.
func TestRunningWithoutNodes(t *testing.T) {
	const spread = `
      nodeSelector: {disk: fast}
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}
      containers: [{name: app, image: "web:1"}]
`
	cluster := running(t, change(spread))
	if answer := why.Explain(cluster, plan.Ref{Kind: "Deployment", Namespace: "default", Name: "web"}); answer.State != why.Done {
		t.Errorf("the workload should run: %s", answer)
	}
	if f := rollOut(t, cluster, change(strings.Replace(spread, "web:1", "web:2", 1)), forecast.Options{}); f.End.State != why.Done || len(f.Assumptions) > 0 {
		t.Errorf("%s\n%s", f, f.Assumptions)
	}
	if f := rollOut(t, cluster, change(strings.Replace(spread, "disk: fast", "disk: slow", 1)), forecast.Options{}); f.End.State != why.Done || len(f.Assumptions) != 1 {
		t.Errorf("%s\n%s", f, f.Assumptions)
	}
}

// A kubelet rejects pods that the scheduler has not placed, and each new one after them.
func TestRejectedPods(t *testing.T) {
	const node = "---\napiVersion: v1\nkind: Node\nmetadata: {name: small, labels: {kubernetes.io/os: linux}}\nstatus: {allocatable: {cpu: 4, memory: 8Gi, pods: 99}}\n"
	for spec, want := range map[string]string{
		"os: {name: linux}": "",
		"nodeName: small":   "",
		"nodeName: small\n      nodeSelector: {disk: fast}":      "does not have the label disk=fast",
		"nodeName: small\n      resources: {requests: {cpu: 5}}": "has no cpu left",
		"nodeName: small\n      hostNetwork: true":               "free ports",
		"os: {name: windows}":                                    "the OS field",
	} {
		f := rollOut(t, running(t, web+node), change("\n      "+spec+"\n      containers: [{name: app, image: \"web:2\", ports: [{containerPort: 80}]}]\n"), forecast.Options{})
		if (f.End.State == why.Done) != (want == "") || !strings.Contains(f.End.Summary, want) {
			t.Errorf("%s: got %+v, want %q", spec, f.End, want)
		}
	}
}

// A forecast ends although pods are replaced again and again.
func TestEndlessReplacement(t *testing.T) {
	node := "---\napiVersion: v1\nkind: Node\nmetadata: {name: old}\nspec: {taints: [{key: old, effect: NoExecute}]}\n"
	f := rollOut(t, running(t, web+"---\napiVersion: v1\nkind: Node\nmetadata: {name: new}\n"+node), change("\n      nodeName: old\n      containers: [{name: app, image: web:1}]\n"), forecast.Options{})
	if f.End.State == why.Done {
		t.Errorf("got %+v", f.End)
	}
}

// A CronJob without a time zone runs in that of kube-controller-manager.
func TestZone(t *testing.T) {
	report := func(schedule string) string {
		return "apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: report}\nspec:\n  schedule: \"" + schedule + "\"\n" +
			"  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: report}]}}}}\n"
	}
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		schedule   string
		zone       *time.Location
		want       string
		assumption bool
	}{
		{"30 14 * * *", nil, "2026-01-02 14:30 UTC", true},
		{"30 14 * * *", berlin, "2026-01-02 14:30 CET", false},
		{"30 * * * *", nil, "2026-01-02 12:30 UTC", false}, // the hours do not matter
	} {
		f := rollOut(t, running(t, web), report(test.schedule), forecast.Options{Zone: test.zone})
		if !strings.Contains(f.Summary(), test.want) || len(f.Assumptions) > 0 != test.assumption {
			t.Errorf("%s: got %q with the assumptions %q, want %s", test.schedule, f.Summary(), f.Assumptions, test.want)
		}
	}
}

// The pods of a bare ReplicaSet keep their template. Their images tell them apart.
func TestBareReplicaSet(t *testing.T) {
	bare := strings.NewReplacer("Deployment", "ReplicaSet").Replace(web)
	f := rollOut(t, running(t, bare), strings.NewReplacer("web:1", "web:2", "replicas: 3", "replicas: 5").Replace(bare), forecast.Options{})
	if picture := f.String(); !strings.Contains(picture, "tag 1 ###  tag 2 ##") {
		t.Error(picture)
	}
}
