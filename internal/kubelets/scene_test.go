//go:build linux

package kubelets

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/kubelets/cluster"
)

const (
	statefulSet = "StatefulSet"
	daemonSet   = "DaemonSet"

	steered = "steered"
	rolling = "rolling"

	replicas = 3
)

var bothWorkloads = []string{steered, rolling}

// A release is a pod template.
type release struct {
	name    string
	script  string
	command string // in place of the shell
	hook    string // a script for postStart
}

// A scene has a steered workload beside one with RollingUpdate. Both get the same releases.
type scene struct {
	t           *testing.T
	cluster     *cluster.Cluster
	nodes       []*cluster.Node
	kind        string
	brokenAfter time.Duration
	settings    string // further fields of the annotation, from the next release on
	namespace   string
	folder      string // the pods see it as /shared

	original, current release

	mutex sync.Mutex
	pods  map[types.UID]*corev1.Pod // the last state of each pod that has ever existed
	// hadLongestBackOff has the pods that steering may replace beyond its bound.
	hadLongestBackOff map[types.UID]bool
}

func newScene(t *testing.T, c *cluster.Cluster, nodes []*cluster.Node, kind string, brokenAfter time.Duration, original release) *scene {
	s := &scene{
		t: t, cluster: c, nodes: nodes, kind: kind, brokenAfter: brokenAfter, original: original,
		namespace:         path.Base(t.Name()),
		pods:              map[types.UID]*corev1.Pod{},
		hadLongestBackOff: map[types.UID]bool{},
	}
	c.CreateNamespace(t, s.namespace)
	s.folder = c.SharedFolder(t, s.namespace)
	for _, workload := range bothWorkloads {
		c.SharedFolder(t, s.namespace+"/"+workload)
	}
	check(os.WriteFile(s.folder+"/up", nil, 0o644))
	follow(t, must(c.Client.CoreV1().Pods(s.namespace).Watch(t.Context(), metav1.ListOptions{})), s.observe)
	s.release(original)
	return s
}

func (s *scene) observe(pod *corev1.Pod, isGone bool) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if isGone {
		pod.DeletionTimestamp = new(metav1.Now())
	}
	s.pods[pod.UID] = pod
	if pod.DeletionTimestamp == nil && strings.Contains(quote(pod.Status), "back-off 5m0s") {
		s.hadLongestBackOff[pod.UID] = true
	}
}

// release applies a template to both workloads.
func (s *scene) release(r release) {
	s.current = r
	s.cluster.Kubectl(s.t, s.manifest(steered)+"---"+s.manifest(rolling), "apply", "--namespace", s.namespace, "--filename=-")
}

func (s *scene) manifest(workload string) string {
	annotations, strategy := "{}", "RollingUpdate"
	if workload == steered {
		annotations, strategy = fmt.Sprintf(`{kubeplan.io/steer: "{brokenAfter: %v, %s}"}`, s.brokenAfter, s.settings), "OnDelete"
	}
	var nodes []string
	for _, node := range s.nodes {
		nodes = append(nodes, node.Name)
	}
	lifecycle := "{}"
	if s.current.hook != "" {
		lifecycle = fmt.Sprintf("{postStart: {exec: {command: [sh, -c, %q]}}}", s.current.hook)
	}
	manifest := fill(`
apiVersion: apps/v1
kind: <kind>
metadata: {name: <workload>, annotations: <annotations>}
spec:
  minReadySeconds: 5
  updateStrategy: {type: <strategy>}
  selector: {matchLabels: {app: <workload>}}
  template:
    metadata: {labels: {app: <workload>, release: <release>}}
    spec:
      terminationGracePeriodSeconds: 1
      automountServiceAccountToken: false
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: <nodes>}]}]
      volumes: [{name: shared, hostPath: {path: <folder>}}]
      containers:
      - name: app
        image: busybox:1
        command: [<command>, -c, <script>]
        lifecycle: <lifecycle>
        env: [{name: WORKLOAD, value: <workload>}, {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
        readinessProbe: {httpGet: {port: 80, path: /up}, periodSeconds: 2, timeoutSeconds: 5}
        volumeMounts: [{name: shared, mountPath: /shared}]
`, map[string]string{
		"kind":        s.kind,
		"workload":    workload,
		"annotations": annotations,
		"strategy":    strategy,
		"release":     s.current.name,
		"nodes":       quote(nodes),
		"folder":      s.folder,
		"command":     cmp.Or(s.current.command, "sh"),
		"script":      quote(s.current.script),
		"lifecycle":   lifecycle,
	})
	if s.kind == statefulSet {
		manifest += fmt.Sprintf("  replicas: %d\n  podManagementPolicy: Parallel\n", replicas)
	}
	return manifest
}

// fill replaces each <name> in a manifest with its value.
func fill(manifest string, values map[string]string) string {
	for name, value := range values {
		manifest = strings.ReplaceAll(manifest, "<"+name+">", value)
	}
	return manifest
}

func quote(value any) string {
	return string(must(json.Marshal(value)))
}

// podsOf returns the pods of a workload and a release that meet a condition.
func (s *scene) podsOf(workload string, r release, condition func(*corev1.Pod) bool) []*corev1.Pod {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return slices.DeleteFunc(slices.Collect(maps.Values(s.pods)), func(pod *corev1.Pod) bool {
		return pod.Labels["app"] != workload || pod.Labels["release"] != r.name || !condition(pod)
	})
}

