package why

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// These tests have small inputs for each kind of evidence. The time is 12:00.

func minutesAgo(minutes float64) string {
	return evidenceTime.Add(-time.Duration(minutes * float64(time.Minute))).Format(time.RFC3339)
}

var evidenceTime = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

// workloadYAML returns the workload web, which was created a day ago.
func workloadYAML(kind string, replicas int, podSpec string) string {
	spec, status := fmt.Sprintf("replicas: %d,", replicas), fmt.Sprintf("replicas: %d", replicas)
	if kind == "DaemonSet" {
		spec, status = "", "observedGeneration: 1"
	}
	return fmt.Sprintf(`{apiVersion: apps/v1, kind: %s,
  metadata: {name: web, namespace: shop, uid: web, creationTimestamp: %q},
  spec: {%s selector: {matchLabels: {app: web}},
    template: {metadata: {labels: {app: web}}, spec: {%s containers: [{name: app, image: 'shop:1'}]}}},
  status: {%s}}`, kind, minutesAgo(24*60), spec, podSpec, status)
}

// podYAML returns a pod of the ReplicaSet web.
func podYAML(name, node string, age float64, status string) string {
	return fmt.Sprintf(`{apiVersion: v1, kind: Pod,
  metadata: {name: %[1]s, namespace: shop, uid: %[1]s, labels: {app: web}, creationTimestamp: %[3]q,
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: web, controller: true}]},
  spec: {nodeName: %[2]s, containers: [{name: app, image: 'shop:1', env: [{name: DB_HOST, value: db}]}]},
  status: {%[4]s}}`, name, node, minutesAgo(age), status)
}

func readyFor(minutes float64, container string) string {
	return fmt.Sprintf(`phase: Running, conditions: [{type: Ready, status: 'True', lastTransitionTime: %[1]q}],
  containerStatuses: [{name: app, ready: true, state: {running: {startedAt: %[1]q}}, %[2]s}]`, minutesAgo(minutes), container)
}

func lastRun(exitCode int, ago float64) string {
	return fmt.Sprintf(`restartCount: 4, lastState: {terminated: {exitCode: %d, startedAt: %q, finishedAt: %q}}`,
		exitCode, minutesAgo(ago+0.5), minutesAgo(ago))
}

func crashing(exitCode int, container string) string {
	return fmt.Sprintf(`phase: Running, containerStatuses: [{name: app, state: {waiting: {reason: CrashLoopBackOff}}, %s, %s}]`,
		lastRun(exitCode, 2), container)
}

// eventYAML returns an event that was seen some times between two times. About is like Pod/web-1.
func eventYAML(about, typeAndReason, message string, count int, first, last float64) string {
	kind, name, _ := strings.Cut(about, "/")
	eventType, reason, _ := strings.Cut(typeAndReason, " ")
	return fmt.Sprintf(`{apiVersion: v1, kind: Event, metadata: {name: %[2]s.%[4]s, namespace: shop},
  involvedObject: {kind: %[1]s, name: %[2]s, uid: %[2]s}, source: {host: n1},
  type: %[3]s, reason: %[4]s, message: %[5]q, count: %[6]d, firstTimestamp: %[7]q, lastTimestamp: %[8]q}`,
		kind, name, eventType, reason, message, count, minutesAgo(first), minutesAgo(last))
}

func nodeYAML(name, labels, spec string) string {
	return fmt.Sprintf(`{apiVersion: v1, kind: Node, metadata: {name: %[1]s, uid: %[1]s, labels: {%[2]s}}, spec: {%[3]s},
  status: {allocatable: {cpu: 4, pods: 110}, conditions: [{type: Ready, status: 'True'}]}}`, name, labels, spec)
}

func resourceYAML(conditions string) string {
	return `{apiVersion: example.com/v1, kind: Queue, metadata: {name: web, namespace: shop, uid: web},
  status: {conditions: [` + conditions + `]}}`
}

