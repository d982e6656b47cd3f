package why

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// These tests have statuses and events as real kubelets report them. Each runs for all kinds here.
var longRunning = []string{"Deployment", "StatefulSet", "DaemonSet"}

// deployed returns the workload web as its controller has created it at some time, with its
// revision. The workload is the first object, and its only pod the last. The pod is on node n1.
func deployed(t *testing.T, kind string, spec corev1.PodSpec, at time.Time) (all []plan.Object) {
	selector := &metav1.LabelSelector{MatchLabels: map[string]string{"app": "web"}}
	template := corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: selector.MatchLabels}, Spec: spec}
	workload := map[string]plan.Object{
		"Deployment":  &appsv1.Deployment{Spec: appsv1.DeploymentSpec{Selector: selector, Template: template}},
		"StatefulSet": &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{Selector: selector, Template: template}},
		"DaemonSet":   &appsv1.DaemonSet{Spec: appsv1.DaemonSetSpec{Selector: selector, Template: template}},
	}[kind]
	workload.SetNamespace("shop")
	workload.SetName("web")
	c := sim.New(sim.Options{Start: at, Nodes: 1})
	c.SetImage("", components.Behavior{Pull: time.Hour})
	for _, kind := range workloads.All() {
		c.AddHost(kind)
	}
	if _, err := c.Create(workload); err != nil {
		t.Fatal(err)
	}
	c.Advance(time.Second)
	state := c.State()
	for _, kind := range []string{kind, "ReplicaSet", "ControllerRevision", "Pod"} {
		for _, obj := range state.List(kind, "") {
			all = append(all, obj.DeepCopyObject().(plan.Object))
		}
	}
	pod := all[len(all)-1].(*corev1.Pod)
	pod.Spec.NodeName, pod.Spec.Affinity = "n1", nil
	return all
}

// kubeletCase is the only pod of a workload. Times are minutes before evidenceTime.
type kubeletCase struct {
	age            float64
	pod, container string   // fields of the spec
	status         string   // fields of the status
	others         []string // an event about Pod/web is about the pod
	node           string   // the Ready condition of the node, if it is not long True
	log            string
	says, never    string // regular expressions for the whole answer
}

func unreadySince(minutes float64) string {
	return fmt.Sprintf("conditions: [{type: Ready, status: 'False', lastTransitionTime: %q}]", minutesAgo(minutes))
}

func runningSince(minutes float64) string {
	return fmt.Sprintf("[{name: app, state: {running: {startedAt: %q}}}]", minutesAgo(minutes))
}

func neverReady(minutes float64) string {
	return "phase: Running, " + unreadySince(minutes) + ", containerStatuses: " + runningSince(minutes)
}

func creating(minutes float64) string {
	return "phase: Pending, " + unreadySince(minutes) + ", containerStatuses: [{name: app, state: {waiting: {reason: ContainerCreating}}}]"
}

func warningYAML(reason, message string, minutes float64) string {
	return eventYAML("Pod/web", "Warning "+reason, message, 1, minutes, minutes)
}

