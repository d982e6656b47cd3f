package why

import (
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why/internal/controllers"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

func noon() time.Time { return time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC) }

// TestDiagnose has pods as a kubelet reports them, of which the simulated cluster has none.
func TestDiagnose(t *testing.T) {
	const hourAgo, minuteAgo = `"2026-01-02T02:04:05Z"`, `"2026-01-02T03:03:05Z"`
	const unreadyNode = `{apiVersion: v1, kind: Node, metadata: {name: node1}, status: {conditions: [{type: ` +
		`Ready, status: "False", lastTransitionTime: ` + hourAgo + `, message: no network}]}}`
	const unreachable = `{spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]},
			status: {conditions: [{type: PodScheduled, status: "False", message: "1 node(s) didn't match PersistentVolume's node affinity"}]}}`
	const volumeInZone = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: shop}, spec: {volumeName: v1}, status: {phase: Bound}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: v1}, spec: {nodeAffinity: {required: ` +
		`{nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [b]}]}]}}}}`
	for _, test := range []struct {
		name, pod string
		objects   string // beside the pod
		want      string
	}{{
		name: "the statuses of containers are sorted by name",
		pod: `{spec: {nodeName: node1, containers: [{name: web, readinessProbe: {}}, {name: agent}]},
			status: {containerStatuses: [{name: agent, ready: true, state: {running: {}}}, {name: web, state: {running: {startedAt: ` + hourAgo + `}}}]}}`,
		want: "the readiness probe of container web fails. The container has not been ready for 1h",
	}, {
		name: "killed, and running again",
		pod: `{spec: {nodeName: node1, containers: [{name: web, readinessProbe: {}, resources: {limits: {memory: 1Gi}}}]},
			status: {containerStatuses: [{name: web, restartCount: 9, state: {running: {startedAt: ` + minuteAgo + `}},
				lastState: {terminated: {exitCode: 137, reason: OOMKilled, finishedAt: ` + minuteAgo + `}}}]}}`,
		want: "container web exceeds its memory limit of 1Gi. The container was OOMKilled. The container has restarted 9 times",
	}, {
		name: "ready, and killed again and again",
		pod: `{spec: {nodeName: node1, containers: [{name: web}]},
			status: {conditions: [{type: Ready, status: "True"}], containerStatuses: [{name: web, ready: true, ` +
			`restartCount: 212, state: {running: {startedAt: ` + minuteAgo + `}},
				lastState: {terminated: {exitCode: 137, reason: OOMKilled, finishedAt: ` + minuteAgo + `}}}]}}`,
		want: "node node1 is out of memory, and container web has no memory limit. The container was OOMKilled. The container has restarted 212 times",
	}, {
		name: "ready after the second try",
		pod: `{spec: {nodeName: node1, containers: [{name: web}]},
			status: {conditions: [{type: Ready, status: "True"}], containerStatuses: [{name: web, ready: true, ` +
			`restartCount: 1, state: {running: {startedAt: ` + minuteAgo + `}},
				lastState: {terminated: {exitCode: 1, finishedAt: ` + minuteAgo + `}}}]}}`,
		want: "nothing",
	}, {
		name: "not ready, since another container crashes",
		pod: `{spec: {nodeName: node1, containers: [{name: web, readinessProbe: {}}, {name: proxy}]},
			status: {containerStatuses: [{name: web, state: {running: {startedAt: ` + hourAgo + `}}},
				{name: proxy, restartCount: 30, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}]}}`,
		want: "container proxy exits with code 1. The container exited with code 1. The container has restarted 30 times",
	}, {
		name: "a crash that is long over",
		pod: `{spec: {nodeName: node1, containers: [{name: web, readinessProbe: {}}]},
			status: {containerStatuses: [{name: web, restartCount: 1, state: {running: {startedAt: ` + hourAgo + `}},
				lastState: {terminated: {exitCode: 1, finishedAt: ` + hourAgo + `}}}]}}`,
		want: "the readiness probe of container web fails. The container has not been ready for 1h",
	}, {
		name: "a crash with a message of several lines",
		pod: `{spec: {nodeName: node1, containers: [{name: web}]},
			status: {containerStatuses: [{name: web, restartCount: 7, state: {waiting: {reason: CrashLoopBackOff, message: back-off}},
				lastState: {terminated: {exitCode: 2, message: "panic: no URL\nmain.go:3"}}}]}}`,
		want: `container web exits with code 2: "panic: no URL". The container exited with code 2: "main.go:3". The container has restarted 7 times`,
	}, {
		name: "a liveness probe",
		pod: `{spec: {nodeName: node1, containers: [{name: web}]},
			status: {containerStatuses: [{name: web, restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, ` +
			`lastState: {terminated: {exitCode: 137}}}]}}`,
		objects: `{apiVersion: v1, kind: Event, metadata: {name: e, namespace: shop}, involvedObject: {uid: web-0}, reason: Killing,
			message: "Container web failed liveness probe, will be restarted", lastTimestamp: ` + minuteAgo + `}`,
		want: "the liveness probe keeps restarting container web. The container has restarted 4 times",
	}, {
		name: "an init container that waits",
		pod: `{spec: {nodeName: node1, initContainers: [{name: wait}], containers: [{name: web}]},
			status: {initContainerStatuses: [{name: wait, state: {running: {startedAt: ` + hourAgo + `}}}],
				containerStatuses: [{name: web, state: {waiting: {reason: PodInitializing}}}]}}`,
		want: "init container wait has not finished, so the other containers cannot start. The init container has been running for 1h",
	}, {
		name: "a sidecar that does not start",
		pod: `{spec: {nodeName: node1, initContainers: [{name: proxy, restartPolicy: Always, startupProbe: {}}], containers: [{name: web}]},
			status: {initContainerStatuses: [{name: proxy, started: false, state: {running: {startedAt: ` + hourAgo + `}}}]}}`,
		want: "the startup probe of container proxy fails. The container has not been ready for 1h",
	}, {
		name: "a readiness gate",
		pod: `{spec: {nodeName: node1, readinessGates: [{conditionType: example.com/health}], containers: [{name: web}]},
			status: {conditions: [{type: ContainersReady, status: "True"}, {type: example.com/health, status: "False", message: no target}],
				containerStatuses: [{name: web, ready: true, state: {running: {}}}]}}`,
		want: `the containers are ready, but the readiness gate example.com/health is not true: "no target"`,
	}, {
		name: "a scheduling gate",
		pod: `{spec: {schedulingGates: [{name: example.com/queue}]}, status: {conditions: [{type: ` +
			`PodScheduled, status: "False", reason: SchedulingGated, message: blocked}]}}`,
		want: `the scheduling gate example.com/queue has not been removed. Kubernetes reports: "blocked"`,
	}, {
		name: "a volume in a zone without nodes",
		pod:  unreachable,
		objects: `{apiVersion: v1, kind: Node, metadata: {name: node1, labels: {zone: a}}}
