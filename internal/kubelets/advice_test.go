//go:build linux

package kubelets

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kubeplan/kubeplan/internal/kubelets/cluster"
)

// TestAdvice runs the commands that why advises, and checks that they help:
//
//	go test -timeout 30m -run Advice
func TestAdvice(t *testing.T) {
	c := cluster.Start(t, "--unhealthy-zone-threshold=1")
	buildTool(t, c)
	c.AddNodes(t, 1)
	tests := map[string]func(*testing.T){}
	for name, play := range adviceScenes {
		tests[name] = func(t *testing.T) { play(newNamespace(t, c, name)) }
	}
	together(t, tests)

	t.Run("control-plane", func(t *testing.T) { // it closes all nodes, so it comes last
		n := newNamespace(t, c, "control-plane")
		n.kubectl("taint nodes --all node-role.kubernetes.io/control-plane:NoSchedule")
		n.apply(workload("Deployment", "app", "", "", listener("true")))
		n.followAdvice("deploy/app", "taint node")
	})
}

// onNode1 returns the workload app with one container. The other nodes belong to single scenes.
func onNode1(kind, spec, script string) string {
	return workload(kind, "app", spec, onFirstNode, listener(script))
}

func appService(selector string, port int, spec string) string {
	return fmt.Sprintf("apiVersion: v1\nkind: Service\nmetadata: {name: app}\nspec: {%s selector: {app: %s}, ports: [{port: %d}]}",
		spec, selector, port)
}

func cronJob(script string) string {
	return "apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: app}\nspec: {schedule: '*/2 * * * *', concurrencyPolicy: Forbid, " +
		"jobTemplate: {spec: {" + podTemplate("app", onFirstNode+"restartPolicy: OnFailure,", shell("app", script, "")) + "}}}"
}

