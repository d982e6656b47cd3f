//go:build linux

package kubelets

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/kubelets/cluster"
)

var update = flag.Bool("update", false, "save the recordings in internal/recordings")

// A podScene is about one pod. Its container "app" runs the shell script in args.
type podScene struct {
	words    string
	spec     string
	recovers bool
	ownNode  bool // the scene disturbs its node
	play     func(*recorder)
}

// These are parts of the pods.
const (
	serve   = `args: ["trap exit TERM; sleep 3; httpd -p 80; sleep infinity & wait"]`
	crash   = `args: ["sleep 3; echo 'fatal: the configuration is invalid'; exit 1"]`
	isReady = `readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 5}`

	healthyPod  = `{containers: [{` + serve + `, ` + isReady + `}]}`
	crashingPod = `{containers: [{` + crash + `, ` + isReady + `}]}`
	podWithEnv  = `{containers: [{` + serve + `, ` + isReady + `, envFrom: [{configMapRef: {name: settings}}]}]}`
)

var podScenes = map[string]podScene{
	"healthy-start": {
		words:    "The server listens after 3 seconds.",
		spec:     healthyPod,
		recovers: true,
		play:     func(r *recorder) { r.untilReady() },
	},
	"startup-probe": {
		words: "The server listens after 40 seconds, and has a startup probe.",
		spec: `{containers: [{args: ["sleep 40; httpd -f -p 80"], ` + isReady + `,
			startupProbe: {tcpSocket: {port: 80}, periodSeconds: 10, failureThreshold: 30}}]}`,
		recovers: true,
		play:     func(r *recorder) { r.untilReady() },
	},
	"hook": {
		words:    "The server runs, but its postStart hook takes a minute.",
		spec:     `{containers: [{` + serve + `, ` + isReady + `, lifecycle: {postStart: {exec: {command: [sleep, "60"]}}}}]}`,
		recovers: true,
		play:     func(r *recorder) { r.untilReady() },
	},
	"probe-fails": {
		words: "The server runs, but never listens.",
		spec:  `{containers: [{args: ["sleep infinity"], ` + isReady + `}]}`,
		play:  func(r *recorder) { time.Sleep(time.Minute) },
	},
	"crash-loop": {
		words: "The server exits after 3 seconds, until the kubelet reports its longest back-off.",
		spec:  crashingPod,
		play:  func(r *recorder) { r.untilReported("back-off 5m0s") },
	},
	"exits-at-once": {
		words: "The container exits at once, and has no probe.",
		spec:  `{containers: [{args: ["exit 1"]}]}`,
		play:  func(r *recorder) { r.untilReported(`"restartCount":4`) },
	},
	"start-error": {
		words: "The command of the container does not exist.",
		spec:  `{containers: [{command: [/no-such-command]}]}`,
		play:  func(r *recorder) { r.untilReported(`"restartCount":4`) },
	},
	"liveness-kill": {
		words: "The liveness probe always fails. The server exits with 0 when the kubelet stops it.",
		spec:  `{containers: [{args: ["trap 'exit 0' TERM; sleep infinity & wait"], livenessProbe: {tcpSocket: {port: 80}}}]}`,
		play:  func(r *recorder) { r.untilReported(`"restartCount":3`) },
	},
	"missing-image": {
		words: "The registry does not have the image.",
		spec:  `{containers: [{image: "localhost:5000/app:2"}]}`,
		play:  func(r *recorder) { time.Sleep(2 * time.Minute) },
	},
	"missing-volume": {
		words: "The ConfigMap of a volume does not exist.",
		spec: `{volumes: [{name: settings, configMap: {name: settings}}],
			containers: [{` + serve + `, volumeMounts: [{name: settings, mountPath: /settings}]}]}`,
		play: func(r *recorder) { time.Sleep(3 * time.Minute) },
	},
	"missing-config": {
		words: "The ConfigMap of the environment variables does not exist.",
		spec:  podWithEnv,
		play:  func(r *recorder) { time.Sleep(time.Minute) },
	},
	"deleted-before-start": {
		words: "The pod is deleted while it waits for its image.",
		spec:  `{containers: [{image: "localhost:5000/app:2"}]}`,
		play: func(r *recorder) {
			r.untilReported("ImagePullBackOff")
			r.kubectl("the pod is deleted", "delete", "pod", "app")
		},
	},
	"kubelet-restart": {
		words:    "The kubelet restarts while the server runs.",
		spec:     healthyPod,
		recovers: true,
		ownNode:  true,
		play: func(r *recorder) {
			r.untilReady()
			r.act("the kubelet restarts", r.node.RestartKubelet)
			time.Sleep(40 * time.Second)
			r.untilReady()
		},
	},
	"reboot": {
		words:    "The node loses its power, and boots when Kubernetes has noticed that.",
		spec:     healthyPod,
		recovers: true,
		ownNode:  true,
		play: func(r *recorder) {
			r.untilReady()
			r.reboot()
			r.untilReady()
		},
	},
	"reboot-init-container": {
		words:    "The node reboots, and so the init container runs again.",
		spec:     `{initContainers: [{name: init, args: ["sleep 15"]}], containers: [{` + serve + `, ` + isReady + `}]}`,
		recovers: true,
		ownNode:  true,
		play: func(r *recorder) {
			r.untilReady()
			r.reboot()
			r.untilReady()
		},
	},
	"reboot-crash-loop": {
		words:   "The server exits after 20 seconds. The node loses its power between two crashes, and boots.",
		spec:    `{containers: [{args: ["sleep 20; exit 1"], ` + isReady + `}]}`,
		ownNode: true,
		play: func(r *recorder) {
			r.untilReported(`"restartCount":1`)
			r.reboot()
			r.untilReported(`"restartCount":4`)
		},
	},
	"reboot-missing-config": {
		words:   "The server runs. Its ConfigMap is deleted, and the node reboots.",
		spec:    podWithEnv,
		ownNode: true,
		play: func(r *recorder) {
			r.kubectl("the ConfigMap is created", "create", "configmap", "settings")
			r.untilReady()
			r.kubectl("the ConfigMap is deleted", "delete", "configmap", "settings")
			r.reboot()
			r.untilReported("CreateContainerConfigError")
			time.Sleep(30 * time.Second)
		},
	},
	"new-image": {
		words: "The server gets a new image. It takes 5 seconds to stop.",
		spec:  `{containers: [{args: ["trap 'sleep 5; exit' TERM; sleep 3; httpd -p 80; sleep infinity & wait"], ` + isReady + `}]}`,
		play:  (*recorder).updateInPlace,
	},
	"new-image-no-probe": {
		words: "The server gets a new image, and has no probe.",
		spec:  `{containers: [{` + serve + `}]}`,
		play:  (*recorder).updateInPlace,
	},
	"new-image-sidecar": {
		words: "A sidecar and an init container that has ended get a new image.",
		spec: `{initContainers: [{name: init, args: ["sleep 1"]}, {name: sidecar, restartPolicy: Always, ` + serve + `, ` + isReady + `}],
			containers: [{args: ["sleep infinity"]}]}`,
		play: func(r *recorder) {
			r.untilReady()
			r.setImage("init=busybox:2", "sidecar=busybox:2")
			r.untilReported(`"restartCount":1`)
			r.untilReady()
		},
	},
	"new-image-missing": {
		words: "The server gets an image that the registry does not have, and then one that exists.",
		spec:  healthyPod,
		play: func(r *recorder) {
			r.untilReady()
			r.setImage("app=localhost:5000/app:2")
			r.untilReported("ImagePullBackOff")
			r.setImage("app=busybox:2")
			r.untilReady()
		},
	},
	"new-image-crash-loop": {
		words: "The server gets a new image while it waits for its back-off.",
		spec:  crashingPod,
		play: func(r *recorder) {
			// The kubelet does not report each short back-off, so a later one has to do.
			r.untilReported(`"restartCount":3`)
			r.untilReported("CrashLoopBackOff")
			restarts := r.lastPod().Status.ContainerStatuses[0].RestartCount
			r.setImage("app=busybox:2")
			r.untilReported(fmt.Sprintf(`"restartCount":%d`, restarts+2))
		},
	},
	"new-image-never-restarts": {
		words: "The server gets a new image, and its pod has the restartPolicy Never.",
		spec:  `{restartPolicy: Never, containers: [{` + serve + `, ` + isReady + `}]}`,
		play: func(r *recorder) {
			r.untilReady()
			r.setImage("app=busybox:2")
			time.Sleep(30 * time.Second)
		},
	},
	"dead-node": {
		words:   "The node loses its power for good. Kubernetes evicts the pod, which stays terminating.",
		spec:    healthyPod,
		ownNode: true,
		play: func(r *recorder) {
			r.untilReady()
			r.act("the node loses its power", r.node.CutPower)
			r.untilReported("deletionTimestamp")
			time.Sleep(time.Minute)
		},
	},
}