func databaseYAML(readySince float64) string {
	return `{apiVersion: v1, kind: Service, metadata: {name: db, namespace: shop}, spec: {selector: {app: db}, ports: [{port: 1}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: db, namespace: shop, uid: db, labels: {app: db}},
  spec: {nodeName: n1, containers: [{name: app}]}, status: {` + readyFor(readySince, "") + `}}`
}

type evidenceCase struct {
	objects     []string // the first is explained
	log         string
	says, never string // regular expressions for the whole answer
}

func evidenceCases() map[string]evidenceCase {
	one, two, three := workloadYAML("ReplicaSet", 1, ""), workloadYAML("ReplicaSet", 2, ""), workloadYAML("ReplicaSet", 3, "")
	ready, starting := podYAML("web-aaaaa", "n1", 3, readyFor(3, "")), podYAML("web-aaaaa", "n1", 0.1, "phase: Pending")
	crashes := podYAML("web-aaaaa", "n1", 30, crashing(1, ""))
	evicted := func(pod string, ago float64) string {
		return eventYAML("Pod/"+pod, "Warning Evicted", "The node was low on resource: memory.", 1, ago, ago)
	}
	preempted := func(pod string, ago float64) string {
		return eventYAML("Pod/"+pod, "Normal Preempted", "Preempted by pod 1234 on node n1", 1, ago, ago)
	}
	created := func(count int, first, last float64) string {
		return eventYAML("ReplicaSet/web", "Normal SuccessfulCreate", "Created pod: web-aaaaa", count, first, last)
	}
	killedForMemory := strings.Replace(lastRun(137, 1), "exitCode", "reason: OOMKilled, exitCode", 1)
	const zoneA, zoneB = "topology.kubernetes.io/zone: a", "topology.kubernetes.io/zone: b"
	const ingress = `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web, namespace: shop},
  spec: {defaultBackend: {service: {name: db, port: {number: 1}}}}}`
	cronJob := func(generation int, succeeded float64) string {
		return fmt.Sprintf(`{apiVersion: batch/v1, kind: CronJob,
  metadata: {name: web, namespace: shop, uid: web, generation: %d, creationTimestamp: %q},
  spec: {schedule: '*/5 * * * *', concurrencyPolicy: Replace,
    jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: a}]}}}}},
  status: {active: [{name: web-1, uid: web-1}], lastScheduleTime: %[3]q, lastSuccessfulTime: %[4]q}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: web-1, namespace: shop, uid: web-1, creationTimestamp: %[3]q,
    ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: web, uid: web, controller: true}]},
  spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: a}]}}}}`,
			generation, minutesAgo(600), minutesAgo(0), minutesAgo(succeeded))
	}
	pinned := strings.Replace(podYAML("web-aaaaa", "n1", 30,
		`phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]`), "nodeName: n1",
		`nodeSelector: {pool: blue}, affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution:
    {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [n2]}]}]}}}`, 1)
	const bluePool = `{apiVersion: v1, kind: Namespace, metadata: {name: shop, annotations: {openshift.io/node-selector: pool=blue}}}`
	const (
		ofOthers, ofPod = "didn't satisfy existing pods anti-affinity rules", "didn't match pod anti-affinity rules"
		avoidsWeb       = `affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:
    [{topologyKey: host, labelSelector: {matchLabels: {app: web}}}]}}`
	)
	avoided := func(message, spec string) string {
		status := fmt.Sprintf(`phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable,
    message: "0/1 nodes are available: 1 node(s) %s.", lastTransitionTime: %q}]`, message, minutesAgo(30))
		return strings.Replace(podYAML("web-bbbbb", "n1", 30, status), "nodeName: n1", spec, 1)
	}
	deleted := func(ago float64) string {
		return eventYAML("ReplicaSet/web", "Normal SuccessfulDelete", "Deleted pod: web-aaaaa", 1, ago, ago)
	}
	host := nodeYAML("n1", "host: n1", "")
	return map[string]evidenceCase{
		"the pod with the anti-affinity was just deleted": {
			objects: []string{one, avoided(ofOthers, "priority: 0"), deleted(2), host},
			says:    "(?s)^On its way: .*was deleted since then", never: "Move those",
		},
		"the avoided pod was just deleted, and the nodes were not read": {
			objects: []string{one, avoided(ofPod, avoidsWeb), deleted(2)},
			says:    "(?s)^On its way: .*was deleted since then", never: "already there",
		},
		"the scheduler has had its time since the deletion": {
			objects: []string{one, avoided(ofOthers, "priority: 0"), deleted(7), host},
			says:    "(?s)^Stuck: .*anti-affinity.*gone, or was not read", never: "Move those",
		},
		"the scheduler has tried again since the deletion": {
			objects: []string{
				one, avoided(ofOthers, "priority: 0"), deleted(2), host,
				eventYAML("Pod/web-bbbbb", "Warning FailedScheduling", "", 2, 30, 1),
			},
			says: "^Stuck: .*anti-affinity",
		},
		"the avoided pods are in another namespace": {
			objects: []string{one, avoided(ofPod, strings.Replace(avoidsWeb, "web}}", "db}}, namespaces: [data]", 1)), deleted(2), host},
			says:    "^Stuck: pod anti-affinity excludes .* app=db",
		},
		"avoided pods are left, and pods that were not read fill some nodes": {
			objects: []string{
				three, ready, podYAML("web-ccccc", "n2", 3, readyFor(3, "")), deleted(2),
				strings.Replace(avoided(ofPod+", 1 Insufficient cpu, 1 Insufficient memory", avoidsWeb), "0/1", "0/3", 1),
				host, nodeYAML("n2", "host: n2", ""), nodeYAML("n3", "host: n3", ""),
			},
			says: "^Stuck: pod anti-affinity allows one pod per host",
		},
		"an avoided pod was just deleted, and another is on a cordoned node": {
			objects: []string{
				two, podYAML("web-ccccc", "n2", 3, readyFor(3, "")), deleted(2),
				strings.Replace(avoided(ofPod+", 1 node(s) were unschedulable", avoidsWeb), "0/1", "0/2", 1),
				host, nodeYAML("n2", "host: n2", "unschedulable: true"),
			},
			says: "(?s)^On its way: .*was deleted since then", never: "already there",
		},
		"an avoided pod is left": {
			objects: []string{two, ready, avoided(ofPod, avoidsWeb), deleted(2), host},
			says:    "^Stuck: pod anti-affinity allows one pod per host",
		},
		"a peer that is created later": {
			objects: []string{
				strings.Replace(workloadYAML("StatefulSet", 2, ""), "selector:", "serviceName: web, selector:", 1),
				strings.Replace(podYAML("web-0", "n1", 30, crashing(1, "")), "ReplicaSet", "StatefulSet", 1),
			},
			log:  "lookup web-1.web.shop.svc: no such host",
			says: "web-1 does not exist, because podManagementPolicy OrderedReady",
		},
		"the last run has succeeded":          {objects: []string{cronJob(1, 4)}, says: "^Done"},
		"one run is lost":                     {objects: []string{cronJob(1, 9)}, says: "^On its way.*no run has succeeded for 9m"},
		"many runs are lost":                  {objects: []string{cronJob(1, 59)}, says: "(?s)^Stuck.*Replace"},
		"the CronJob may have been suspended": {objects: []string{cronJob(3, 59)}, says: "^On its way"},
		"events show that it was not": {
			objects: []string{cronJob(3, 59), eventYAML("CronJob/web", "Normal SuccessfulDelete", "Deleted job", 9, 45, 0)},
			says:    "^Stuck",
		},
		"a pod for one node": {
			objects: []string{pinned, nodeYAML("n1", "pool: blue", ""), nodeYAML("n2", "", ""), bluePool},
			says:    "(?s)only on node n2.*amespace shop adds", never: "no node has",
		},
		"siblings that are too young to crash": {
			objects: []string{three, crashes,
				podYAML("web-bbbbb", "n2", 0.3, readyFor(0.3, "")), podYAML("web-ccccc", "n3", 0.3, readyFor(0.3, ""))},
			says: "^Stuck", never: "only on node",
		},
		"a gate before the scheduler has looked": {
			objects: []string{strings.Replace(podYAML("web-aaaaa", "n1", 30, ""), "nodeName: n1", "schedulingGates: [{name: quota}]", 1)},
			says:    "gate quota",
		},
		"a Service that is not deleted": {
			objects: []string{strings.Replace(databaseYAML(30), "namespace: shop",
				"namespace: shop, finalizers: [example.com/dns], deletionTimestamp: '"+minutesAgo(30)+"'", 1)},
			says: "^Stuck.*example.com/dns",
		},
		"an Ingress before isolated pods": {
			objects: []string{ingress, databaseYAML(30), `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy,
  metadata: {name: deny, namespace: shop}, spec: {podSelector: {}, policyTypes: [Ingress]}}`},
			says: "NetworkPolicy deny",
		},
		"an Ingress before pods that listen on loopback": {
			objects: []string{ingress, strings.Replace(databaseYAML(30), "{name: app}", "{name: app, args: ['--listen=127.0.0.1:1']}", 1)},
			says:    "loopback",
		},
		"gone pods were evicted": {
			objects: []string{one, ready, evicted("web-bbbbb", 40), evicted("web-ccccc", 4)},
			says:    `^Done: .* but it has lost 2 pods in 40m \(Evicted\): node n1 is low on memory`,
		},
		"gone pods were preempted": {
			objects: []string{one, ready, preempted("web-bbbbb", 40), preempted("web-ccccc", 20), preempted("web-ddddd", 4)},
			says:    `^Done: .*3 pods.*higher priority`,
		},
		"gone pods were evicted, but not by a kubelet": {
			objects: append([]string{one, ready}, evictions("Evicted", "Node is rebalanced", 4, "web-bbbbb", "web-ccccc", "web-ddddd")...),
			says:    `^Done: .*the pod was evicted: "Node is rebalanced"`, never: "node evicts|kubectl.* (edit|undo)",
		},
		"gone pods were of the only revision": {
			objects: append(deploymentYAML(1, 60), evicted("web-1-bbbbb", 5)),
			says:    `^Done: .*has lost 1 pod`, never: "rollout undo",
		},
		"one preemption is no news": {objects: []string{one, ready, preempted("web-bbbbb", 4)}, never: "but"},
		"the gone pod of another workload": {
			objects: []string{one, ready, evicted("web-api-bbbbb", 4)}, never: "but",
		},
		"the next attempt ends no Warning": {
			objects: []string{
				resourceYAML(""), eventYAML("Queue/web", "Warning BadLogin", "the password is wrong", 9, 30, 1),
				eventYAML("Queue/web", "Normal Reconciling", "starting", 10, 30, 0.5),
			},
			says: `^Stuck: .*password is wrong`,
		},
		"replicas go up and down without an autoscaler": {
			objects: slices.Concat(deploymentYAML(2, 60), upAndDown(2, 5, 3)),
			says:    `^Done: .*, but spec.replicas has gone up and down between 2 and 5`, never: "controller|another client",
		},
		"replicas leave the range of an autoscaler without events": {
			objects: slices.Concat(deploymentYAML(2, 60), upAndDown(2, 5, 3), []string{autoscalerYAML(5, 9, "")}),
			says:    `^Done: .*, but spec.replicas has gone up and down`,
		},
		"replicas go up and down twice": {objects: slices.Concat(deploymentYAML(2, 60), upAndDown(2, 5, 2)), never: "but"},
		"Knative has scaled to zero": {
			objects: []string{resourceYAML(`{type: Ready, status: 'False', reason: NoTraffic, message: idle}`)},
			says:    "idle", never: "Stuck",
		},
		"a success ends a Warning": {
			objects: []string{
				resourceYAML(""), eventYAML("Queue/web", "Warning BadLogin", "the password is wrong", 9, 30, 1),
				eventYAML("Queue/web", "Normal Reconciled", "done", 1, 0.5, 0.5),
			},
			never: "password",
		},
		"somebody deletes each new pod": {
			objects: []string{one, starting, created(90, 30, 0.1), eventYAML("Pod/web-bbbbb", "Warning Denied", "no license", 1, 1, 1)},
			says:    `^Stuck: 89 pods were replaced in 30m.*no license`,
		},
		"each new pod is rejected": {
			objects: []string{
				one, starting, created(90, 30, 0.1),
				eventYAML("Pod/web-bbbbb", "Warning OutOfcpu", "Node didn't have enough resource: cpu", 1, 0.3, 0.3),
			},
			says: `^Stuck: node n1 has no cpu left`, never: "pod web-bbbbb.*\n.*web-bbbbb",
		},
		"a taint drives each new pod away": {
			objects: []string{
				one, starting, created(90, 30, 0.1), nodeYAML("n1", "", "taints: [{key: repair, effect: NoExecute}]"),
				eventYAML("Pod/web-bbbbb", "Normal TaintManagerEviction", "Marking for deletion", 1, 0.3, 0.3),
			},
			says: `^Stuck: .*does not tolerate the taint repair:NoExecute of node n1`,
		},
		"the newest pod has outlived the others": {
			objects: []string{one, podYAML("web-aaaaa", "n1", 0.9, "phase: Pending"), created(900, 30, 0.9)},
			says:    `^On its way`,
		},
		"a person has deleted a few pods": {objects: []string{one, starting, created(5, 50, 0.1)}, says: `^On its way`},
		"a drain has taken all pods at once": {
			objects: []string{three, starting, created(6, 4, 0.1),
				podYAML("web-bbbbb", "n1", 0.1, "phase: Pending"), podYAML("web-ccccc", "n1", 0.1, "phase: Pending")},
			says: `^On its way`, never: "replaced",
		},
		"the pods are taken one after another": {
			objects: []string{three, starting, created(6, 4, 0.1),
				podYAML("web-bbbbb", "n1", 0.8, "phase: Pending"), podYAML("web-ccccc", "n1", 1.5, "phase: Pending")},
			says: `^Stuck: .*3 pods were replaced`,
		},
		"all pods are taken again and again": {
			objects: []string{three, starting, created(9, 4, 0.1),
				podYAML("web-bbbbb", "n1", 0.1, "phase: Pending"), podYAML("web-ccccc", "n1", 0.1, "phase: Pending")},
			says: `^Stuck: 6 pods were replaced`,
		},
		"the first pod of a StatefulSet is taken again and again": {
			objects: append(startingPods("StatefulSet", 5, "web-0"), ordinalCreated("web-0", 4, 0.2)),
			says:    `^Stuck: 3 pods were replaced`,
		},
		"a daemon pod is taken again and again from its node": {objects: daemonOnNode(60), says: `^Stuck: 4 pods were replaced`},
		"each new pod is preempted":                           {objects: preemptedOften(0), says: `^Stuck: Preempted`},
		"a node stays cordoned after its reboot":              {objects: behindCordon(3), says: `^Stuck: node n1 is cordoned`},
		"a Warning joins a bare symptom": {
			objects: []string{one, crashes, eventYAML("Pod/web-aaaaa", "Warning PolicyViolation", "exec is blocked", 70, 30, 1)},
			says:    `^Stuck: .*code 1.*exec is blocked`,
		},
		"a Warning stands beside a cause": {
			objects: []string{one, crashes, eventYAML("Pod/web-aaaaa", "Warning PolicyViolation", "exec is blocked", 70, 30, 1)},
			log:     "panic: no schema",
			says:    `(?s)^Stuck: [^\n]*no schema"\.\n.*Other signs.*exec is blocked.*70 times`,
		},
		"a Warning from before the start": {
			objects: []string{
				one, crashes, eventYAML("Pod/web-aaaaa", "Warning FailedMount", "no Secret", 7, 19, 15),
				eventYAML("Pod/web-aaaaa", "Normal Started", "", 4, 14, 3),
			},
			never: "no Secret",
		},
		"another digest": {
			objects: []string{
				two, podYAML("web-aaaaa", "n1", 30, crashing(139, "imageID: 'shop@sha256:bad'")),
				podYAML("web-bbbbb", "n1", 900, readyFor(900, "imageID: 'shop@sha256:900d'")),
			},
			says: `(?s)another digest.*pin the image to sha256:900d`,
		},
		"two failing nodes share a zone": {
			objects: []string{
				three, crashes, podYAML("web-bbbbb", "n2", 30, crashing(1, "")), podYAML("web-ccccc", "n3", 30, readyFor(30, "")),
				nodeYAML("n1", zoneA, ""), nodeYAML("n2", zoneA, ""), nodeYAML("n3", zoneB, ""),
			},
			says: `(?s)only on nodes n1 and n2.*zone is a instead of b`,
		},
		"one node against two, without nodes in the input": {
			objects: []string{
				three, crashes, podYAML("web-bbbbb", "n2", 30, readyFor(30, "")), podYAML("web-ccccc", "n3", 30, readyFor(30, "")),
			},
			says: `(?s)only on node n1.*describe node n1`,
		},
		"pods between two crashes prove nothing": {
			objects: []string{
				three, crashes, podYAML("web-bbbbb", "n2", 30, readyFor(0.2, lastRun(1, 1))),
				podYAML("web-ccccc", "n3", 30, readyFor(0.2, lastRun(1, 1))),
			},
			says: "^Stuck", never: "only on",
		},
		"the node tells why a container is killed": {
			objects: []string{
				one, podYAML("web-aaaaa", "n1", 30, crashing(137, "")),
				eventYAML("Node/n1", "Warning OOMKilling", "Out of memory: Killed process 7 (ruby)", 3, 20, 2),
			},
			log:  "Listening on port 80",
			says: `^Stuck: .*SIGKILL.*OOMKilling`, never: "Listening",
		},
		"a log repeats two lines": {
			objects: []string{one, crashes},
			log:     strings.Repeat("cache: permission denied\nattempt failed, retrying in 5s\n", 3),
			says:    `code 1: "cache: permission denied"`,
		},
		"the database has come up since the crash": {
			objects: []string{one, crashes, databaseYAML(1)},
			log:     "dial tcp db:1: connection refused",
			says:    `^On its way: .*Service db became ready 1m ago`,
		},
		"the database was up before the crash": {objects: []string{one, crashes, databaseYAML(3)}, says: `^Stuck`},
		"the container fails for a reason of its own": {
			objects: []string{one, crashes, databaseYAML(1)}, log: "panic: no schema", says: `^Stuck`,
		},
		"the event that ends a pull is lost": {
			objects: []string{
				one, podYAML("web-aaaaa", "n1", 9000, readyFor(15, "restartCount: 6")),
				eventYAML("Pod/web-aaaaa", "Normal Pulling", "Pulling image", 1, 15, 15),
			},
			says: "^Done", never: "pulling",
		},
		"only an old event says why the pull fails": {
			objects: []string{
				one, podYAML("web-aaaaa", "n1", 50, "phase: Pending, containerStatuses: [{name: app, state: {waiting: {reason: ImagePullBackOff}}}]"),
				eventYAML("Pod/web-aaaaa", "Warning Failed", `Failed to pull image "shop:1": manifest unknown`, 4, 50, 48),
			},
			says: "^Stuck: .*has no image shop:1",
		},
		"ready between two kills for memory": {
			objects: []string{one, podYAML("web-aaaaa", "n1", 5, readyFor(0.1, killedForMemory))},
			says:    "^Stuck: OOMKilled",
		},
		"ready after a few crashes": {
			objects: []string{one, podYAML("web-aaaaa", "n1", 5, readyFor(0.1, lastRun(1, 1)))},
			says:    "(?s)^On its way.*too short to show a recovery",
		},
		"it has outlived them":          {objects: []string{one, podYAML("web-aaaaa", "n1", 9, readyFor(3, lastRun(1, 4)))}, says: "^Done"},
		"a harmless line is not quoted": {objects: []string{one, crashes}, log: "INFO loading", says: "code 1", never: "loading"},
		"a long complaint keeps its cause": {
			objects: []string{one, crashes},
			log:     "error: while loading the settings of the shop for the first time: open /etc/shop/settings.d/production/database.yaml: permission denied",
			says:    `^[^\n]*error: while loading[^\n]*\[\.\.\.\] open /etc/[^\n]*permission denied"\.\n`,
		},
		"a DaemonSet tolerates a cordon": {
			objects: []string{
				workloadYAML("DaemonSet", 0, ""),
				nodeYAML("n1", "", "taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}, {key: gpu, effect: NoSchedule}]"),
			},
			says: "taint gpu", never: "unschedulable",
		},
		"Synced does not make up for Ready": {
			objects: []string{resourceYAML(`{type: Synced, status: 'True'}, {type: Ready, status: Unknown, message: no quorum}`)},
			says:    `^Unknown: .*no quorum`,
		},
		"Accepted does not make up for a part": {
			objects: []string{resourceYAML(`{type: Accepted, status: 'True'}, {type: DiskReady, status: 'False', message: full}`)},
			says:    `^Stuck: .*full`,
		},
		"Ready does not hide another condition": {
			objects: []string{resourceYAML(`{type: Ready, status: 'True'}, {type: Replicating, status: 'False', message: no peer}`)},
			says:    `^Done: .*no peer`,
		},
		"the namespace selects the nodes": {
			objects: []string{
				one, nodeYAML("n1", "", ""),
				strings.Replace(podYAML("web-aaaaa", "''", 30, "conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]"),
					"nodeName: ''", "nodeSelector: {pool: old}", 1),
				`{apiVersion: v1, kind: Namespace, metadata: {name: shop, annotations: {openshift.io/node-selector: pool=old}}}`,
			},
			says: `(?s)Namespace shop adds the selector pool=old.*edit namespace/shop`, never: "webhook",
		},
	}
}