func timeCases() map[string]kubeletCase {
	const probe, hook = "readinessProbe: {httpGet: {port: 80}},", "lifecycle: {postStart: {exec: {command: [register]}}},"
	const withInit = "initContainers: [{name: app0, image: a}],"
	refused := []string{warningYAML("Unhealthy", "Readiness probe failed: dial tcp 10.0.0.1:80: connect: connection refused", 0)}
	started := func(minutes float64) []string {
		return []string{eventYAML("Pod/web", "Normal Started", "Started container app", 1, minutes, minutes)}
	}
	initializing := func(minutes float64) string {
		return "phase: Pending, initContainerStatuses: " + strings.Replace(runningSince(minutes), "app", "app0", 1)
	}
	silent := func(minutes float64) string {
		return fmt.Sprintf("status: Unknown, lastTransitionTime: %q", minutesAgo(minutes))
	}
	lease := func(node string, minutes float64) string {
		return fmt.Sprintf(`{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: %s, namespace: kube-node-lease},
  spec: {renewTime: %q}}`, node, strings.Replace(minutesAgo(minutes), "Z", ".000000Z", 1))
	}
	marked := func(minutes float64) string {
		return "phase: Running, " + unreadySince(minutes) + ", containerStatuses: [{name: app, ready: true, state: {running: {}}}]"
	}
	return map[string]kubeletCase{
		"a slow start": {
			age: 4.5, container: probe, status: neverReady(4.5), others: refused,
			says: "^On its way: the readiness probe",
		},
		"a start that hangs": {
			age: 5.5, container: probe, status: neverReady(5.5), others: refused,
			says: "^Stuck: the readiness probe",
		},
		"a pod that was ready": {
			age: 4, container: probe, status: "phase: Running, " + unreadySince(2) + ", containerStatuses: " + runningSince(4),
			says: "^Stuck",
		},
		"a probe of another port": {
			age: 2, container: probe + "ports: [{containerPort: 81}],", status: neverReady(2), others: refused,
			says: "^Stuck.*declares port 81",
		},
		"a start that waits for a Service without pods": {
			age: 2, container: probe, status: neverReady(2), log: "cannot connect to db:5432",
			others: []string{`{apiVersion: v1, kind: Service, metadata: {name: db, namespace: shop}, spec: {ports: [{port: 2}]}}`},
			says:   "^Stuck.*cannot reach db:5432", never: "slow",
		},
		"a slow init container":        {age: 4, pod: withInit, status: initializing(4), says: "^On its way.*init container"},
		"an init container that hangs": {age: 6, pod: withInit, status: initializing(6), says: "^Stuck.*init container"},
		"a start after a long pull": {
			age: 8, container: probe, status: "phase: Running, " + unreadySince(8) + ", containerStatuses: " + runningSince(0.2),
			says: "^On its way", never: "does not say why",
		},
		"a slow hook":       {age: 3, container: hook, status: creating(3), others: started(3), says: "^On its way.*postStart"},
		"a hook that hangs": {age: 6, container: hook, status: creating(6), others: started(6), says: "^Stuck.*postStart"},
		"a node that may reboot": {
			age: 60, status: marked(1.5), node: silent(1.5), others: []string{lease("n1", 2.25), lease("n2", 0)},
			says: "^Unknown: node n1 .* for 2m15s", never: "changes the cluster",
		},
		"a silent node without its Lease": {age: 60, status: marked(0.25), node: silent(0.25), says: "^Unknown.*for more than 15s"},
		"a dead node":                     {age: 60, status: marked(2.5), node: silent(2.5), says: "^Stuck: node n1"},
	}
}

