//go:build linux

package kubelets

import (
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/kubelets/cluster"
)

// After a reinstall, each pod of a StatefulSet gets its own disk back, by the recipes of
// docs/guarantees.md or by the advice of why. A command that is pasted twice, or late, does no harm.
func TestVolumes(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, "--pvclaimbinder-sync-period=1s")
	buildTool(t, c)
	c.AddNodes(t, 1)
	together(t, map[string]func(*testing.T){
		"manual":      func(t *testing.T) { uninstalled(t, c, "manual").followManual() },
		"empty-start": func(t *testing.T) { uninstalled(t, c, "empty-start").followManualAfterEmptyStart() },
		"why":         func(t *testing.T) { uninstalled(t, c, "why").followWhy() },
	})
}

// A reinstall has the StatefulSet app on static volumes.
type reinstall struct {
	namespace
	members []member
}

// A member is a replica with its first volume.
type member struct{ pod, claim, volume string }

// uninstalled writes a different file to each disk, retains the volumes, and deletes the
// StatefulSet and its claims.
func uninstalled(t *testing.T, c *cluster.Cluster, name string) reinstall {
	r := reinstall{namespace: newNamespace(t, c, name)}
	for ordinal, letter := range []string{"c", "b", "a"} { // the first volume is not that of the first pod
		pod := fmt.Sprint("app-", ordinal)
		m := member{pod: pod, claim: "data-" + pod, volume: name + "-" + letter}
		r.addVolume(m.volume, m.claim)
		r.members = append(r.members, m)
	}
	r.install()
	r.writeFiles("old")
	r.retainVolumes()
	r.kubectl("delete sts,pvc --all")
	for _, m := range r.members {
		r.untilReleased(m.volume)
	}
	return r
}

func (r reinstall) followManual() {
	r.install()
	for _, m := range r.members {
		r.runTwice(r.bindCommand(m))
		r.expectOldFile(m)
		r.expectRejection(r.bindCommand(m))
	}
	r.expectOldFilesAfterRestart()
}

// followManualAfterEmptyStart also needs the last step of the recipe, which must keep the new data.
func (r reinstall) followManualAfterEmptyStart() {
	for _, m := range r.members {
		r.addVolume(m.volume+"-new", m.claim)
	}
	r.install()
	r.writeFiles("new")
	for _, m := range r.members {
		r.runTwice(r.bindCommand(m))
		r.retainVolumes()
		r.kubectl("delete pvc --wait=false " + m.claim)
		r.kubectl("delete pod " + m.pod)
		r.expectOldFile(m)
		r.expectRejection(r.bindCommand(m))
	}
	r.expectOldFilesAfterRestart()
	for _, m := range r.members {
		if _, err := os.Stat(r.shared + "/" + m.volume + "-new/new-" + m.pod); err != nil {
			r.t.Errorf("the new data of %s is lost: %v", m.pod, err)
		}
	}
}

func (r reinstall) followWhy() {
	r.install()
	for _, m := range r.members {
		command := r.advisedCommand(m)
		r.runTwice(command)
		r.expectOldFile(m)
		r.expectRejection(command)
	}
	r.expectOldFilesAfterRestart()
}

// addVolume adds a volume with the reclaim policy Delete. Kubernetes wipes such a folder below /tmp.
func (r reinstall) addVolume(name, claim string) {
	r.apply(fill(`
apiVersion: v1
kind: PersistentVolume
metadata: {name: <name>}
spec:
  storageClassName: <namespace>
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  persistentVolumeReclaimPolicy: Delete
  claimRef: {namespace: <namespace>, name: <claim>}
  hostPath: {path: <folder>}
`, map[string]string{"name": name, "namespace": r.name, "claim": claim, "folder": r.cluster.SharedFolder(r.t, r.name+"/"+name)}))
}

func (r reinstall) install() {
	r.apply(fill(`
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: <namespace>}
provisioner: kubernetes.io/no-provisioner
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: app}
spec:
  replicas: 3
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "busybox:1", command: [sleep, infinity], volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {storageClassName: <namespace>, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`, map[string]string{"namespace": r.name}))
}