func (c evidenceCase) explain(t *testing.T) *finding.Finding {
	all := c.decode(t)
	return explain(withLog(c.log).inquiry(snapshot.New(evidenceTime, all...)), plan.RefTo(all[0]))
}

func (c evidenceCase) decode(t *testing.T) []plan.Object {
	items, err := manifest.Items(manifest.Input{Data: []byte("# YAML\n" + strings.Join(c.objects, "\n---\n"))})
	if err != nil {
		t.Fatal(err)
	}
	var all []plan.Object
	for _, item := range items {
		all = append(all, item.Object)
	}
	return all
}

func withLog(log string) Options {
	return Options{Logs: func(*corev1.Pod, string, bool) string { return log }}
}

func TestEvidence(t *testing.T) {
	for name, c := range evidenceCases() {
		t.Run(name, func(t *testing.T) {
			answer := answerOf(c.explain(t)).String()
			t.Log(answer)
			if !regexp.MustCompile(c.says).MatchString(answer) {
				t.Errorf("the answer does not match %s", c.says)
			}
			if c.never != "" && regexp.MustCompile(c.never).MatchString(answer) {
				t.Errorf("the answer matches %s", c.never)
			}
		})
	}
}

// TestShortenedLine: a line of a log that the summary shortens appears whole, and only once.
func TestShortenedLine(t *testing.T) {
	const (
		complaint = "error: the check of the settings has failed, because cache.max_entries is too low for a node of this size, " +
			"so raise it before you start the server again"
		remark = "the server has read its settings, and stops because cache.max_entries is lower than a node of this size needs, " +
			"so raise it before you start the server again"
		withID = "error: tenant 0b0e7a52-59a1-4c3e-8f0e-2d6f1f3a9c44 does not exist"
	)
	one := workloadYAML("ReplicaSet", 1, "")
	crashes, hangs := podYAML("web-aaaaa", "n1", 30, crashing(1, "")), podYAML("web-aaaaa", "n1", 30, neverReady(30))
	withMessage := func(message string) string {
		return strings.Replace(crashes, "exitCode: 1,", fmt.Sprintf("exitCode: 1, message: %q,", message), 1)
	}
	const service = `{apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop},
  spec: {selector: {app: web}, ports: [{port: 1}]}}`
	for _, line := range []string{complaint, remark, withID} {
		for name, c := range map[string]evidenceCase{
			"the log of a crash":         {objects: []string{one, crashes}, log: line},
			"the log of a running pod":   {objects: []string{one, hangs}, log: line},
			"a termination message":      {objects: []string{one, withMessage(line)}},
			"a long termination message": {objects: []string{one, withMessage(strings.Repeat("loading\n", 50) + line)}},
			"the pod behind a Service":   {objects: []string{service, one, crashes}, log: line},
		} {
			if answer := answerOf(c.explain(t)).String(); strings.Count(answer, line) != 1 {
				t.Errorf("%s: want %q once:\n%s", name, line, answer)
			}
		}
	}
}