func contextCases() map[string]kubeletCase {
	const probe = "readinessProbe: {httpGet: {port: 80}},"
	const mount, emptyDir = "volumeMounts: [{name: v, mountPath: /data}],", "volumes: [{name: v, emptyDir: {}}],"
	const secretVolume = "volumes: [{name: v, secret: {secretName: cert, items: [{key: crt, path: crt}]}}],"
	const chown, denied = "chown: /data: Operation not permitted", "open /data/db: permission denied"
	user := func(id int) string { return fmt.Sprintf("securityContext: {runAsUser: %d},", id) }
	refused := warningYAML("Unhealthy", "Readiness probe failed: dial tcp 10.0.0.1:80: connect: connection refused", 0)
	noSecret := warningYAML("FailedMount", `MountVolume.SetUp failed for volume "v" : secret "cert" not found`, 1)
	noKey := warningYAML("FailedMount", `MountVolume.SetUp failed for volume "v" : references non-existent secret key: crt`, 1)
	secret := func(minutes float64) string {
		return fmt.Sprintf(`{apiVersion: v1, kind: Secret, metadata: {name: cert, namespace: shop, creationTimestamp: %q}, data: {crt: ''}}`,
			minutesAgo(minutes))
	}
	cannotStart := func(message string) string {
		return strings.Replace(crashing(128, ""), "exitCode", fmt.Sprintf("reason: StartError, message: %q, exitCode", message), 1)
	}
	execFails := func(problem string) (all []string) {
		for i := range 3 {
			message := fmt.Sprintf(`Liveness probe errored: failed to start exec "%064d": %s`, i, problem)
			all = append(all, warningYAML("Unhealthy", message, float64(i)))
		}
		return all
	}
	return map[string]kubeletCase{
		"chown without root": {
			age: 9, pod: emptyDir + user(1000), container: mount, status: crashing(1, ""), log: chown,
			says: "(?s)Only root.*runAsUser: 0", never: "fsGroup",
		},
		"chown without the capability": {
			age: 9, pod: emptyDir, container: mount + "securityContext: {capabilities: {drop: [ALL]}},", status: crashing(1, ""), log: chown,
			says: "drops the capability CHOWN", never: "fsGroup",
		},
		"a user may need a group": {age: 9, pod: emptyDir + user(1000), container: mount, status: crashing(1, ""), log: denied, says: "fsGroup"},
		"root needs no group":     {age: 9, pod: emptyDir + user(0), container: mount, status: crashing(1, ""), log: denied, never: "fsGroup"},
		"a claim on a hostPath volume": {
			age: 9, pod: "volumes: [{name: v, persistentVolumeClaim: {claimName: v}}]," + user(1000), container: mount,
			status: crashing(1, ""), log: denied,
			others: []string{
				`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: v, namespace: shop},
  spec: {volumeName: v}, status: {phase: Bound}}`,
				`{apiVersion: v1, kind: PersistentVolume, metadata: {name: v}, spec: {hostPath: {path: /srv}}, status: {phase: Bound}}`,
			},
			says: "is a hostPath volume", never: "fsGroup",
		},
		"a path outside the volume": {
			age: 9, pod: emptyDir + user(1000), container: mount, status: crashing(1, ""), log: "open /var/data/db: permission denied",
			never: "fsGroup",
		},
		"a script in a volume": {
			age: 9, pod: secretVolume, container: mount, status: cannotStart(`exec: "/data/run.sh": permission denied`),
			says: "(?s)not executable in volume v.*defaultMode", never: "image",
		},
		"a script that a volume lacks": {
			age: 9, pod: secretVolume, container: mount,
			status: cannotStart(`exec: "/data/run.sh": stat /data/run.sh: no such file or directory`),
			says:   "volume v has no executable", never: "image",
		},
		"a volume covers the token": {
			age: 9, pod: secretVolume, container: "volumeMounts: [{name: v, mountPath: /run/secrets}],",
			status: cannotStart(`error mounting "/token" to rootfs at "/var/run/secrets/kubernetes.io/serviceaccount": ` +
				`mkdir /run/containerd/1/rootfs/run/secrets/kubernetes.io: read-only file system: unknown`),
			says: "volume v at /run/secrets covers another mount",
		},
		"a probe that needs a login": {
			age: 9, container: probe, status: neverReady(9),
			others: []string{warningYAML("Unhealthy", "Readiness probe failed: HTTP probe failed with statuscode: 403", 0)},
			says:   "(?s)^Stuck.*403.*needs no login",
		},
		"a program that waits": {
			age: 9, container: probe, status: neverReady(9), log: "asking for a token\nnone is free, waiting",
			says: "log ends with: .none is free",
		},
		"a farewell is not quoted as the end": {
			age: 9, status: crashing(1, ""), log: "the license has expired\nexiting",
			says: "log says: .the license", never: "ends with",
		},
		"a program on loopback": {
			age: 9, container: probe, status: neverReady(9), others: []string{refused}, log: "Uvicorn running on http://localhost:80",
			says: "listens only on localhost:80",
		},
		"another port on loopback": {
			age: 9, container: probe, status: neverReady(9), others: []string{refused}, log: "admin listening on 127.0.0.1:81",
			says: "port 80 of the pod IP", never: "listens only",
		},
		"a healthy line": {
			age: 9, container: probe, status: neverReady(9), log: "failover is enabled\nloaded with 0 errors\nreplaying",
			says: "log ends with", never: "failover|errors",
		},
		"a probe that cannot run": {
			age: 9, status: readyFor(9, ""), others: execFails(`exec: "curl": executable file not found in $PATH`),
			says: "^Done.*but the liveness probe.*no executable curl", never: "Other signs",
		},
		"a Warning with a new ID each time": {age: 9, status: readyFor(9, ""), others: execFails("it is busy"), says: "(?s)^Done.*seen 3 times"},
		"an old event": {
			age: 3, pod: secretVolume, container: mount, status: creating(3), others: []string{noSecret},
			says: "^Stuck: Secret cert does not exist.*1m ago",
		},
		"a Secret that came late": {
			age: 3, pod: secretVolume, container: mount, status: creating(3), others: []string{noSecret, secret(0.5)},
			says: "^On its way.*exists now", never: "does not exist|Create",
		},
		"a key that came late": {
			age: 3, pod: secretVolume, container: mount, status: creating(3), others: []string{noKey, secret(60)},
			says: "^On its way: key crt .*exists now",
		},
		"a Secret that the kubelet does not find": {
			age: 9, pod: secretVolume, container: mount, status: creating(9), others: []string{noSecret, secret(60)},
			says: "^Stuck.*has existed for 1h",
		},
		"a volume that is not mounted": {
			age: 9, pod: strings.Replace(secretVolume, "cert", "gone", 1), status: creating(9), others: []string{secret(60)},
			says: "^Stuck", never: "gone",
		},
	}
}

