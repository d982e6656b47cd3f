package controllers_test

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/sim/components"
)

// The image decides what a simulated container does. So a scene changes the image of a running pod
// in order to let its probe fail, or to freeze it as on a dead node. The pod keeps its revision.
var daemonImages = map[string]components.Behavior{
	"slow:2":        images["slow:2"],
	"bad:2":         {NeverReady: true},
	"failing-probe": {NeverReady: true},
	"frozen":        {NeverReady: true, Stop: time.Hour},
}

// fleetScene is a DaemonSet with maxUnavailable 2, which the controller of Kubernetes runs.
type fleetScene struct {
	t        *testing.T
	c        *testenv.Cluster
	ds       client.Object
	first    []corev1.Pod
	mostDown atomic.Int32
}

// newFleetScene uses RollingUpdate if there is no annotation.
func newFleetScene(t *testing.T, c *testenv.Cluster, nodes int, name, annotation string) *fleetScene {
	strategy := "rollingUpdate: {maxUnavailable: 2}"
	if annotation != "" {
		strategy, annotation = "type: OnDelete", fmt.Sprintf("kubeplan.io/steer: %q", annotation)
	}
	s := &fleetScene{t: t, c: c, ds: c.Apply(t, fmt.Sprintf(`
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: %s, annotations: {%s}}
spec:
  updateStrategy: {%s}
  selector: {matchLabels: {app: %[1]s}}
  template:
    metadata: {labels: {app: %[1]s}}
    spec:
      terminationGracePeriodSeconds: 3600
      tolerations: [{operator: Exists}]
      containers: [{name: main, image: "server:1"}]
`, name, annotation, strategy))[0]}
	s.await(nodes, serves("server:1"))
	s.first = pods(t, c, name)
	s.watchNodes()
	return s
}

// watchNodes records the most nodes that were without a ready pod at once.
func (s *fleetScene) watchNodes() {
	watcher, err := client.NewWithWatch(s.c.Config, client.Options{})
	if err != nil {
		s.t.Fatal(err)
	}
	changes, err := watcher.Watch(s.t.Context(), &corev1.PodList{}, client.MatchingLabels{"app": s.ds.GetName()})
	if err != nil {
		s.t.Fatal(err)
	}
	go func() {
		serving, isComplete := map[string]bool{}, false
		for change := range changes.ResultChan() {
			if pod, isPod := change.Object.(*corev1.Pod); isPod && change.Type != watch.Deleted && isServing(pod) {
				serving[pod.Name] = true
			} else if isPod {
				delete(serving, pod.Name)
			}
			if isComplete = isComplete || len(serving) == len(s.first); isComplete {
				s.mostDown.Store(max(s.mostDown.Load(), int32(len(s.first)-len(serving))))
			}
		}
	}()
}

func hasImage(image string) func(*corev1.Pod) bool {
	return func(pod *corev1.Pod) bool { return pod.Spec.Containers[0].Image == image }
}

func serves(image string) func(*corev1.Pod) bool {
	return func(pod *corev1.Pod) bool { return hasImage(image)(pod) && isServing(pod) }
}

func isNotServing(pod *corev1.Pod) bool { return !isServing(pod) }

func (s *fleetScene) isFirst(pod *corev1.Pod) bool {
	return slices.ContainsFunc(s.first, func(first corev1.Pod) bool { return first.UID == pod.UID })
}

func (s *fleetScene) count(test func(*corev1.Pod) bool) int {
	return len(slices.DeleteFunc(pods(s.t, s.c, s.ds.GetName()), func(pod corev1.Pod) bool { return !test(&pod) }))
}

func (s *fleetScene) await(atLeast int, test func(*corev1.Pod) bool) {
	s.t.Helper()
	testenv.Eventually(s.t, func() string {
		if count := s.count(test); count < atLeast {
			return fmt.Sprintf("%d pods of %s are as expected, want %d", count, s.ds.GetName(), atLeast)
		}
		return ""
	})
}

func (s *fleetScene) setPodImages(image string, which []corev1.Pod) {
	for _, pod := range which {
		changed := pod.DeepCopy()
		changed.Spec.Containers[0].Image = image
		pod.Spec.Containers = nil
		if err := s.c.Patch(s.t.Context(), changed, client.MergeFrom(&pod)); client.IgnoreNotFound(err) != nil {
			s.t.Fatal(err)
		}
	}
}

