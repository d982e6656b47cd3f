package why

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestHealthyWorkloads has the automation of a production cluster. No row may be Stuck. A row can
// have broken neighbors, which differ from it in one fact, and have to be Stuck.
func TestHealthyWorkloads(t *testing.T) {
	const plainDone, onItsWay = `^Done: [^\n]*\n`, `^On its way`
	const noDatabase = "dial tcp db:1: connect: connection refused"
	type objects = []string
	type neighbors = map[string][]objects
	idle, one, two := deploymentYAML(0, 60), deploymentYAML(1, 60), deploymentYAML(2, 60)
	moved := append(startingPods("ReplicaSet", 3, "web-aaaaa", "web-bbbbb", "web-ccccc"),
		eventYAML("ReplicaSet/web", "Normal SuccessfulCreate", "Created pod", 6, 4, 0.2))
	gone := []string{"web-ddddd", "web-eeeee", "web-fffff"}
	givenUp := withText(failedMigration(), "failed: 4", "failed: 4, conditions: [{type: Failed, status: 'True'}]")
	server := podYAML("web-aaaaa", "n1", 60, readyFor(59, ""))
	dailyCrash := notReady(sixthRestart(6*24*60, 24*60))
	finishedRun := func(name string, started, ended float64) string {
		return runOfSync(name, started, fmt.Sprintf("completionTime: %q, conditions: [{type: Complete, status: 'True'}]", minutesAgo(ended)))
	}
	runsForHours := withText(behindActiveRun(5, readyFor(40, "")), minutesAgo(40), minutesAgo(220))
	withOldImage := func(podStatus string) objects {
		all := behindActiveRun(5, podStatus)
		return append(objects{all[0]}, withText(all[1:], "shop:1", "shop:0")...)
	}
	draining := deletedNamespace("NamespaceContentRemaining")
	probeKill := eventYAML("Pod/web-aaaaa", "Normal Killing", "Container app failed liveness probe, will be restarted", 1, 0.6, 0.6)
	withProbe := func(all objects) objects {
		return withText(all, "image:", "livenessProbe: {tcpSocket: {port: 80}}, image:")
	}

	for _, test := range []struct {
		name    string
		objects []objects // the first is explained
		log     string
		says    string
		broken  neighbors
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
		{
			name:    "a busy autoscaler has lost the events of its quick scale-downs",
			objects: []objects{busyAutoscaler(3)},
			says:    plainDone,
			broken:  neighbors{"the autoscaler has scaled down only once": {busyAutoscaler(1)}},
		},
		{
			name:    "Forbid has skipped a run behind a long one",
			objects: []objects{skippedRun(5)},
			says:    `^Done: .*Forbid skipped the run of 2026-03-01 11:50`,
			broken: neighbors{
				"the earlier run was short":                          {skippedRun(30)},
				"the earlier run has ended in time for a late start": {skippedRun(9.5)},
				"runs may overlap":                                   {withText(skippedRun(5), "Forbid", "Allow")},
			},
		},
		{
			name:    "a long run has ended seconds before the deadline of the next one",
			objects: []objects{skippedRun(9.1)},
			says:    `^Done: .*Forbid skipped`,
		},
		{
			name:    "Forbid has skipped a run behind one that is still active",
			objects: []objects{behindActiveRun(65, readyFor(40, ""))},
			says:    onItsWay,
			broken: neighbors{
				"that run cannot start, and a manual run has succeeded": {behindActiveRun(5, invalidImageStatus)},
				"the Job of that manual run still exists": {
					behindActiveRun(5, invalidImageStatus),
					{finishedRun("manual", 15, 5)},
				},
				"runs may overlap": {withText(behindActiveRun(65, readyFor(40, "")), "Forbid", "Allow")},
			},
		},
		{
			name:    "a run takes hours as usual, and a manual run beside it was short",
			objects: []objects{runsForHours, {finishedRun("earlier", 460, 225), finishedRun("manual", 6, 5)}},
			says:    onItsWay,
			broken: neighbors{
				"the earlier run was short, too": {runsForHours, {finishedRun("earlier", 250, 249), finishedRun("manual", 6, 5)}},
			},
		},
		{
			name:    "the work has grown, as a long manual run shows",
			objects: []objects{runsForHours, {finishedRun("earlier", 250, 249), finishedRun("manual", 185, 5)}},
			says:    onItsWay,
		},
		{
			name:    "the active run has the old template, and a manual run has succeeded",
			objects: []objects{withOldImage(readyFor(40, "")), {finishedRun("manual", 15, 5)}},
			says:    onItsWay,
			broken:  neighbors{"the active run cannot start": {withOldImage(invalidImageStatus), {finishedRun("manual", 15, 5)}}},
		},
		{
			name:    "a longer deadline has let a skipped run start",
			objects: []objects{startedLate()},
			says:    plainDone,
			broken:  neighbors{"a later run was missed": {withText(startedLate(), "11:50:00 +0000", "11:54:00 +0000")}},
		},
		{
			name:    "a Job waits for the node of its own pod",
			objects: []objects{behindOwnPod(readyFor(8, ""))},
			says:    `^Unknown: Insufficient cpu(?s:.*)when a running pod of the Job ends[^$]*\$ kubectl -n shop logs render-1 `,
			broken: neighbors{
				"that pod cannot start": {behindOwnPod(invalidImageStatus)},
				"another pod would still fill the node": {
					behindOwnPod(readyFor(8, "")),
					withText(objects{server}, "image:", "resources: {requests: {cpu: 2}}, image:"),
				},
			},
		},
		{
			name:    "a Job waits for the node on which its own pod pulls the image",
			objects: []objects{behindOwnPod(creatingStatus), {pullingEvent("render-1", 4)}},
			says:    `^(?:On its way|Unknown)`,
			broken: neighbors{
				"the pull hangs": {withText(behindOwnPod(creatingStatus), minutesAgo(8), minutesAgo(50)), {pullingEvent("render-1", 50)}},
			},
		},
		{
			name:    "a Job waits for the quota of another Job",
			objects: []objects{behindQuota(5)},
			says:    `^On its way: ResourceQuota batch(?s:.*)such as first-1`,
			broken: neighbors{
				"the other pod cannot start": {withText(behindQuota(5), readyFor(5, ""), invalidImageStatus)},
				"a server holds the quota": {
					withText(behindQuota(5), "batch/v1, kind: Job, name: first", "apps/v1, kind: ReplicaSet, name: web"),
				},
				"the quota counts finished pods":  {withText(behindQuota(5), "requests.cpu=3", "count/pods=1")},
				"the pod exceeds the whole quota": {withText(behindQuota(5), "requested: requests.cpu=3", "requested: requests.cpu=4")},
				"its own first pod cannot start": {
					withText(behindQuota(5), "completions: 1, parallelism: 1", "completions: 2, parallelism: 2"),
					{jobPodYAML("second-0", "n1", 5, invalidImageStatus)},
				},
			},
		},
		{
			name:    "a migration fails while its database starts",
			objects: []objects{failedMigration(), {startingDatabase(4)}},
			log:     noDatabase,
			says:    `^On its way: .*cannot reach db`,
			broken: neighbors{
				"the database does not start": {failedMigration(), {startingDatabase(6)}},
				"the Job has given up":        {givenUp, {startingDatabase(4)}},
			},
		},
		{
			name:    "the database of a migration has just come up",
			objects: []objects{failedMigration(), {databaseYAML(0.5)}},
			log:     noDatabase,
			says:    `^On its way: .*the next attempt may succeed`,
			broken:  neighbors{"an attempt has failed since": {failedMigration(), {databaseYAML(1.5)}}},
		},
		{
			name:    "a migration has succeeded, and its pod is still Running",
			objects: []objects{failedMigration(), {jobPodYAML("migrate-4", "n1", 0.2, exitedStatus("Running", 0, 0))}},
			says:    onItsWay,
			broken: neighbors{
				"it has failed again": {failedMigration(), {jobPodYAML("migrate-4", "n1", 0.2, exitedStatus("Running", 1, 0))}},
			},
		},
		{
			name:    "a container has crashed at its start, and once after a long run",
			objects: []objects{sixthRestart(20, 15)},
			says:    `^Done: .*restarted 6 times`,
			broken: neighbors{
				"it crashes every 15 minutes": {sixthRestart(90, 15)},
				"the run was short":           {sixthRestart(12, 8)},
			},
		},
		{
			name:    "a container that crashes once a day starts again",
			objects: []objects{dailyCrash},
			says:    `^On its way: container app`,
			broken: neighbors{
				"it was not ready before the crash": {withText(dailyCrash, "lastTransitionTime", "lastProbeTime")},
			},
		},
		{
			name:    "a probe kills a container once a day",
			objects: []objects{withProbe(dailyCrash), {probeKill}},
			says:    `^On its way: .*liveness probe`,
			broken:  neighbors{"it does so every 15 minutes": {withProbe(notReady(sixthRestart(90, 15))), {probeKill}}},
		},
		{
			name:    "the pods of a deleted namespace have a long grace period",
			objects: []objects{{draining, stoppingPod(15)}},
			says:    `^On its way: .*grace period`,
			broken: neighbors{
				"the grace period is over":   {{draining, stoppingPod(8)}},
				"nobody has deleted the pod": {{draining, server}},
				"an API does not answer":     {{deletedNamespace("NamespaceDeletionDiscoveryFailure"), stoppingPod(15)}},
			},
		},
		{
			name:    "the pods of a deleted namespace have stopped early",
			objects: []objects{{draining, workloadYAML("ReplicaSet", 1, "terminationGracePeriodSeconds: 1800,")}},
			says:    `^On its way: .*grace period`,
			broken: neighbors{
				"the grace period is over": {{draining, workloadYAML("ReplicaSet", 1, "terminationGracePeriodSeconds: 30,")}},
			},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			ask := func(input []objects) Answer {
				return answerOf(evidenceCase{objects: slices.Concat(input...), log: test.log}.explain(t))
			}
			answer := ask(test.objects)
			hasFalseSign := test.says == plainDone && answer.Reason != ""
			if answer.State == Stuck || hasFalseSign || !regexp.MustCompile(test.says).MatchString(answer.String()) {
				t.Errorf("want a healthy answer that matches %s, got the reason %q:\n%s", test.says, answer.Reason, answer)
			}
			for difference, input := range test.broken {
				if answer := ask(input); answer.State != Stuck {
					t.Errorf("want Stuck if %s, got:\n%s", difference, answer)
				}
			}
		})
	}
}

// The earlier attempts of a Job are in the past only if the last container has exited with 0.
func TestExitCodeSupersedesAttempts(t *testing.T) {
	for exitCode, want := range []string{"app exited with code 1", "app exits with code 1"} {
		all := append(failedMigration(), jobPodYAML("migrate-4", "n1", 0.2, exitedStatus("Running", exitCode, 0)))
		all[0], all[1] = all[1], all[0] // ask about the first attempt
		if answer := answerOf(evidenceCase{objects: all}.explain(t)); !strings.Contains(answer.Summary, want) {
			t.Errorf("want %q after the exit code %d, got:\n%s", want, exitCode, answer)
		}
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