---
` + volumeInZone,
		want: `the volume is in zone b (PVC data), but no node is there. Kubernetes reports: "1 node(s) didn't match PersistentVolume's node affinity"`,
	}, {
		name: "a volume in a zone whose only node is full",
		pod:  unreachable,
		objects: `{apiVersion: v1, kind: Node, metadata: {name: node1, labels: {zone: b}}}
---
` + volumeInZone,
		want: `the volume is in zone b (PVC data), but the pod cannot be scheduled on any node there. ` +
			`Kubernetes reports: "1 node(s) didn't match PersistentVolume's node affinity"`,
	}, {
		name: "two resources that nodes lack",
		pod: `{spec: {containers: [{name: web, resources: {requests: {cpu: 100m, memory: 64Gi}}}]},
			status: {conditions: [{type: PodScheduled, status: "False", message: "0/10 nodes are available: 1 Insufficient cpu, 10 Insufficient memory."}]}}`,
		want: `Insufficient memory on 10 nodes. The pod requests 64Gi. Insufficient cpu on 1 node. The pod ` +
			`requests 100m cpu. Kubernetes reports: "0/10 nodes are available: 1 Insufficient cpu, 10 Insufficient memory"`,
	}, {
		name: "a node that is down",
		pod:  `{metadata: {deletionTimestamp: ` + hourAgo + `}, spec: {nodeName: node1}}`,
		objects: `{apiVersion: v1, kind: Node, metadata: {name: node1}, status: {conditions: [{type: Ready, ` +
			`status: Unknown, lastTransitionTime: ` + hourAgo + `, message: silence}]}}`,
		want: `node node1 is NotReady. Its kubelet has not posted a status for 1h. Pod web-0 stays ` +
			`Terminating until the kubelet confirms that the pod has stopped. Kubernetes reports: "silence"`,
	}, {
		name: "a network plugin that crashes, and its node",
		pod: `{spec: {nodeName: node1, containers: [{name: web}]},
			status: {containerStatuses: [{name: web, restartCount: 7, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 2}}}]}}`,
		objects: unreadyNode,
		want:    "container web exits with code 2. The container exited with code 2. The container has restarted 7 times",
	}, {
		name: "a pod that waits for the network of its node",
		pod: `{spec: {nodeName: node1, containers: [{name: web}]}, status: {containerStatuses: [{name: web, ` +
			`state: {waiting: {reason: ContainerCreating}}}]}}`,
		objects: unreadyNode,
		want:    `node node1 has been NotReady for 1h: "no network". Kubernetes reports: "no network"`,
	}, {
		name: "a volume of another pod, which is reported only once",
		pod: `{spec: {nodeName: node1, containers: [{name: web}]}, status: {phase: Pending, containerStatuses: ` +
			`[{name: web, state: {waiting: {reason: ContainerCreating}}}]}}`,
		objects: `{apiVersion: v1, kind: Event, metadata: {name: e, namespace: shop}, involvedObject: {uid: web-0}, reason: FailedAttachVolume,
			message: Volume is already used by web-1, lastTimestamp: ` + hourAgo + `}