// badRelease lets all probes fail during a bad release, and then rolls it back. It returns how many
// nodes the release has broken, and how many good pods the rollback has replaced.
func (s *fleetScene) badRelease(failure time.Duration) (broken, replaced int) {
	setImage(s.t, s.c, s.ds, "bad:2")
	s.await(2, hasImage("bad:2"))
	s.setPodImages("failing-probe", s.first)
	s.await(len(s.first), isNotServing)
	time.Sleep(failure)
	s.setPodImages("server:1", s.first)
	s.await(len(s.first), func(pod *corev1.Pod) bool { return isServing(pod) || hasImage("bad:2")(pod) })
	good := s.count(s.isFirst)
	setImage(s.t, s.c, s.ds, "server:1")
	s.await(len(s.first), serves("server:1"))
	time.Sleep(failure)
	return len(s.first) - good, good - s.count(s.isFirst)
}

// setNodesReady sets the Ready condition of the nodes of some pods.
func (s *fleetScene) setNodesReady(status corev1.ConditionStatus, of []corev1.Pod) {
	for _, pod := range of {
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: pod.Spec.NodeName}}
		before := client.MergeFrom(node.DeepCopy())
		node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: status, LastTransitionTime: metav1.Now()}}
		if err := s.c.Status().Patch(s.t.Context(), node, before); err != nil {
			s.t.Fatal(err)
		}
	}
}

// startSteeredCluster applies the manifest after an edit, and returns a function that runs the program.
func startSteeredCluster(t *testing.T, nodes int, edit func(string) string) (*testenv.Cluster, func() *testenv.Process) {
	program, c := buildProgram(t), testenv.Start(t)
	c.AddNodes(nodes, daemonImages)
	c.RunKubernetes("daemonset-controller", "statefulset-controller")
	manifest, err := os.ReadFile("manifests/kubeplan-steer.yaml")
	if err != nil {
		t.Fatal(err)
	}
	c.Apply(t, edit(string(manifest)))
	user := c.User("system:serviceaccount:kubeplan:kubeplan-steer")
	awaitPermissions(t, user.Config(), "")
	return c, func() *testenv.Process {
		return c.RunProgram(user, program,
			"--steer", "--leader-elect=false", "--metrics-bind-address=0", "--health-probe-bind-address=0")
	}
}

func TestSteerDaemonSetBesideRollingUpdate(t *testing.T) {
	if !*runsRealTime {
		t.Skip("it takes 2 minutes: add -real-time")
	}
	const nodes = 20
	c, run := startSteeredCluster(t, nodes, strings.Clone)
	program := run()
	for name, annotation := range map[string]string{"rolling": "", "steered": "{maxUnavailable: 2, ignoreDownNodes: true}"} {
		report := func(what string, got, want int) {
			t.Logf("%s: %s: %d", name, what, got)
			if annotation != "" && got != want {
				t.Errorf("%s: want %d", what, want)
			}
		}
		broken, replaced := newFleetScene(t, c, nodes, name+"-bad", annotation).badRelease(5 * time.Second)
		report("nodes that a bad template and failing probes break", broken, 2)
		report("good pods that the rollback replaces", replaced, 0)

		s := newFleetScene(t, c, nodes, name+"-killed", annotation)
		setImage(t, c, s.ds, "slow:2")
		for _, progress := range []int{3, 9, 15} {
			s.await(progress, hasImage("slow:2"))
			program.Stop(syscall.SIGKILL)
			program = run()
		}
		s.await(nodes, serves("slow:2"))
		report("most nodes down while the steering program is killed three times", int(s.mostDown.Load()), 2)

		s = newFleetScene(t, c, nodes, name+"-down", annotation)
		dead := s.first[:3]
		s.setNodesReady(corev1.ConditionUnknown, dead)
		s.setPodImages("frozen", dead)
		s.await(len(dead), isNotServing)
		setImage(t, c, s.ds, "slow:2")
		time.Sleep(20 * time.Second)
		report("nodes updated in 20 seconds while 3 are down", s.count(serves("slow:2")), nodes-len(dead))
		s.setNodesReady(corev1.ConditionTrue, dead)
	}
}

func TestSteerWithoutPermissionsForDaemonSets(t *testing.T) {
	if !*runsRealTime {
		t.Skip("it needs a cluster of its own: add -real-time")
	}
	rules := regexp.MustCompile(`.*# only for DaemonSets\n.*\n.*\n`)
	c, run := startSteeredCluster(t, 1, func(manifest string) string { return rules.ReplaceAllString(manifest, "") })
	program, set := run(), steeredSets(t, c, "{}", 2, "db")[0]
	setImage(t, c, set, "slow:2")
	updated(t, c, set, "slow:2")
	program.Stop(syscall.SIGTERM)
	if log := program.Output.String(); strings.Count(log, "list daemonsets") != 1 || strings.Contains(log, "forbidden") {
		t.Errorf("the log does not name the missing permissions exactly once:\n%s", log)
	}
}