func isDeleted(pod *corev1.Pod) bool { return pod.DeletionTimestamp != nil }
func exists(pod *corev1.Pod) bool    { return !isDeleted(pod) }
func works(pod *corev1.Pod) bool     { return exists(pod) && isPodReady(pod) }

func hasRestarted(pod *corev1.Pod) bool {
	return exists(pod) && len(pod.Status.ContainerStatuses) > 0 && pod.Status.ContainerStatuses[0].RestartCount > 0
}

// until waits until both workloads have at least this count.
func (s *scene) until(what string, want int, count func(workload string) int) {
	for _, workload := range bothWorkloads {
		cluster.Eventually(s.t, fmt.Sprintf("%d pods of %s %s", want, workload, what), func() error {
			if got := count(workload); got < want {
				return fmt.Errorf("there are %d", got)
			}
			return nil
		})
	}
}

func (s *scene) untilAllAreReady() {
	s.until("are ready", replicas, func(workload string) int { return len(s.podsOf(workload, s.current, works)) })
}

func (s *scene) untilAllHaveRestarted() {
	s.until("have restarted", replicas, func(workload string) int { return len(s.podsOf(workload, s.current, hasRestarted)) })
}

func (s *scene) untilAllHaveWritten() {
	s.until("have written a file", replicas, func(workload string) int { return len(must(os.ReadDir(s.folder + "/" + workload))) })
}

// untilReplaced waits until so many pods have the current template.
func (s *scene) untilReplaced(count int) {
	s.until("are replaced", count, func(workload string) int { return len(s.podsOf(workload, s.current, exists)) })
}

// losePod deletes a pod of each StatefulSet, as a drain would, and waits until a second pod keeps
// failing.
func (s *scene) losePod(ordinal int) {
	for _, workload := range bothWorkloads {
		s.cluster.Kubectl(s.t, "", "delete", "pod", "--namespace", s.namespace, "--wait=false", fmt.Sprint(workload, "-", ordinal))
	}
	s.until("have restarted", 2, func(workload string) int { return len(s.podsOf(workload, s.current, hasRestarted)) })
}

// untilEvent waits for an event about the steered workload, and returns when it first came.
func (s *scene) untilEvent(reason, phrase string) (first time.Time) {
	options := metav1.ListOptions{FieldSelector: "involvedObject.name=" + steered + ",reason=" + reason}
	cluster.Eventually(s.t, fmt.Sprintf("an event %s says %q", reason, phrase), func() error {
		events := must(s.cluster.Client.CoreV1().Events(s.namespace).List(s.t.Context(), options)).Items
		for _, event := range events {
			if strings.Contains(event.Message, phrase) {
				first = event.FirstTimestamp.Time
				return nil
			}
		}
		return fmt.Errorf("the events are %s", quote(events))
	})
	return first
}

// setRoles labels the steered pods of these ordinals, all at the same time.
func (s *scene) setRoles(roles map[int]string) {
	pods := s.cluster.Client.CoreV1().Pods(s.namespace)
	var all sync.WaitGroup
	for ordinal, role := range roles {
		patch := fmt.Appendf(nil, `{"metadata": {"labels": {"role": %q}}}`, role)
		all.Go(func() {
			must(pods.Patch(s.t.Context(), fmt.Sprint(steered, "-", ordinal), types.MergePatchType, patch, metav1.PatchOptions{}))
		})
	}
	all.Wait()
}

func (s *scene) nodesWithOriginalPods() []*cluster.Node {
	pods := slices.Concat(s.podsOf(steered, s.original, exists), s.podsOf(rolling, s.original, exists))
	return slices.DeleteFunc(slices.Clone(s.nodes), func(node *cluster.Node) bool {
		return !slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return pod.Spec.NodeName == node.Name })
	})
}

// checkCost gives a bad release time to spread. It may cost one of the original pods, and those for
// which the kubelet has reported the longest back-off.
func (s *scene) checkCost() {
	time.Sleep(3 * short)
	for _, workload := range bothWorkloads {
		lost := len(s.podsOf(workload, s.original, isDeleted)) - len(s.podsOf(workload, s.current, works))
		excused := len(s.podsOf(workload, s.original, func(pod *corev1.Pod) bool { return isDeleted(pod) && s.hadLongestBackOff[pod.UID] }))
		s.t.Logf("%s: bad pods have replaced %d of %d original pods, %d of them after the longest back-off",
			workload, lost, replicas, excused)
		if workload == steered && lost-excused > 1 {
			s.t.Error("steering has exceeded maxUnavailable")
		}
	}
}

// recoverWith releases a template that works, and waits until all pods have it and are ready.
func (s *scene) recoverWith(r release) {
	s.release(r)
	start := time.Now()
	var both sync.WaitGroup
	for _, workload := range bothWorkloads {
		limit := cluster.Timeout
		if workload == rolling {
			limit = 3 * time.Minute // it does not recover from each scene
		}
		both.Go(func() {
			for len(s.podsOf(workload, r, works)) < replicas && time.Since(start) < limit {
				time.Sleep(100 * time.Millisecond)
			}
			ready := len(s.podsOf(workload, r, works))
			s.t.Logf("%s: %d of %d pods are ready after %v", workload, ready, replicas, time.Since(start).Round(time.Second))
			if workload == steered && ready < replicas {
				s.t.Error("steering has not repaired all pods")
			}
		})
	}
	both.Wait()
}