func (r reinstall) writeFiles(prefix string) {
	for _, m := range r.members {
		r.inPod(m, "touch /data/"+prefix+"-"+m.pod)
	}
}

func (r reinstall) expectOldFile(m member) {
	if files := r.inPod(m, "ls /data"); files != "old-"+m.pod {
		r.t.Fatalf("%s does not have its own disk, but one with the files %q", m.pod, files)
	}
}

// expectOldFilesAfterRestart uses new pods, because a running pod keeps the disk of a Lost claim.
func (r reinstall) expectOldFilesAfterRestart() {
	r.kubectl("delete pods --all")
	for _, m := range r.members {
		r.expectOldFile(m)
	}
}

// inPod waits until the pod runs, and runs a command in it.
func (r reinstall) inPod(m member, command string) string {
	cluster.Eventually(r.t, m.pod+" runs", func() error {
		pod, err := r.cluster.Client.CoreV1().Pods(r.name).Get(r.t.Context(), m.pod, metav1.GetOptions{})
		if err == nil && pod.Status.Phase != corev1.PodRunning {
			return fmt.Errorf("the pod is %s", pod.Status.Phase)
		}
		return err
	})
	return r.cluster.Kubectl(r.t, "", append([]string{"exec", "--namespace", r.name, m.pod, "--"}, strings.Fields(command)...)...)
}

func (r reinstall) untilReleased(volume string) {
	r.kubectl("wait --for jsonpath={.status.phase}=Released --timeout " + cluster.Timeout.String() + " pv/" + volume)
}

func (r reinstall) retainVolumes() {
	r.runTwice(strings.ReplaceAll(commandOfRecipe(r.t, "Retain the volumes"), "NAMESPACE", r.name))
}

func (r reinstall) bindCommand(m member) string {
	names := strings.NewReplacer("VOLUME", m.volume, "NAMESPACE", r.name, "PVC", m.claim)
	return names.Replace(commandOfRecipe(r.t, "Bind a retained volume again"))
}

var shellBlock = regexp.MustCompile("(?s)```sh\n(.*?)```")

// commandOfRecipe returns the only command below a heading of the manual.
func commandOfRecipe(t *testing.T, heading string) string {
	_, rest, _ := strings.Cut(string(must(os.ReadFile("../../docs/guarantees.md"))), "\n### "+heading+"\n")
	section, _, _ := strings.Cut(rest, "\n#")
	blocks := shellBlock.FindAllStringSubmatch(section, -1)
	if len(blocks) != 1 {
		t.Fatalf("the section %q has %d commands", heading, len(blocks))
	}
	return blocks[0][1]
}

// advisedCommand waits until why says that the claim gets no volume, and returns its first remedy.
func (r reinstall) advisedCommand(m member) string {
	answer := r.untilWhyEvery(time.Second, "sts/app", "why explains "+m.claim, func(answer whyAnswer) bool {
		return answer.Reason == "NoMatchingVolume" && strings.Contains(answer.Summary, "PVC "+m.claim)
	})
	if len(answer.Remedies) == 0 || !slices.Contains(answer.Remedies[0].Command, "patch") {
		r.t.Fatalf("why advises no patch: %+v", answer)
	}
	return "'" + strings.Join(answer.Remedies[0].Command, "' '") + "'"
}

// runTwice runs a command, which has to succeed, and repeats it. The API server may reject the
// repetition: that depends on how fast Kubernetes reacts.
func (r reinstall) runTwice(command string) {
	first := cluster.Run(r.t, r.inShell(command))
	second, _ := r.inShell(command).CombinedOutput()
	r.t.Logf("$ %s\n%s\n%s", strings.TrimSpace(command), first, second)
}

// expectRejection pastes a command late, when its volume is in use.
func (r reinstall) expectRejection(command string) {
	if output, err := r.inShell(command).CombinedOutput(); err == nil {
		r.t.Fatalf("the command has no precondition:\n$ %s\n%s", command, output)
	}
}

func (r reinstall) inShell(command string) *exec.Cmd {
	return r.cluster.Command("sh", "-c", `kubectl() { command kubectl --kubeconfig "$KUBECONFIG" "$@"; }; `+command)
}
