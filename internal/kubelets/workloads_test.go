//go:build linux

package kubelets

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/kubeplan/kubeplan/internal/kubelets/cluster"
)

var withWorkloads = flag.Bool("workloads", false, "run TestWorkloads, which writes plan/why/testdata/rollouts")

// TestWorkloads records whole workloads for the tests of plan/why. All scenes share one cluster:
//
//	go test -timeout 30m -run Workloads -workloads
func TestWorkloads(t *testing.T) {
	if !*withWorkloads {
		t.Skip("it needs -workloads")
	}
	c := cluster.Start(t)
	c.AddNodes(t, 2)
	tests := map[string]func(*testing.T){}
	for name, scene := range workloadScenes {
		tests[name] = func(t *testing.T) {
			if text := recordWorkload(newNamespace(t, c, name), scene); !t.Failed() {
				check(os.WriteFile("../../plan/why/testdata/rollouts/"+name+".jsonl", text, 0o644))
			}
		}
	}
	together(t, tests)
}

// A workloadScene is the life of one workload.
type workloadScene struct {
	words    string
	workload string // as kubectl names it
	cause    string // the reason that why has to give. It is empty if the workload needs no help.
	play     func(namespace)
}

// workload returns a manifest. Spec and pod are further fields, each followed by a comma.
func workload(kind, name, spec, pod string, containers ...string) string {
	version, selector := "apps/v1", "selector: {matchLabels: {app: "+name+"}},"
	if kind == "Job" {
		version, selector = "batch/v1", ""
	}
	return fmt.Sprintf("apiVersion: %s\nkind: %s\nmetadata: {name: %s}\nspec: {%s %s %s}",
		version, kind, name, spec, selector, podTemplate(name, pod, containers...))
}

func podTemplate(name, pod string, containers ...string) string {
	if !strings.Contains(pod, "volumes:") {
		pod += " volumes: [{name: shared, hostPath: {path: SHARED}}],"
	}
	return fmt.Sprintf("template: {metadata: {labels: {app: %s}}, spec: {%s automountServiceAccountToken: false, containers: [%s]}}",
		name, pod, strings.Join(containers, ", "))
}

// shell returns a container that runs a script. The end of its log is in its status if it fails.
func shell(name, script, fields string) string {
	return fmt.Sprintf(`{%s name: %s, image: "busybox:1", command: [sh, -c, %q], terminationMessagePolicy: FallbackToLogsOnError,
  volumeMounts: [{name: shared, mountPath: /shared}]}`, fields, name, script)
}

// listener returns the container app, which runs a script and is then ready.
func listener(script string) string {
	return shell("app", "trap exit TERM; "+script+"; httpd -p 80; sleep infinity & wait", portIsOpen)
}

const (
	portIsOpen      = "readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 3},"
	restartNever    = "restartPolicy: Never,"
	restartAlways   = "restartPolicy: Always,"
	failsTwice      = "sleep 5; echo >>/shared/runs; [ $(wc -l </shared/runs) -gt 2 ] || { echo 'error: the server is busy'; exit 75; }"
	badConfig       = "sleep 3; echo 'fatal: the configuration is invalid'; exit 1"
	databaseService = "apiVersion: v1\nkind: Service\nmetadata: {name: db}\nspec: {selector: {app: db}, ports: [{port: 80}]}"
)

func podQuota(pods int) string {
	return fmt.Sprintf("apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: pods}\nspec: {hard: {pods: %d}}", pods)
}

// completes is the scene of a Job that succeeds.
func completes(words, spec, pod string, containers ...string) workloadScene {
	return workloadScene{words: words, workload: "job/app", play: func(n namespace) {
		n.apply(workload("Job", "app", spec, pod, containers...))
		n.untilComplete("job/app")
	}}
}

// rollsOut is the scene in which each manifest is rolled out after the one before.
func rollsOut(words, workload string, manifests ...string) workloadScene {
	return workloadScene{words: words, workload: workload, play: func(n namespace) {
		for _, manifest := range manifests {
			n.apply(manifest)
			n.untilRolledOut(workload)
		}
	}}
}

// thenRests gives a container that has crashed the time to show that it works.
func thenRests(scene workloadScene) workloadScene {
	play := scene.play
	scene.play = func(n namespace) {
		play(n)
		time.Sleep(80 * time.Second)
	}
	return scene
}

// fails is like rollsOut, but the last manifest never works.
func fails(cause, words, workload string, manifests ...string) workloadScene {
	last := len(manifests) - 1
	return workloadScene{words: words, workload: workload, cause: cause, play: func(n namespace) {
		rollsOut(words, workload, manifests[:last]...).play(n)
		n.apply(manifests[last])
		time.Sleep(3 * time.Minute)
	}}
}