var adviceScenes = map[string]func(namespace){
	"undo": func(n namespace) {
		n.deploy("deploy/app", onNode1("Deployment", "", "true"))
		n.apply(onNode1("Deployment", "", badConfig))
		n.followAdvice("deploy/app", "rollout undo")
		n.apply(onNode1("Deployment", "", badConfig))
		time.Sleep(10 * time.Second)
		n.apply(onNode1("Deployment", "", "true; "+badConfig))
		n.followAdvice("deploy/app", "--to-revision")
	},
	"resume": func(n namespace) {
		n.deploy("deploy/app", onNode1("Deployment", "", "true"))
		n.apply(onNode1("Deployment", "paused: true,", "sleep 1"))
		n.followAdvice("deploy/app", "rollout resume")
		n.apply(onNode1("Deployment", "replicas: 0,", "sleep 1"), appService("app", 80, ""))
		n.followAdvice("deploy/app", "--replicas=1")
	},
	"lock": func(n namespace) {
		n.deploy("deploy/app", onNode1("Deployment", "", takesLock))
		n.apply(onNode1("Deployment", "", takesLock+"; true"))
		n.followAdvice("deploy/app", `"maxSurge":0`)
	},
	"port": func(n namespace) {
		const surge = "updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}},"
		agent := func(script string) string {
			return workload("DaemonSet", "app", surge, onFirstNode+"hostNetwork: true,",
				shell("app", script+"; httpd -f -p 8123", "readinessProbe: {exec: {command: [pidof, httpd]}},"))
		}
		n.deploy("ds/app", agent("true"))
		n.apply(agent("sleep 0"))
		n.followAdvice("ds/app", `"maxSurge":0`)
	},
	"on-delete": func(n namespace) {
		const onDelete = "updateStrategy: {type: OnDelete},"
		n.apply(onNode1("StatefulSet", onDelete, "true"))
		n.until("api/v1/pods", `"ready":true`)
		n.apply(onNode1("StatefulSet", onDelete, "sleep 1"))
		n.followAdvice("sts/app", "delete pod")
	},
	"broken-pod": func(n namespace) {
		n.apply(onNode1("StatefulSet", "", badConfig))
		n.until("api/v1/pods", `"restartCount":[1-9]`)
		n.apply(onNode1("StatefulSet", "", "true"))
		n.followAdvice("sts/app", "delete pod")
	},
	"broken-revision": func(n namespace) { // without a partition, a single pod would return unchanged
		const spec = "replicas: 2, updateStrategy: {type: RollingUpdate},"
		n.deploy("sts/app", onNode1("StatefulSet", spec, "(sleep 60; killall httpd) & true"))
		n.kubectl("wait --for condition=Ready=false --timeout 5m pod/app-0")
		n.apply(onNode1("StatefulSet", spec, "true"))
		n.followAdvice("sts/app", "delete pod -l")
	},
	// The cluster has no cgroups, and Kubernetes no longer stops after 100 missed runs. So why cannot
	// be made to advise these commands.
	"memory-and-missed-runs": func(n namespace) {
		n.deploy("deploy/app", onNode1("Deployment", "", "true"))
		n.kubectl("set resources deploy/app -c app --limits=memory=64Mi")
		n.untilRolledOut("deploy/app")
		n.until("api/v1/pods", `"limits":\{"memory":"64Mi"`)

		n.apply(cronJob("true"))
		n.kubectl(`patch cj/app -p {"spec":{"startingDeadlineSeconds":200}}`)
		n.until("apis/batch/v1/cronjobs", `"startingDeadlineSeconds":200.*"lastScheduleTime"`)
	},
	"edit": func(n namespace) {
		n.apply(workload("Deployment", "app", "", onFirstNode, strings.Replace(listener("true"), "busybox:1", "localhost:5000/app:2", 1)))
		n.untilWhy("deploy/app", "why advises an edit", func(answer whyAnswer) bool {
			return slices.ContainsFunc(answer.Remedies, func(r whyRemedy) bool { return slices.Contains(r.Command, "edit") })
		})
		edit := n.cluster.Command("kubectl", "--kubeconfig", n.cluster.Path("kubeconfig"), "-n", n.name, "edit", "deploy/app")
		edit.Env = append(edit.Env, "KUBE_EDITOR=sed -i s,localhost:5000/app:2,busybox:1,")
		cluster.Run(n.t, edit)
		n.untilRolledOut("deploy/app")
	},
	"partition": func(n namespace) {
		n.apply(workload("StatefulSet", "app", "", onFirstNode, `{name: app, image: "localhost:5000/app:2"}`))
		n.until("api/v1/pods", "ErrImagePull")
		n.apply(onNode1("StatefulSet", "updateStrategy: {rollingUpdate: {partition: 1}},", "true"))
		n.followAdvice("sts/app", `"partition":0`, "delete pod")
	},
	"suspended": func(n namespace) {
		n.apply(workload("Job", "app", "suspend: true,", onFirstNode+restartNever, shell("app", "true", "")))
		n.followAdvice("job/app", `"suspend":false`)
	},
	"old-job": func(n namespace) {
		n.apply(cronJob(badConfig))
		n.until("api/v1/pods", `"restartCount":[1-9]`)
		n.apply(cronJob("true"))
		n.followAdvice("cj/app", "delete job")
	},
	"failed-run": func(n namespace) {
		withoutRetry := func(script string) string {
			return strings.NewReplacer("OnFailure", "Never", "jobTemplate: {spec: {", "jobTemplate: {spec: {backoffLimit: 0, ").Replace(cronJob(script))
		}
		n.apply(withoutRetry(badConfig))
		n.until("apis/batch/v1/jobs", `"type":"Failed"`)
		n.apply(withoutRetry("true"))
		n.paste("cj/app", "create job")
		n.untilComplete("job/app-now")
	},
	"peers": func(n namespace) { // the cluster has no DNS, so only the EndpointSlice shows the effect
		n.apply(appService("app", 80, "clusterIP: None,"),
			onNode1("StatefulSet", "serviceName: app,", "echo 'error: lookup app-0.app: no such host'; exit 1"))
		n.paste("sts/app", "publishNotReadyAddresses")
		n.until("apis/discovery.k8s.io/v1/endpointslices", `"ready":true`)
	},
	"account": func(n namespace) {
		n.apply(workload("Deployment", "app", "", onFirstNode+"serviceAccountName: app,", listener("true")))
		n.followAdvice("deploy/app", "create serviceaccount")
	},
	"finalizer": func(n namespace) {
		n.deploy("sts/app", onNode1("StatefulSet", "", "true"))
		n.kubectl(`patch pod app-0 -p {"metadata":{"finalizers":["example.com/backup"]}}`)
		n.apply(onNode1("StatefulSet", "", "sleep 1"))
		n.followAdvice("sts/app", `"finalizers":null`)
	},
	"service": func(n namespace) {
		n.deploy("deploy/app", workload("Deployment", "app", "", onFirstNode,
			shell("app", "httpd -f -p 80", portIsOpen+"ports: [{containerPort: 80}],")))
		n.apply(appService("apq", 80, ""))
		n.followAdvice("svc/app", "selector")
		n.apply(strings.Replace(appService("app", 80, ""), "port: 80", "port: 80, targetPort: web", 1))
		n.followAdvice("svc/app", "targetPort")
	},
	"leftover": func(n namespace) {
		const once = "mkdir /tmp/v/data || exit 1; mkdir /shared/once && exit 1; true"
		n.apply(workload("Deployment", "app", "",
			onFirstNode+"volumes: [{name: v, emptyDir: {}}, {name: shared, hostPath: {path: SHARED}}], initContainers: ["+
				strings.Replace(shell("init", once, ""), "volumeMounts: [", "volumeMounts: [{name: v, mountPath: /tmp/v}, ", 1)+"],",
			listener("true")))
		n.followAdvice("deploy/app", "delete pod")
	},
	"claim": func(n namespace) {
		withClass := func(class string) string {
			return onNode1("StatefulSet", "volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: "+class+
				", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}],", "true")
		}
		n.apply(withClass("typo"), "apiVersion: v1\nkind: PersistentVolume\nmetadata: {name: data}\n"+
			"spec: {storageClassName: local, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: SHARED}}")
		n.until("api/v1/pods", "Unschedulable")
		n.kubectl("delete sts/app --cascade=orphan")
		n.apply(withClass("local"))
		n.followAdvice("sts/app", "delete pvc")
	},
	"closed-node": func(n namespace) {
		node := n.cluster.AddNodes(n.t, 1)[0].Name
		there := "nodeSelector: {kubernetes.io/hostname: " + node + "},"
		n.kubectl("cordon " + node)
		n.apply(workload("Deployment", "app", "", there, listener("true")))
		n.followAdvice("deploy/app", "uncordon")

		n.kubectl("create poddisruptionbudget app --selector app=app --min-available 1")
		n.deploy("deploy/app", workload("Deployment", "app", "", "affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: "+
			"[{weight: 100, preference: {matchFields: [{key: metadata.name, operator: In, values: ["+node+"]}]}}]}},", listener("true")))
		n.kubectl("cordon " + node)
		n.paste("node/"+node, "--replicas=2")
		n.kubectl("drain --ignore-daemonsets --timeout 9m " + node)
		n.kubectl("uncordon " + node)
	},
	"dead-node": func(n namespace) {
		node := n.cluster.AddNodes(n.t, 1)[0]
		on := func(names string) string {
			return "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: " +
				"[{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [" + names + "]}]}]}}},"
		}
		agent := func(script string) string {
			return workload("DaemonSet", "agent", "", on("node-1, "+node.Name)+"tolerations: [{operator: Exists}],", listener(script))
		}
		n.deploy("sts/app", workload("StatefulSet", "app", "", on(node.Name), listener("true")))
		n.deploy("ds/agent", agent("true"))
		node.CutPower(n.t)
		node.WaitFor(n.t, "Unknown")
		n.apply(onNode1("StatefulSet", "", "true"), agent("sleep 1"))
		n.kubectl("delete pod app-0 --wait=false")
		n.paste("ds/agent", `"maxUnavailable":2`)
		n.until("apis/apps/v1/daemonsets", `"updatedNumberScheduled":1`)
		n.followAdvice("sts/app", "out-of-service")
		n.kubectl(`patch ds/agent -p {"spec":{"updateStrategy":{"rollingUpdate":{"maxUnavailable":1}}}}`)
		n.apply(agent("sleep 2"))
		n.followAdvice("ds/agent", "delete node")
	},
}