func (c kubeletCase) explain(t *testing.T, kind string) *finding.Finding {
	var written corev1.Pod
	text := fmt.Sprintf("{spec: {%s containers: [{%s name: app, image: a}]}, status: {%s}}", c.pod, c.container, c.status)
	if err := yaml.UnmarshalStrict([]byte(text), &written); err != nil {
		t.Fatal(err)
	}
	all := deployed(t, kind, written.Spec, evidenceTime.Add(-time.Duration(c.age*float64(time.Minute))))
	pod := all[len(all)-1].(*corev1.Pod)
	pod.Status = written.Status
	node := strings.Replace(nodeYAML("n1", "", ""), "status: 'True'", cmp.Or(c.node, "status: 'True'"), 1)
	for i, other := range append(slices.Clip(c.others), node) {
		items, err := manifest.Items(manifest.Input{Data: []byte("# YAML\n" + other)})
		if err != nil {
			t.Fatal(err)
		}
		if event, isEvent := items[0].Object.(*corev1.Event); isEvent {
			event.Name, event.InvolvedObject.Name, event.InvolvedObject.UID = fmt.Sprint("event-", i), pod.Name, pod.UID
		}
		all = append(all, items[0].Object)
	}
	return explain(withLog(c.log).inquiry(snapshot.New(evidenceTime, settled(t, evidenceTime, all)...)), plan.RefTo(all[0]))
}

// settled brings the status of each workload up to date with its pods, the ReplicaSet first.
func settled(t *testing.T, now time.Time, all []plan.Object) []plan.Object {
	for i, obj := range slices.Backward(all) {
		if !objects.IsWorkload(obj) {
			continue
		}
		result, err := subject.PlanAt(Options{}.inquiry(snapshot.New(now, all...)), obj, now)
		if err != nil {
			t.Fatal(err)
		}
		for _, action := range result.Actions {
			if update, isStatus := action.(plan.UpdateStatus); isStatus && update.After.GetUID() == obj.GetUID() {
				all[i] = update.After
			}
		}
	}
	return all
}

func (c kubeletCase) check(t *testing.T) {
	for _, kind := range longRunning {
		answer := answerOf(c.explain(t, kind)).String()
		if !regexp.MustCompile(c.says).MatchString(answer) || c.never != "" && regexp.MustCompile(c.never).MatchString(answer) {
			t.Errorf("%s: want %q, and not %q:\n%s", kind, c.says, c.never, answer)
		}
	}
}

// TestTimeAlone: a slow start and a silent node are not Stuck within their limits, unless something
// else speaks against them. Until then, the answer names what it waits for.
func TestTimeAlone(t *testing.T) {
	for name, c := range timeCases() {
		t.Run(name, c.check)
	}
}

// TestContext: a message or a log counts only as far as the spec and newer objects agree.
func TestContext(t *testing.T) {
	for name, c := range contextCases() {
		t.Run(name, c.check)
	}
}

// TestRejectedPod: the pause of a controller after a rejected pod is no sign of a cure.
func TestRejectedPod(t *testing.T) {
	const rejected = `phase: Failed, reason: OutOfcpu, message: 'Pod was rejected: not enough cpu'`
	recovered := fmt.Sprintf("status: 'True', lastTransitionTime: %q", minutesAgo(1))
	for _, kind := range []string{"DaemonSet", "StatefulSet"} {
		for name, c := range map[string]kubeletCase{
			"just now":               {age: 0.5, says: "On its way"},
			"minutes ago":            {age: 4, says: "Stuck"},
			"before the node healed": {age: 4, node: recovered, says: "On its way"},
		} {
			c.status = rejected
			if answer := answerOf(c.explain(t, kind)).String(); !strings.HasPrefix(answer, c.says) {
				t.Errorf("%s, %s: %s", kind, name, answer)
			}
		}
	}
}