var workloadScenes = map[string]workloadScene{
	"job-retries": completes("Two pods fail, and the third succeeds.", "", restartNever, shell("app", failsTwice, "")),
	"job-restarts": completes("The container fails twice in the same pod, and then succeeds.",
		"", "restartPolicy: OnFailure,", shell("app", failsTwice, "")),
	"job-indexes-retry": completes("Each of three indexes fails once.",
		"completionMode: Indexed, completions: 3, parallelism: 3, backoffLimitPerIndex: 2,", restartNever,
		shell("app", "sleep 5; mkdir /shared/$JOB_COMPLETION_INDEX && exit 75; sleep 5", "")),
	"job-with-sidecar": completes("The kubelet stops a native sidecar with SIGTERM when the work is done.",
		"", restartNever+"initContainers: ["+shell("proxy", "trap 'sleep 5; exit 143' TERM; sleep infinity & wait", restartAlways)+"],",
		shell("app", "sleep 20", "")),
	"job-with-two-workers": completes("One worker needs 100 seconds more than the other.",
		"", restartNever, shell("users", "sleep 5", ""), shell("orders", "sleep 105", "")),
	"slow-sidecar": rollsOut("A native sidecar needs 70 seconds to pass its startup probe.", "deploy/app",
		workload("Deployment", "app", "", "initContainers: ["+shell("proxy", "sleep 70; httpd -f -p 81",
			restartAlways+"startupProbe: {tcpSocket: {port: 81}, periodSeconds: 5, failureThreshold: 30},")+"],", listener("sleep 1"))),
	"full-quota": rollsOut("The quota has room for one more pod. Each old pod holds its place while it terminates for 30 seconds.",
		"deploy/app",
		podQuota(3)+"\n---\n"+workload("Deployment", "app", "replicas: 2,", "", shell("app", "httpd -f -p 80", portIsOpen)),
		workload("Deployment", "app", "replicas: 2,", "", listener("sleep 2"))),
	"quota-below-surge": rollsOut("The quota has room for one of two surge pods, which needs 70 seconds to start.", "deploy/app",
		podQuota(3)+"\n---\n"+workload("Deployment", "app", "replicas: 2,", "", listener("sleep 1")),
		workload("Deployment", "app", "replicas: 2, strategy: {rollingUpdate: {maxSurge: 2}},", "", listener("sleep 70"))),
	"recreate": rollsOut("The strategy is Recreate, and the old pod needs 30 seconds to stop.", "deploy/app",
		workload("Deployment", "app", "strategy: {type: Recreate},", "", shell("app", "httpd -f -p 80", portIsOpen)),
		workload("Deployment", "app", "strategy: {type: Recreate},", "", listener("sleep 10"))),
	"daemonset-update": rollsOut("A DaemonSet with minReadySeconds is updated.", "ds/app",
		workload("DaemonSet", "app", "minReadySeconds: 10,", "", listener("sleep 1")),
		workload("DaemonSet", "app", "minReadySeconds: 10,", "", listener("sleep 15"))),
	"zero-and-back": {
		words: "A StatefulSet is scaled to zero and back. Its pods need 40 seconds to start.", workload: "sts/app",
		play: func(n namespace) {
			n.apply(workload("StatefulSet", "app", "replicas: 3, podManagementPolicy: Parallel,", "", listener("sleep 40")))
			n.untilRolledOut("sts/app")
			time.Sleep(20 * time.Second)
			n.kubectl("scale sts/app --replicas 0")
			n.until("api/v1/pods", `"items":\[\]`)
			n.kubectl("scale sts/app --replicas 3")
			n.untilRolledOut("sts/app")
		},
	},
	"deployment-rollback":  rollsBack("Deployment", "deploy/app", "replicas: 2,"),
	"statefulset-rollback": rollsBack("StatefulSet", "sts/app", "replicas: 2,"),
	"slow-dependency": thenRests(rollsOut("The program crashes until its database is ready, which takes 90 seconds.", "deploy/app",
		databaseService+"\n---\n"+workload("StatefulSet", "db", "", "", listener("sleep 90; touch /shared/up"))+"\n---\n"+
			workload("Deployment", "app", "", "",
				listener("[ -e /shared/up ] || { echo 'error: dial tcp db:80: connect: connection refused'; exit 1; }")))),
	"cronjob": {
		words: "A CronJob runs each minute, twice.", workload: "cj/app",
		play: func(n namespace) {
			n.apply("apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: app}\n" +
				"spec: {schedule: '* * * * *', jobTemplate: {spec: {" +
				podTemplate("app", restartNever, shell("app", "sleep 5", "")) + "}}}")
			n.until("apis/batch/v1/jobs", `(?s)"completionTime".*"completionTime"`)
		},
	},
	"late-secret": {
		words: "A controller writes the Secret of a volume after 40 seconds.", workload: "deploy/app",
		play: func(n namespace) {
			n.apply(workload("Deployment", "app", "", "volumes: [{name: shared, secret: {secretName: cert}}],", listener("sleep 20")))
			time.Sleep(40 * time.Second)
			n.kubectl("create secret generic cert --from-literal a=b")
			n.untilRolledOut("deploy/app")
		},
	},
	"one-pod-per-node": rollsOut("Each node takes one pod, and an old pod needs 80 seconds to stop.", "deploy/app",
		onePerNode("sleep 1"), onePerNode("sleep 2")),
	"job-ignores-failures": completes("Three pods exit with a code that the podFailurePolicy ignores.",
		"backoffLimit: 0, podFailurePolicy: {rules: [{action: Ignore, onExitCodes: {operator: In, values: [75]}}]},", restartNever,
		shell("app", strings.Replace(failsTwice, "-gt 2", "-gt 3", 1), "")),
	"job-loses-pod": {
		words: "The pod of a Job is deleted, and is replaced only when it has stopped.", workload: "job/app",
		play: func(n namespace) {
			n.apply(workload("Job", "app", "podReplacementPolicy: Failed,", restartNever, shell("app", "sleep 70", "")))
			n.until("api/v1/pods", `"ready":true`)
			n.kubectl("delete pods --all")
			n.untilComplete("job/app")
		},
	},
	"job-restarts-slowly": completes("The container fails twice after 35 seconds in the same pod, and then succeeds.",
		"", "restartPolicy: OnFailure,", shell("app", "sleep 30; "+failsTwice, "")),

	"update-crashes": fails("CrashLoopBackOff", "The new version exits after 3 seconds.", "deploy/app",
		workload("Deployment", "app", "", "", listener("sleep 1")),
		workload("Deployment", "app", "", "", listener(badConfig))),
	"crash-before-available": fails("CrashLoopBackOff", "The new version is ready, and crashes within minReadySeconds.", "sts/app",
		workload("StatefulSet", "app", "minReadySeconds: 60,", "", listener("sleep 1")),
		workload("StatefulSet", "app", "minReadySeconds: 60,", "", listener("httpd -p 80; sleep 15; "+badConfig))),
	"image-missing": fails("ImageNotFound", "The registry does not have the new image.", "sts/app",
		workload("StatefulSet", "app", "replicas: 2,", "", listener("sleep 1")),
		workload("StatefulSet", "app", "replicas: 2,", "", `{name: app, image: "localhost:5000/app:2"}`)),
	"config-missing": fails("ConfigMapNotFound", "The ConfigMap of the environment variables does not exist.", "ds/app",
		workload("DaemonSet", "app", "", "", shell("app", "sleep infinity", "envFrom: [{configMapRef: {name: settings}}],"))),
	"quota-too-small": fails("QuotaExceeded", "The quota has no room for the new pod.", "deploy/app",
		podQuota(1)+"\n---\n"+workload("Deployment", "app", "", "", listener("sleep 1")),
		workload("Deployment", "app", "", "", listener("sleep 2"))),
	"probe-denied": fails("ReadinessProbeFailed", "The server denies the probe access.", "deploy/app",
		workload("Deployment", "app", "", "",
			shell("app", "echo 'D:*' >/tmp/httpd.conf; httpd -f -p 80 -c /tmp/httpd.conf", "readinessProbe: {httpGet: {port: 80}},"))),
	"old-pod-has-lock": fails("OldPodBlocksNewPod", "The old pod holds a lock in a shared folder.", "deploy/app",
		workload("Deployment", "app", "", onFirstNode, listener(takesLock)),
		workload("Deployment", "app", "", onFirstNode, listener(takesLock+"; sleep 1"))),
	"job-always-fails": fails("ContainerFailed", "Each pod of the Job fails.", "job/app",
		workload("Job", "app", "", restartNever, shell("app", badConfig, ""))),
	"sidecar-never-starts": fails("CrashLoopBackOff", "The native sidecar of a Job exits before its startup probe succeeds.", "job/app",
		workload("Job", "app", "",
			restartNever+"initContainers: ["+shell("proxy", badConfig, restartAlways+"startupProbe: {tcpSocket: {port: 81}},")+"],",
			shell("app", "sleep 5", ""))),
}

const (
	onFirstNode = "nodeSelector: {kubernetes.io/hostname: node-1},"
	takesLock   = "mkdir /shared/lock 2>/dev/null || { echo 'error: /shared/lock is locked by another process'; exit 1; }; " +
		"trap 'rmdir /shared/lock; exit' TERM"
)

func onePerNode(script string) string {
	const apart = "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: " +
		"[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: app}}}]}}, terminationGracePeriodSeconds: 120,"
	return workload("Deployment", "app", "replicas: 2, strategy: {rollingUpdate: {maxUnavailable: 1}},", apart,
		shell("app", "trap 'sleep 80; exit' TERM; "+script+"; httpd -p 80; sleep infinity & wait", portIsOpen))
}

func rollsBack(kind, name, spec string) workloadScene {
	const words = "A good release is rolled back after 25 seconds. Pods need 20 seconds to start."
	return workloadScene{words: words, workload: name, play: func(n namespace) {
		n.apply(workload(kind, "app", spec, "", listener("sleep 19")))
		n.untilRolledOut(name)
		n.apply(workload(kind, "app", spec, "", listener("sleep 20")))
		time.Sleep(25 * time.Second)
		n.kubectl("rollout undo " + name)
		n.untilRolledOut(name)
	}}
}