func (n namespace) deploy(workload, manifest string) {
	n.apply(manifest)
	n.untilRolledOut(workload)
}

// whyAnswer is a part of the output of "why -o json".
type whyAnswer struct {
	State, Reason, Summary string
	Remedies               []whyRemedy
}

type whyRemedy struct{ Command []string }

// untilWhy asks why about an object until it gives the wanted answer.
func (n namespace) untilWhy(object, what string, isWanted func(whyAnswer) bool) whyAnswer {
	return n.untilWhyEvery(20*time.Second, object, what, isWanted) // each answer reads the whole namespace
}

func (n namespace) untilWhyEvery(pause time.Duration, object, what string, isWanted func(whyAnswer) bool) (answer whyAnswer) {
	cluster.Eventually(n.t, what, func() error {
		time.Sleep(pause)
		// The exit status is 1 for Stuck.
		output, _ := n.cluster.Command("kubeplan", "why", object, "--kubeconfig", n.cluster.Path("kubeconfig"), "-n", n.name, "-o", "json").Output()
		answer = whyAnswer{}
		err := json.Unmarshal(output, &answer)
		n.t.Logf("%s: %s: %s", object, answer.State, answer.Summary)
		if err != nil || !isWanted(answer) {
			return fmt.Errorf("why says %s", output)
		}
		return nil
	})
	return answer
}

// paste waits for an answer that has a command for each of the phrases, and runs these commands.
func (n namespace) paste(object string, phrases ...string) {
	var commands [][]string
	n.untilWhy(object, fmt.Sprintf("why advises %q", phrases), func(answer whyAnswer) bool {
		commands = nil
		for _, phrase := range phrases {
			hasPhrase := func(r whyRemedy) bool { return strings.Contains(strings.Join(r.Command, " "), phrase) }
			if i := slices.IndexFunc(answer.Remedies, hasPhrase); i >= 0 {
				commands = append(commands, answer.Remedies[i].Command)
			}
		}
		return len(commands) == len(phrases)
	})
	for _, command := range commands {
		n.t.Logf("$ %s\n%s", strings.Join(command, " "), n.cluster.Kubectl(n.t, "", command[1:]...))
	}
}

// followAdvice pastes commands, and waits until nothing needs attention.
func (n namespace) followAdvice(object string, phrases ...string) {
	n.paste(object, phrases...)
	n.untilWhy(object, "the advice has helped", func(answer whyAnswer) bool { return answer.State == "Done" && answer.Reason == "" })
}
