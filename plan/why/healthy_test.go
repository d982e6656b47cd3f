package why

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
)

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

// TestHealthyWorkloads has the automation of a production cluster. No row may be Stuck.
func TestHealthyWorkloads(t *testing.T) {
	const plainDone, onItsWay = `^Done: [^\n]*\n`, `^On its way`
	type objects = []string
	idle, one, two := deploymentYAML(0, 60), deploymentYAML(1, 60), deploymentYAML(2, 60)
	moved := append(startingPods("ReplicaSet", 3, "web-aaaaa", "web-bbbbb", "web-ccccc"),
		eventYAML("ReplicaSet/web", "Normal SuccessfulCreate", "Created pod", 6, 4, 0.2))
	gone := []string{"web-ddddd", "web-eeeee", "web-fffff"}

	for _, test := range []struct {
		name    string
		objects []objects // the first is explained
		says    string
	}{
		{
			name:    "an autoscaler follows the load",
			objects: []objects{two, upAndDown(2, 4, 5), {autoscalerYAML(2, 9, ""), rescaleEvent(4, 5), rescaleEvent(2, 5)}},
			says:    plainDone,
		},
		{
			name:    "a busy autoscaler has lost its events about one size",
			objects: []objects{two, upAndDown(2, 4, 30), {autoscalerYAML(2, 9, ""), rescaleEvent(2, 20)}},
			says:    plainDone,
		},
		{
			name:    "a dump has the events of an autoscaler, and not the autoscaler",
			objects: []objects{two, upAndDown(2, 4, 5), {rescaleEvent(4, 5), rescaleEvent(2, 5)}},
			says:    plainDone,
		},
		{
			name:    "a person climbs and descends once",
			objects: []objects{two, upAndDown(2, 3, 1), upAndDown(3, 4, 1), upAndDown(4, 5, 1)},
			says:    plainDone,
		},
		{
			name:    "a pipeline has rolled back four times",
			objects: []objects{deploymentYAML(2, 3), upAndDown(1, 2, 4)},
			says:    plainDone,
		},
		{
			name: "a person has scaled once after three rollbacks",
			objects: []objects{deploymentYAML(2, 8), upAndDown(1, 2, 4), {
				repeatedEvent("Deployment/web", "Normal ScalingReplicaSet", "Scaled down replica set web-2 from 1 to 0", 3, 14, 8),
			}},
			says: plainDone,
		},
		{
			name: "a schedule scales down each night",
			objects: []objects{two, {
				strings.Replace(scalingEvent(1, 2, 9), minutesAgo(15), minutesAgo(8*24*60), 1),
				strings.Replace(scalingEvent(2, 1, 9), minutesAgo(15), minutesAgo(8*24*60), 1),
			}},
			says: plainDone,
		},
		{
			name:    "a script wakes a workload again and again",
			objects: []objects{one, upAndDown(0, 1, 6)},
			says:    plainDone,
		},
		{
			name: "KEDA wakes a workload, and its autoscaler adds pods",
			objects: []objects{one, {
				autoscalerYAML(1, 9, ""), rescaleEvent(3, 4), scalingEvent(0, 1, 5), scalingEvent(1, 3, 4), scalingEvent(3, 0, 4),
			}},
			says: plainDone,
		},
		{
			name: "KEDA has scaled to zero",
			objects: []objects{idle, upAndDown(0, 1, 6), {
				autoscalerYAML(1, 9, "{type: ScalingActive, status: 'False', reason: ScalingDisabled}"),
			}},
			says: `^Done`,
		},
		{
			name: "a ScaledObject is idle and paused",
			objects: []objects{{customYAML("keda.sh/v1alpha1", "ScaledObject", "Ready True ScaledObjectReady",
				"Active False ScalerNotActive", "Fallback False NoFallbackFound", "Paused True ScaledObjectPaused")}},
			says: plainDone,
		},
		{
			name:    "Knative is idle at zero",
			objects: []objects{ofKnative(idle, "Ready False NoTraffic", "Active False NoTraffic", "SKSReady Unknown NotReady")},
			says:    `^Done`,
		},
		{
			name:    "Knative wakes up",
			objects: []objects{ofKnative(one, "Ready Unknown Queued", "Active Unknown Queued"), upAndDown(0, 1, 6)},
			says:    plainDone,
		},
		{
			name:    "Knative follows the load",
			objects: []objects{ofKnative(one, "Ready True Ready"), upAndDown(1, 3, 6)},
			says:    plainDone,
		},
		{
			name:    "a drain takes all pods",
			objects: []objects{moved},
			says:    onItsWay,
		},
		{
			name:    "Karpenter takes all pods",
			objects: []objects{moved, evictions("Evicted", "Evicted pod: Drifted", 0.2, gone...)},
			says:    onItsWay,
		},
		{
			name:    "a spot node with all pods is lost",
			objects: []objects{moved, evictions("TaintManagerEviction", "Marking for deletion Pod", 0.2, gone...)},
			says:    onItsWay,
		},
		{
			name:    "the Vertical Pod Autoscaler resizes all pods",
			objects: []objects{moved, evictions("EvictedByVPA", "Pod was evicted by VPA Updater", 0.2, gone...)},
			says:    onItsWay,
		},
		{
			name: "a drain takes all pods of an ordered StatefulSet",
			objects: []objects{startingPods("StatefulSet", 3, "web-0"), {
				ordinalCreated("web-0", 2, 0.2), ordinalCreated("web-1", 1, 4), ordinalCreated("web-2", 1, 4),
			}},
			says: onItsWay,
		},
		{
			name: "a drain takes all pods of a StatefulSet whose last pod has moved before",
			objects: []objects{startingPods("StatefulSet", 4, "web-0"), {
				ordinalCreated("web-0", 2, 0.2), ordinalCreated("web-1", 1, 4), ordinalCreated("web-2", 1, 4),
				ordinalCreated("web-3", 4, 1.5),
			}},
			says: onItsWay,
		},
		{
			name: "a drain takes all pods of a StatefulSet that was often scaled to zero",
			objects: []objects{startingPods("StatefulSet", 3, "web-0"), {
				ordinalCreated("web-0", 5, 0.2), ordinalCreated("web-1", 1, 1.5), ordinalCreated("web-2", 1, 1.5),
				repeatedEvent("StatefulSet/web", "Normal SuccessfulDelete", "Delete Pod web-0 in StatefulSet web successful", 3, 3.5, 2),
			}},
			says: onItsWay,
		},
		{
			name: "the node of an ordered StatefulSet is lost",
			objects: []objects{
				startingPods("StatefulSet", 4, "web-0"),
				evictions("TaintManagerEviction", "Marking for deletion Pod", 2, "web-0", "web-1", "web-2", "web-3"),
			},
			says: onItsWay,
		},
		{
			name:    "one new node replaces all nodes of a DaemonSet",
			objects: []objects{daemonOnNode(0.3)},
			says:    onItsWay,
		},
		{
			name: "an autoscaler adds and removes nodes beside an old node",
			objects: []objects{daemonOnNode(0.3), {
				nodeYAML("n2", "", ""), strings.Replace(podYAML("web-zzzzz", "n2", 60, readyFor(59, "")), "ReplicaSet", "DaemonSet", 1),
			}},
			says: onItsWay,
		},
		{
			name:    "other pods keep preempting a placeholder",
			objects: []objects{preemptedOften(-1)},
			says:    onItsWay,
		},
		{
			name:    "the node of a StatefulSet has rebooted, and is still cordoned",
			objects: []objects{behindCordon(1)},
			says:    onItsWay,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			answer := answerOf(evidenceCase{objects: slices.Concat(test.objects...)}.explain(t))
			hasFalseSign := test.says == plainDone && answer.Reason != ""
			if answer.State == Stuck || hasFalseSign || !regexp.MustCompile(test.says).MatchString(answer.String()) {
				t.Errorf("want a healthy answer that matches %s, got the reason %q:\n%s", test.says, answer.Reason, answer)
			}
		})
	}
}

// The pods that wait for the first pod of a StatefulSet do not excuse its losses.
func TestFirstOrdinalIsReplacedOften(t *testing.T) {
	all := append(startingPods("StatefulSet", 8, "web-0"), ordinalCreated("web-0", 6, 0.2))
	for i := 1; i < 8; i++ {
		all = append(all, ordinalCreated(fmt.Sprint("web-", i), 1, 4))
	}
	if answer := answerOf(evidenceCase{objects: all}.explain(t)); answer.State != Stuck {
		t.Errorf("want Stuck, got:\n%s", answer)
	}
}