// TestLogOnlyAdds: with a log, an answer keeps its state and its cause, and quotes the log once.
// With a harmless log, it keeps each of its sentences.
func TestLogOnlyAdds(t *testing.T) {
	const harmless, complaint = "Started in 41 seconds", "error: the schema is too old"
	for _, file := range casesToVary(t) {
		cluster := readCluster(t, file)
		asked := find(t, cluster, readExpectation(t, read(t, file)).why)
		without := explain(Options{}.inquiry(cluster), asked)
		for _, log := range []string{harmless, complaint} {
			with := explain(withLog(log).inquiry(cluster), asked)
			kept := []string{without.Cause}
			if log == harmless {
				kept = append(kept, without.Facts...)
			}
			isLost := func(said string) bool {
				return !strings.Contains(strings.ToLower(with.Statement), strings.ToLower(words.ShortenIDs(said)))
			}
			answer := answerOf(with).String()
			if with.Statement != without.Statement && slices.ContainsFunc(kept, isLost) ||
				with.Verdict != without.Verdict || strings.Count(answer, log) > 1 {
				t.Errorf("%s without the log:\n%s\nwith the log:\n%s", nameOf(file), answerOf(without), answer)
			}
		}
	}
}

// TestEmptyMessages: no sentence announces a quote that is empty.
func TestEmptyMessages(t *testing.T) {
	announces := regexp.MustCompile(`(?m)(?:: |says|\(|"")[.)](?:$| )|: $`)
	for _, file := range caseFiles(t) {
		whole := readCluster(t, file)
		var all []plan.Object
		for _, obj := range whole.List("", "") {
			all = append(all, obj.DeepCopyObject().(plan.Object))
			eachMessage(all[len(all)-1], func(string) string { return "" })
		}
		cluster := snapshot.New(whole.Now(), all...)
		if answer := Explain(cluster, find(t, cluster, readExpectation(t, read(t, file)).why)); announces.MatchString(answer.String()) {
			t.Errorf("%s:\n%s", nameOf(file), answer)
		}
	}
}