func TestProbeWithHost(t *testing.T) {
	refused := warningYAML("Unhealthy", "Readiness probe failed: dial tcp 127.0.0.1:80: connect: connection refused", 0)
	const local = "readinessProbe: {httpGet: {port: 80, host: localhost}},"
	for name, c := range map[string]kubeletCase{
		"HTTP":        {container: local, says: "^Stuck.*to the node", never: "othing listens"},
		"TCP":         {container: "readinessProbe: {tcpSocket: {port: 80, host: 127.0.0.1}},", says: "^Stuck.*to the node"},
		"a server":    {container: "readinessProbe: {tcpSocket: {port: 80, host: db}},", says: "(?s)^On its way.*host db", never: "pod IP"},
		"hostNetwork": {pod: "hostNetwork: true,", container: local, says: "^On its way", never: "sets host"},
		"hostPort":    {container: local + "ports: [{containerPort: 80, hostPort: 80}],", says: "^On its way", never: "sets host"},
	} {
		c.age, c.status, c.others = 3, neverReady(3), []string{refused}
		t.Run(name, c.check)
	}
	t.Run("liveness", kubeletCase{
		age: 9, container: strings.Replace(local, "readiness", "liveness", 1), status: crashing(137, ""),
		others: []string{strings.Replace(refused, "Readiness", "Liveness", 1)},
		says:   "(?s)^Stuck.*to the node", never: "othing listens|startupProbe",
	}.check)
}

// These probes may pass later, although something is not found.
func TestProbeThatHasItsProgram(t *testing.T) {
	for _, output := range []string{
		"sh: curl: not found\nwget: can't connect to remote host: Connection refused",
		"cat: /tmp/ready: No such file or directory",
		"bash: line 1: /tmp/ready: No such file or directory",
		"error: 404: index: not found",
		"refresh: leader: not found",
	} {
		t.Run(output, kubeletCase{
			age: 3, container: "readinessProbe: {exec: {command: [check]}},", status: neverReady(3),
			others: []string{warningYAML("Unhealthy", "Readiness probe failed: "+output, 0)},
			says:   "^On its way", never: "no executable",
		}.check)
	}
}

func TestValueOfVariableIsNotShown(t *testing.T) {
	const runc = `runc create failed: environment variable value can't contain null(\x00): ` +
		`"TOKEN=hunter\x00\": exec format error: hunter": unknown`
	const says = "variable TOKEN of (init )?container.* has a binary value"
	for runtime, message := range map[string]string{"containerd": runc, "CRI-O": fmt.Sprintf("level=error msg=%q", runc)} {
		waiting := fmt.Sprintf("state: {waiting: {reason: RunContainerError, message: %q}}", message)
		asStartError := strings.NewReplacer("exitCode", fmt.Sprintf("reason: StartError, message: %q, exitCode", message)).Replace
		event := []string{eventYAML("Pod/web", "Warning Failed", "Error: "+message, 9, 5, 0)}
		for name, c := range map[string]kubeletCase{
			"waiting":    {status: "phase: Pending, containerStatuses: [{name: app, " + waiting + "}]", says: says},
			"last state": {status: asStartError(crashing(128, "")), says: says},
			"event":      {status: crashing(1, ""), others: event, says: says},
			"init container": {
				pod:    "initContainers: [{name: first, image: a}],",
				status: "phase: Pending, initContainerStatuses: [{name: first, " + waiting + "}]", says: says,
			},
			"ready again": {status: asStartError(readyFor(1, lastRun(128, 2))), others: event, says: "TOKEN"},
		} {
			c.age, c.never = 9, "hunter|on this node"
			t.Run(runtime+"/"+name, c.check)
		}

		cluster, err := snapshot.Read([]byte("# YAML\n" + resourceYAML(fmt.Sprintf("{type: Ready, status: 'False', message: %q}", message))))
		if err != nil {
			t.Fatal(err)
		}
		if all := fmt.Sprint(Options{}.ExplainAll(cluster, "")); !strings.Contains(all, "TOKEN") || strings.Contains(all, "hunter") {
			t.Errorf("an operator has copied the message: %s", all)
		}
		if !strings.Contains(fmt.Sprint(cluster.List("", "")[0]), "hunter") {
			t.Error("the object of the caller has changed")
		}
	}
}