// Each scene reaches its end, and a pod that has to recover is then ready.
func TestRecord(t *testing.T) {
	t.Parallel()
	// Kubernetes would otherwise evict nothing while most nodes have no power.
	c := cluster.Start(t, "--unhealthy-zone-threshold=1")
	c.Load(t, cluster.Image{Names: []string{"busybox:2"}, Layers: []string{c.Busybox()}})
	shared := c.AddNodes(t, 1)[0]
	tests := map[string]func(*testing.T){}
	for name, scene := range podScenes {
		tests[name] = func(t *testing.T) {
			node := shared
			if scene.ownNode {
				node = c.AddNodes(t, 1)[0]
			}
			r := record(t, c, node, name, scene)
			scene.play(r)
			time.Sleep(2 * time.Second) // for the events
			if scene.recovers && !r.isReady() {
				t.Error("the pod is not ready")
			}
			if text := r.text(); *update && !t.Failed() {
				check(os.WriteFile("../recordings/testdata/"+name+".yaml", text, 0o644))
			}
		}
	}
	together(t, tests)
}

func (r *recorder) reboot() {
	r.act("the node loses its power", r.node.CutPower)
	r.node.WaitFor(r.t, corev1.ConditionUnknown)
	time.Sleep(20 * time.Second)
	r.act("the node boots", r.node.Boot)
	r.node.WaitFor(r.t, corev1.ConditionTrue)
}

// setImage takes arguments such as "app=busybox:2". The recording has them as its action.
func (r *recorder) setImage(images ...string) {
	r.kubectl("set image "+strings.Join(images, " "), append([]string{"set", "image", "pod/app"}, images...)...)
}

func (r *recorder) updateInPlace() {
	r.untilReady()
	r.setImage("app=busybox:2")
	r.untilReported(`"restartCount":1`)
	r.untilReady()
}
