package why

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// TestLessInput leaves out what people may not have saved. The answers may be weaker, but not
// wrong: no alarm for what is fine, and no "done" for what is stuck. If only pods or events can
// show the state of a case, its header says so with "needs".
func TestLessInput(t *testing.T) {
	without := func(kinds ...string) func(int, string) bool {
		return func(_ int, kind string) bool { return !slices.Contains(kinds, kind) }
	}
	lessInput := map[string]func(i int, kind string) bool{
		"no events":        without("Event"),
		"no nodes":         without("Node"),
		"neither":          without("Event", "Node"),
		"no storage":       without("PersistentVolume", "PersistentVolumeClaim", "StorageClass"),
		"no ReplicaSets":   without("ReplicaSet"),
		"no revisions":     without("ControllerRevision"),
		"no pods":          without("Pod"),
		"half of the pods": func(i int, kind string) bool { return kind != "Pod" || i%2 == 0 },
		"the other half":   func(i int, kind string) bool { return kind != "Pod" || i%2 == 1 },
	}
	for _, file := range casesToVary(t) {
		data := read(t, file)
		want := readExpectation(t, data)
		items, err := manifest.Items(manifest.Input{Data: []byte(data)})
		if err != nil {
			t.Fatal(err)
		}
		for name, keep := range lessInput {
			var all, kept []plan.Object
			for i, item := range items {
				all = append(all, item.Object)
				if kinds.Short(item.Ref) == want.why || keep(i, item.Ref.Kind) {
					kept = append(kept, item.Object)
				}
			}
			whole := snapshot.New(time.Time{}, all...)
			cluster := snapshot.New(whole.Now(), kept...)
			lacksPods := len(cluster.List("Pod", "")) < len(whole.List("Pod", ""))
			if lacksPods && slices.Contains(want.needs, "pods") {
				continue
			}
			if !cluster.Knows("Node") && slices.Contains(want.needs, "nodes") {
				continue
			}
			answer := Explain(cluster, find(t, cluster, want.why))
			isFalseAlarm := want.state != "stuck" && answer.State == Stuck
			isFalseCalm := want.state == "stuck" && answer.State == Done
			if want.state == "done" && answer.State != Done && !strings.HasPrefix(name, "no ReplicaSets") {
				t.Errorf("%s with %s is done:\n%s", nameOf(file), name, answer)
			}
			if (isFalseAlarm || isFalseCalm) && (cluster.Knows("Event") || !slices.Contains(want.needs, "events")) {
				t.Errorf("%s with %s is %s:\n%s", nameOf(file), name, want.state, answer)
			}
		}
	}
}

// TestLongNames has the cases with names as clouds give them. They must not push the cause out of
// sight, and must not get lost.
func TestLongNames(t *testing.T) {
	const gke, eks = "gke-prod-eu-default-pool-4399eaa3-os4v", "ip-10-102-60-11.eu-central-1.compute.internal"
	longer := strings.NewReplacer("node-1", gke, "node-a", eks)
	for _, file := range casesToVary(t) {
		data := longer.Replace(read(t, file))
		want := readExpectation(t, data)
		if first := append(want.first, "")[0]; strings.Contains(first, "gke-") || strings.Contains(first, "ip-10-") {
			continue // such a name stands at the end
		}
		cluster, err := snapshot.Read([]byte(data))
		if err != nil {
			t.Fatal(err)
		}
		answer := Explain(cluster, find(t, cluster, want.why))
		for _, problem := range want.compare(answer) {
			t.Errorf("%s: %s", nameOf(file), problem)
		}
		usual := readCluster(t, file)
		said := longer.Replace(Explain(usual, find(t, usual, readExpectation(t, read(t, file)).why)).Summary)
		for _, name := range []string{gke, eks} {
			if strings.Contains(said, name) && !strings.Contains(answer.Summary, name) {
				t.Errorf("%s: the summary has lost the name of the node: %s", nameOf(file), answer.Summary)
			}
		}
	}
}

// olderWords are what Kubernetes 1.28 says in place of 1.37.
var olderWords = strings.NewReplacer(
	"had untolerated taint(s)", "had untolerated taint {node.kubernetes.io/some: taint}",
	"didn't match PersistentVolume's node affinity", "had volume node affinity conflict",
	"Preemption is not helpful for scheduling.", "Preemption is not helpful for scheduling..",
	"Waiting for a volume to be created either by the external provisioner '", `waiting for a volume to be created, either by external provisioner "`,
	"' or manually by the system administrator", `" or manually created by system administrator`,
	"couldn't parse image name", "couldn't parse image reference",
)

// TestOlderKubernetes has the cases in the words of Kubernetes 1.28, which does not repeat in the
// state of a container why an image cannot be pulled.
func TestOlderKubernetes(t *testing.T) {
	backOff := regexp.MustCompile(`(Back-off pulling image "[^"]+"): ErrImagePull: .*`)
	for _, file := range casesToVary(t) {
		data := read(t, file)
		want := readExpectation(t, data)
		items, err := manifest.Items(manifest.Input{Data: []byte(data)})
		if err != nil {
			t.Fatal(err)
		}
		var objects []plan.Object
		for _, item := range items {
			switch obj := item.Object.(type) {
			case *corev1.Pod:
				for i := range obj.Status.Conditions {
					obj.Status.Conditions[i].Message = olderWords.Replace(obj.Status.Conditions[i].Message)
				}
				for i := range obj.Status.ContainerStatuses {
					if waiting := obj.Status.ContainerStatuses[i].State.Waiting; waiting != nil {
						waiting.Message = backOff.ReplaceAllString(olderWords.Replace(waiting.Message), "$1")
					}
				}
			case *corev1.Event:
				obj.Message = olderWords.Replace(obj.Message)
			}
			objects = append(objects, item.Object)
		}
		cluster := snapshot.New(time.Time{}, objects...)
		isBackingOff := backOff.MatchString(strings.Join(strings.Fields(data), " "))
		if want.reason == "ImageNotFound" && isBackingOff && !strings.Contains(data, "Failed to pull image") { // nothing says why
			want.reason = "ImagePullBackOff"
		}
		for _, problem := range want.compare(Explain(cluster, find(t, cluster, want.why))) {
			t.Errorf("%s: %s", nameOf(file), problem)
		}
	}
}