---
{apiVersion: v1, kind: Event, metadata: {name: f, namespace: shop}, involvedObject: {uid: web-0}, reason: FailedMount,
			message: "Unable to attach or mount volumes: context deadline exceeded", lastTimestamp: ` + minuteAgo + `}`,
		want: `the pod cannot start on node node1: "Volume is already used by web-1". Kubernetes reports: "Volume is already used by web-1"`,
	}, {
		name: "a volume that came late, and then a large image",
		pod: `{spec: {nodeName: node1, containers: [{name: web}]}, status: {phase: Pending, containerStatuses: ` +
			`[{name: web, state: {waiting: {reason: ContainerCreating}}}]}}`,
		objects: `{apiVersion: v1, kind: Event, metadata: {name: e, namespace: shop}, involvedObject: {uid: web-0}, reason: FailedMount,
			message: timed out, lastTimestamp: ` + hourAgo + `}
---
{apiVersion: v1, kind: Event, metadata: {name: f, namespace: shop}, involvedObject: {uid: web-0}, reason: Pulling,
			message: Pulling image "shop:v1", lastTimestamp: ` + minuteAgo + `}`,
		want: `node node1 has been pulling an image for 1m. Kubernetes reports: 'Pulling image "shop:v1"'`,
	}, {
		name: "a volume that came late, and then an init container",
		pod: `{metadata: {creationTimestamp: "2026-01-02T03:04:00Z"}, spec: {nodeName: node1, initContainers: [{name: wait}], containers: [{name: web}]},
			status: {phase: Pending, conditions: [{type: PodReadyToStartContainers, status: "True"}],
				initContainerStatuses: [{name: wait, state: {running: {startedAt: "2026-01-02T03:04:00Z"}}}]}}`,
		objects: `{apiVersion: v1, kind: Event, metadata: {name: e, namespace: shop}, involvedObject: {uid: web-0}, reason: FailedMount,
			message: timed out, lastTimestamp: ` + minuteAgo + `}`,
		want: "nothing",
	}, {
		name: "a pod that was evicted",
		pod: `{spec: {nodeName: node1, containers: [{name: web}]}, status: {phase: Failed, reason: Evicted, message: the node was low on memory,
			containerStatuses: [{name: web, state: {terminated: {exitCode: 137}}}]}}`,
		want: `node node1 evicts the pod: "the node was low on memory". Kubernetes reports: "Evicted: the node was low on memory"`,
	}, {
		name: "a pod that was rejected like another one",
		pod:  `{metadata: {namespace: shop}, spec: {nodeName: node1}, status: {phase: Failed, reason: OutOfcpu, message: the node is full}}`,
		objects: `{apiVersion: v1, kind: Pod, metadata: {name: web-1, namespace: shop}, status: {phase: Failed, reason: OutOfcpu}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web-2, namespace: shop}, status: {phase: Failed, reason: Evicted}}`,
		want: `node node1 has no cpu left for the pod. 2 pods have failed with the reason OutOfcpu: "the node is full"`,
	}, {
		name: "a pod that is ready, but not for long enough",
		pod: `{metadata: {creationTimestamp: ` + hourAgo + `}, spec: {nodeName: node1, containers: [{name: web}]},
			status: {conditions: [{type: Ready, status: "True"}], containerStatuses: [{name: web, ready: true, state: {running: {}}}]}}`,
		want: "nothing",
	}, {
		name: "one of two containers has failed, and none is restarted",
		pod: `{spec: {nodeName: node1, restartPolicy: Never, containers: [{name: task}, {name: proxy}]},
			status: {containerStatuses: [{name: task, state: {terminated: {exitCode: 2, finishedAt: ` +
			`` + hourAgo + `}}}, {name: proxy, ready: true, state: {running: {}}}]}}`,
		want: "container task exits with code 2. The container exited with code 2",
	}, {
		name: "a sidecar that is a plain container",
		pod: `{spec: {nodeName: node1, restartPolicy: Never, containers: [{name: proxy}, {name: task}]},
			status: {containerStatuses: [{name: proxy, ready: true, state: {running: {}}}, {name: task, state: ` +
			`{terminated: {exitCode: 0, finishedAt: ` + hourAgo + `}}}]}}`,
		want: "container proxy still runs, although container task has finished. The pod cannot complete. Container task finished 1h ago",
	}} {
		t.Run(test.name, func(t *testing.T) {
			pod := strings.Replace(test.pod, "{", "{apiVersion: v1, kind: Pod, ", 1)
			items, err := manifest.Items(manifest.Input{Data: []byte(strings.ReplaceAll(pod+"\n---\n"+test.objects, "\t", " "))})
			if err != nil {
				t.Fatal(err)
			}
			unready := items[0].Object.(*corev1.Pod)
			unready.Namespace, unready.Name, unready.UID = "shop", "web-0", "web-0"
			var all []plan.Object
			for _, i := range items {
				all = append(all, i.Object)
			}
			found := diagnose(subject.Pod{Pod: unready, Workload: &appsv1.Deployment{}, Cluster: Options{}.inquiry(snapshot.New(noon(), all...))})
			got := "nothing"
			if found != nil {
				got = words.Sentences(found.Text(), found.Detail)
			}
			if got != test.want {
				t.Errorf("got  %s\nwant %s", got, test.want)
			}
		})
	}
}

// TestMainCause: the cause that most pods share counts, not that of the first pod.
func TestMainCause(t *testing.T) {
	rs := &appsv1.ReplicaSet{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "web", UID: "web"}}
	var all []plan.Object
	for i := range 3 {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
			Namespace: "shop", Name: fmt.Sprintf("pod-%d", i),
			OwnerReferences: []metav1.OwnerReference{{UID: rs.UID, Controller: new(true)}},
		}}
		if i == 0 {
			pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Message: "the nodes are full"}}
		} else {
			pod.Spec = corev1.PodSpec{NodeName: "node1", Containers: []corev1.Container{{Name: "app"}}}
			pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "app",
				State:                corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}},
				LastTerminationState: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1}}}}
		}
		all = append(all, pod)
	}
	waits := []plan.Wait{{For: plan.WaitPodReady, Object: plan.RefTo(rs)}}
	w := controllers.Workload{Object: rs, Cluster: Options{}.inquiry(snapshot.New(noon(), all...)), Waits: waits}
	if got := controllers.WhyPodsFail(w); got == nil || got.Cause != "container app exits with code 1" {
		t.Errorf("got %+v", got)
	}
}

// TestEditTemplate: the command changes the template, and that alone does not help all kinds.
func TestEditTemplate(t *testing.T) {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "db-2", Labels: map[string]string{appsv1.ControllerRevisionHashLabelKey: "old"}}}
	withPartition := func(partition int32, updateRevision string) *appsv1.StatefulSet {
		sts := &appsv1.StatefulSet{Status: appsv1.StatefulSetStatus{UpdateRevision: updateRevision}}
		sts.Spec.Ordinals = &appsv1.StatefulSetOrdinals{Start: 1}
		sts.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateStatefulSetStrategy{Partition: &partition}
		return sts
	}
	const lower = `kubectl -n shop patch sts/db -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":1}}}}' kubectl -n shop delete pod db-2`
	for _, test := range []struct {
		workload plan.Object
		want     string
	}{
		{&appsv1.Deployment{}, "kubectl -n shop edit deploy/db"},
		{&appsv1.StatefulSet{}, "kubectl -n shop edit sts/db kubectl -n shop delete pod db-2"},
		{withPartition(1, "new"), "kubectl -n shop edit sts/db kubectl -n shop delete pod db-2"},
		{withPartition(2, "new"), lower},
		{withPartition(2, "old"), "kubectl -n shop edit sts/db " + lower},
		{&batchv1.Job{}, "kubectl -n shop get job/db -o yaml"},
	} {
		test.workload.SetName("db")
		p := Options{}.inquiry(snapshot.New(noon())).PodOf(test.workload, pod)
		if got := fmt.Sprint(commandsOf(p.EditTemplate())); got != "["+test.want+"]" {
			t.Errorf("got  %s\nwant %s", got, test.want)
		}
	}
}

// commandsOf returns the commands without their notes.
func commandsOf(remedies []fix.Command) (lines []string) {
	for _, r := range remedies {
		lines = append(lines, Remedy{Command: r.Args}.String())
	}
	return lines
}
