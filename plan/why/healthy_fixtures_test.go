package why

import (
	"fmt"
	"slices"
	"strings"
)

// This file has the objects of TestHealthyWorkloads. Times are minutes before evidenceTime.

// deploymentYAML returns the Deployment web with its ReplicaSet web-1 and ready pods. Its last
// rollout has ended some minutes ago.
func deploymentYAML(replicas int, rolledOut float64) []string {
	const (
		labels   = "{app: web, pod-template-hash: '1'}"
		podSpec  = "spec: {containers: [{name: app, image: 'shop:1'}]}"
		revision = "annotations: {deployment.kubernetes.io/revision: '1'}"
	)
	counts := fmt.Sprintf("replicas: %[1]d, readyReplicas: %[1]d, availableReplicas: %[1]d", replicas)
	all := []string{
		fmt.Sprintf(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop, uid: web, %s},
  spec: {replicas: %d, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, %s}},
  status: {%s, updatedReplicas: %[2]d,
    conditions: [{type: Progressing, status: 'True', reason: NewReplicaSetAvailable, lastUpdateTime: %[5]q}]}}`,
			revision, replicas, podSpec, counts, minutesAgo(rolledOut)),
		fmt.Sprintf(`{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: web-1, namespace: shop, uid: web-1, labels: %s, %s,
    ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: web, controller: true}]},
  spec: {replicas: %d, selector: {matchLabels: %[1]s}, template: {metadata: {labels: %[1]s}, %[4]s}}, status: {%[5]s}}`,
			labels, revision, replicas, podSpec, counts),
	}
	ofReplicaSet := strings.NewReplacer("name: web, uid: web,", "name: web-1, uid: web-1,", "{app: web}", labels)
	for i := range replicas {
		all = append(all, ofReplicaSet.Replace(podYAML(fmt.Sprint("web-1-aaaa", i), "n1", 4, readyFor(3, ""))))
	}
	return all
}

// repeatedEvent returns an event whose name depends on its message, so that an object can have
// several events with one reason.
func repeatedEvent(about, typeAndReason, message string, count int, first, last float64) string {
	event := eventYAML(about, typeAndReason, message, count, first, last)
	return strings.Replace(event, ", namespace: shop", fmt.Sprintf(".%x, namespace: shop", message), 1)
}

// scalingEvent says that the ReplicaSet web-1 was scaled some times in the last 15 minutes.
func scalingEvent(from, to, count int) string {
	direction := "up"
	if to < from {
		direction = "down"
	}
	message := fmt.Sprintf("Scaled %s replica set web-1 from %d to %d", direction, from, to)
	return repeatedEvent("Deployment/web", "Normal ScalingReplicaSet", message, count, 15, 4)
}

func upAndDown(low, high, count int) []string {
	return []string{scalingEvent(low, high, count), scalingEvent(high, low, count)}
}

func autoscalerYAML(least, most int, conditions string) string {
	return fmt.Sprintf(`{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: scaler, namespace: shop, uid: scaler},
  spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: %d, maxReplicas: %d},
  status: {conditions: [%s]}}`, least, most, conditions)
}

func rescaleEvent(size, count int) string {
	message := fmt.Sprintf("New size: %d; reason: cpu", size)
	return repeatedEvent("HorizontalPodAutoscaler/scaler", "Normal SuccessfulRescale", message, count, 15, 4)
}

// customYAML returns the custom resource app. Its conditions have not changed for ten minutes.
func customYAML(apiVersion, kind string, conditions ...string) string {
	var all []string
	for _, condition := range conditions {
		words := strings.Fields(condition)
		all = append(all, fmt.Sprintf("{type: %s, status: %q, reason: %s, lastTransitionTime: %q}",
			words[0], words[1], words[2], minutesAgo(10)))
	}
	return fmt.Sprintf(`{apiVersion: %s, kind: %s, metadata: {name: app, namespace: shop, uid: %[2]s}, status: {conditions: [%[3]s]}}`,
		apiVersion, kind, strings.Join(all, ", "))
}

// ofKnative puts a Revision before a Deployment, and a PodAutoscaler with some conditions after it.
func ofKnative(deployment []string, conditions ...string) []string {
	const owner = "ownerReferences: [{apiVersion: serving.knative.dev/v1, kind: Revision, name: app, uid: Revision, controller: true}]"
	ownedByRevision := func(obj string) string { return strings.Replace(obj, "metadata: {", "metadata: {"+owner+", ", 1) }
	revision := customYAML("serving.knative.dev/v1", "Revision", "Ready True Ready")
	autoscaler := customYAML("autoscaling.internal.knative.dev/v1alpha1", "PodAutoscaler", conditions...)
	return slices.Concat([]string{revision, ownedByRevision(deployment[0]), ownedByRevision(autoscaler)}, deployment[1:])
}

// startingPods returns a workload whose pods were all created a moment ago.
func startingPods(kind string, replicas int, names ...string) []string {
	counted := strings.NewReplacer(fmt.Sprintf("status: {replicas: %d", replicas), fmt.Sprintf("status: {replicas: %d", len(names)))
	all := []string{counted.Replace(workloadYAML(kind, replicas, ""))}
	for _, name := range names {
		all = append(all, strings.Replace(podYAML(name, "n1", 0.2, "phase: Pending"), "ReplicaSet", kind, 1))
	}
	return all
}

// evictions returns an event for each of some pods that are gone. No kubelet has recorded it.
func evictions(reason, message string, ago float64, names ...string) (all []string) {
	for _, name := range names {
		event := eventYAML("Pod/"+name, "Normal "+reason, message, 1, ago, ago)
		all = append(all, strings.NewReplacer("source: {host: n1},", "", "uid: ", "uid: gone-").Replace(event))
	}
	return all
}

// ordinalCreated says how often the StatefulSet web has created a pod since 4 minutes ago.
func ordinalCreated(name string, count int, last float64) string {
	return repeatedEvent("StatefulSet/web", "Normal SuccessfulCreate", "Create Pod "+name+" in StatefulSet web successful", count, 4, last)
}

// daemonOnNode returns a DaemonSet that has created five pods. Only the newest is left, on a node
// of some age.
func daemonOnNode(nodeAge float64) []string {
	return append(startingPods("DaemonSet", 1, "web-aaaaa"),
		strings.Replace(nodeYAML("n1", "", ""), "metadata: {", fmt.Sprintf("metadata: {creationTimestamp: %q, ", minutesAgo(nodeAge)), 1),
		repeatedEvent("DaemonSet/web", "Normal SuccessfulCreate", "Created pod: web-bbbbb", 4, 4, 2),
		repeatedEvent("DaemonSet/web", "Normal SuccessfulCreate", "Created pod: web-aaaaa", 1, 0.2, 0.2))
}

// preemptedOften returns a ReplicaSet whose pods of some priority were preempted four times.
func preemptedOften(priority int) []string {
	all := startingPods("ReplicaSet", 1, "web-aaaaa")
	all[1] = strings.Replace(all[1], "nodeName:", fmt.Sprintf("priority: %d, nodeName:", priority), 1)
	for i, name := range []string{"web-bbbbb", "web-ccccc", "web-ddddd", "web-eeeee"} {
		all = append(all, evictions("Preempted", "Preempted by pod 1234 on node n1", 0.2+float64(i), name)...)
	}
	return all
}

// behindCordon returns a StatefulSet whose pod has waited for ten minutes. The only node is
// cordoned, and has been ready for some minutes.
func behindCordon(readySince float64) []string {
	pod := podYAML("web-0", "''", 10, "phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]")
	ready := fmt.Sprintf("type: Ready, lastTransitionTime: %q", minutesAgo(readySince))
	return []string{
		workloadYAML("StatefulSet", 1, ""),
		strings.Replace(pod, "ReplicaSet", "StatefulSet", 1),
		strings.Replace(nodeYAML("n1", "", "unschedulable: true"), "type: Ready", ready, 1),
	}
}

// withText returns objects in which a text is replaced. A text that they lack is a bug of the test.
func withText(objects []string, old, replacement string) (edited []string) {
	for _, obj := range objects {
		edited = append(edited, strings.ReplaceAll(obj, old, replacement))
	}
	if slices.Equal(objects, edited) {
		panic("no object contains " + old)
	}
	return edited
}

// busyAutoscaler returns a Deployment that alternates between 2 and 4 replicas. Its autoscaler has
// no event about the size 2, but reports some scale-downs to 3.
func busyAutoscaler(scaleDowns int) []string {
	down := strings.Replace(rescaleEvent(3, scaleDowns), "reason: cpu", "reason: All metrics below target", 1)
	return slices.Concat(deploymentYAML(2, 60), upAndDown(2, 4, 5), []string{autoscalerYAML(2, 9, ""), rescaleEvent(4, 12), down})
}

// skippedRun returns a CronJob with Forbid whose run of 11:50 had to start by 11:51, and did not.
// The run before it has succeeded some minutes ago.
func skippedRun(succeeded float64) []string {
	return []string{fmt.Sprintf(`{apiVersion: batch/v1, kind: CronJob,
  metadata: {name: sync, namespace: shop, uid: sync, creationTimestamp: %q},
  spec: {schedule: '20,50 * * * *', concurrencyPolicy: Forbid, startingDeadlineSeconds: 60,
    jobTemplate: {spec: {template: {spec: {%s}}}}},
  status: {lastScheduleTime: %q, lastSuccessfulTime: %q}}`, minutesAgo(600), jobPodSpec, minutesAgo(40), minutesAgo(succeeded))}
}

// runOfSync returns a Job of the CronJob sync.
func runOfSync(name string, age float64, status string) string {
	const owner = "ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: sync, uid: sync, controller: true}]"
	return strings.Replace(jobYAML(name, age, 1, status), "metadata: {", "metadata: {"+owner+", ", 1)
}

// missedEvent says that the CronJob sync has missed its run of 11:50.
func missedEvent() string {
	const message = "Missed scheduled time to start a job: Sun, 01 Mar 2026 11:50:00 +0000"
	return eventYAML("CronJob/sync", "Warning MissSchedule", message, 1, 5, 5)
}

// behindActiveRun is like skippedRun, but the run of 11:20 is still active.
func behindActiveRun(succeeded float64, podStatus string) []string {
	cronJob := withText(skippedRun(succeeded), "status: {", "status: {active: [{namespace: shop, name: long, uid: long}], ")
	return append(cronJob, missedEvent(), runOfSync("long", 40, "active: 1"), jobPodYAML("long-1", "n1", 40, podStatus))
}

// startedLate is like skippedRun, but a longer deadline has let the run of 11:50 start and succeed.
func startedLate() []string {
	cronJob := withText(skippedRun(1), "startingDeadlineSeconds: 60", "startingDeadlineSeconds: 1200")
	return append(withText(cronJob, minutesAgo(40), minutesAgo(10)), missedEvent())
}

// jobPodSpec fits only once on a node of nodeYAML.
const jobPodSpec = `restartPolicy: Never,
  containers: [{name: app, image: 'shop:1', env: [{name: DB_HOST, value: db}], resources: {requests: {cpu: 3}}}]`

// jobYAML returns a Job whose pods may all run at the same time.
func jobYAML(name string, age float64, completions int, status string) string {
	return fmt.Sprintf(`{apiVersion: batch/v1, kind: Job, metadata: {name: %[1]s, namespace: shop, uid: %[1]s, creationTimestamp: %[2]q},
  spec: {completions: %[3]d, parallelism: %[3]d, backoffLimit: 6, manualSelector: true, selector: {matchLabels: {job: %[1]s}},
    template: {metadata: {labels: {job: %[1]s}}, spec: {%[4]s}}},
  status: {startTime: %[2]q, %[5]s}}`, name, minutesAgo(age), completions, jobPodSpec, status)
}

// jobPodYAML returns a pod with a name such as render-1, which belongs to the Job render.
func jobPodYAML(name, node string, age float64, status string) string {
	job, _, _ := strings.Cut(name, "-")
	return fmt.Sprintf(`{apiVersion: v1, kind: Pod,
  metadata: {name: %[1]s, namespace: shop, uid: %[1]s, labels: {job: %[2]s}, creationTimestamp: %[3]q,
    ownerReferences: [{apiVersion: batch/v1, kind: Job, name: %[2]s, uid: %[2]s, controller: true}]},
  spec: {nodeName: %[4]q, %[5]s}, status: {%[6]s}}`, name, job, minutesAgo(age), node, jobPodSpec, status)
}

// exitedStatus is the status of a pod whose container has ended after some seconds.
func exitedStatus(phase string, exitCode int, ago float64) string {
	return fmt.Sprintf(`phase: %s, containerStatuses: [{name: app, state: {terminated: {exitCode: %d, startedAt: %q, finishedAt: %q}}}]`,
		phase, exitCode, minutesAgo(ago+0.1), minutesAgo(ago))
}

const invalidImageStatus = "phase: Pending, containerStatuses: [{name: app, state: {waiting: {reason: InvalidImageName}}}]"

// behindOwnPod returns a Job with two pods. The first pod has some status, and fills the only node.
func behindOwnPod(status string) []string {
	const unschedulable = `phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable,
  message: '0/1 nodes are available: 1 Insufficient cpu.'}]`
	return []string{
		jobYAML("render", 8, 2, "active: 2"),
		jobPodYAML("render-1", "n1", 8, status),
		jobPodYAML("render-2", "", 8, unschedulable),
		nodeYAML("n1", "", ""),
	}
}

const creatingStatus = "phase: Pending, containerStatuses: [{name: app, state: {waiting: {reason: ContainerCreating}}}]"

func pullingEvent(pod string, ago float64) string {
	return eventYAML("Pod/"+pod, "Normal Pulling", `Pulling image "shop:1"`, 1, ago, ago)
}

// behindQuota returns the Job second, and a quota that the only pod of the Job first has filled for
// some minutes.
func behindQuota(age float64) []string {
	const refusal = `Error creating: pods "second-1" is forbidden: exceeded quota: batch, ` +
		"requested: requests.cpu=3, used: requests.cpu=3, limited: requests.cpu=3"
	return []string{
		jobYAML("second", age, 1, ""),
		eventYAML("Job/second", "Warning FailedCreate", refusal, 9, age, 0.5),
		jobYAML("first", age, 1, "active: 1"),
		jobPodYAML("first-1", "n1", age, readyFor(age, "")),
	}
}

// failedMigration returns a Job with four failed attempts. The last one has ended a minute ago.
func failedMigration() []string {
	all := []string{jobYAML("migrate", 3.5, 1, "failed: 4")}
	for i, ago := range []float64{3, 2.5, 2, 1} {
		all = append(all, jobPodYAML(fmt.Sprint("migrate-", i), "n1", ago+0.1, exitedStatus("Failed", 1, ago)))
	}
	return all
}

// startingDatabase returns the Service db with a pod that has never been ready.
func startingDatabase(age float64) string {
	return strings.NewReplacer(
		"uid: db,", fmt.Sprintf("uid: db, creationTimestamp: %q,", minutesAgo(age)),
		"status: 'True'", "status: 'False'",
		"ready: true", "ready: false",
	).Replace(databaseYAML(age))
}

// sixthRestart returns a ReplicaSet with a pod of some age. Its container has just crashed after a
// run of some minutes, and is ready again.
func sixthRestart(age, ran float64) []string {
	status := readyFor(0.5, restarted(6, "exitCode: 1", 0.5+ran, 0.5))
	return []string{workloadYAML("ReplicaSet", 1, ""), podYAML("web-aaaaa", "n1", age, status)}
}

// notReady makes all pods unready, and keeps the time of their conditions.
func notReady(objects []string) []string {
	return withText(withText(objects, "status: 'True'", "status: 'False'"), "ready: true", "ready: false")
}

// deletedNamespace returns a namespace that was deleted ten minutes ago, with a true condition.
func deletedNamespace(condition string) string {
	return fmt.Sprintf(`{apiVersion: v1, kind: Namespace, metadata: {name: shop, uid: shop, deletionTimestamp: %q},
  status: {phase: Terminating, conditions: [{type: %s, status: 'True', message: some objects remain}]}}`, minutesAgo(10), condition)
}

// stoppingPod returns a pod that was deleted ten minutes ago, with a grace period of some minutes.
func stoppingPod(gracePeriod float64) string {
	deleted := fmt.Sprintf("metadata: {deletionTimestamp: %q, ", minutesAgo(10-gracePeriod))
	return strings.Replace(podYAML("web-aaaaa", "n1", 60, readyFor(59, "")), "metadata: {", deleted, 1)
}
