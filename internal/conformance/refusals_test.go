package conformance

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/simtest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// A refusal that passes leaves a workload no fewer available pods than it has under Kubernetes.
func TestPassingRefusals(t *testing.T) {
	for _, test := range []struct {
		kind    string
		draw    func(*rapid.T) plan.Object
		maxSize int32
	}{
		{kind: "Deployment", draw: drawDeployment, maxSize: 20},
		{kind: "StatefulSet", draw: drawStatefulSet, maxSize: 5},
		{kind: "DaemonSet", draw: drawDaemonSet, maxSize: 5},
	} {
		t.Run(test.kind, func(t *testing.T) {
			k := kinds[slices.IndexFunc(kinds, func(k kind) bool { return k.name == test.kind })]
			stuck, complete := 0, 0
			rapid.Check(t, func(rt *rapid.T) {
				trial := trial{T: rt, outer: t, kind: k}
				at, size := trial.drawCluster(test.draw(rt), test.maxSize)
				if trial.compare(at, size, trial.drawRefusal(at)) < size {
					stuck++
				} else {
					complete++
				}
			})
			if stuck == 0 || complete == 0 {
				t.Errorf("%d workloads lack pods in the end, and %d do not: both must occur", stuck, complete)
			}
		})
	}
}

// trial is one random case.
type trial struct {
	*rapid.T
	outer *testing.T // for synctest
	kind  kind
}

// compare fails if Kubernetes has more available pods in each order of its informers. Pods beyond
// the desired number do not count. It returns the available pods of the planner.
func (t trial) compare(at plantest.Snapshot, desired int32, refusal passingRefusal) int32 {
	ours := t.settle(at, refusal, (*cluster).plan)
	var kubernetes *cluster
	for order := range orders {
		kubernetes = t.settle(at, refusal, func(c *cluster) error { return c.sync(t.kind.start, order) })
		if available(ours) >= min(available(kubernetes), desired) {
			return available(ours)
		}
	}
	// A listed deviation: an error ends a sync of Kubernetes, and so can hold back a broken rollout.
	undisturbed := t.settle(at, passingRefusal{}, func(c *cluster) error { return c.sync(t.kind.start, 0) })
	if hasBrokenTemplate(at.Workload) && available(ours) >= available(undisturbed) {
		return available(ours)
	}
	t.Fatalf("%d pods are available, and %d under Kubernetes, after %+v\nKubernetes:%s\nours:%s\n%s",
		available(ours), available(kubernetes), refusal,
		indent(kubernetes.history), indent(ours.history), snapshot{Snapshot: at})
	return 0
}

// settle lets one side work on a copy of the cluster. If the side comes to rest while the refusal
// lasts, the refusal ends then.
func (t trial) settle(at plantest.Snapshot, refusal passingRefusal, work func(*cluster) error) *cluster {
	c := newCluster(t.kind.subject, at, "")
	c.runsPods, c.passing = true, refusal
	var err error
	synctest.Test(t.outer, func(*testing.T) {
		time.Sleep(time.Until(at.Now))
		err = work(c)
		if refusal.refused > 0 {
			c.passing, c.unseen = passingRefusal{}, nil
			err = errors.Join(err, work(c))
		}
	})
	if err != nil {
		t.Fatalf("%v, after %+v\n%s", err, refusal, snapshot{Snapshot: at})
	}
	return c
}

// available counts the available pods, without trusting the status of the workload.
func available(c *cluster) (count int32) {
	for _, rs := range plantest.All[*appsv1.ReplicaSet](c.Snapshot) {
		count += rs.Status.AvailableReplicas
	}
	for _, pod := range plantest.All[*corev1.Pod](c.Snapshot) {
		if pod.Status.Phase == corev1.PodRunning {
			count++
		}
	}
	return count
}

// drawCluster rolls the workload out, and edits it up to three times. No controller has seen the
// last edit. The planner has worked on the earlier ones, so a rollout may be stuck.
func (t trial) drawCluster(workload plan.Object, maxSize int32) (at plantest.Snapshot, size int32) {
	sizes := rapid.Int32Range(1, maxSize)
	images := rapid.SampledFrom([]string{brokenImage + ":1", "web:2", brokenImage + ":2", "web:1"})
	t.kind.subject.Defaults(workload)
	at.Now = plantest.Epoch
	at.Workload = t.must(at.Server.Create(at.Now, workload))
	image, size := "web:1", sizes.Draw(t.T, "size")
	t.edit(&at, image, size)
	for range rapid.IntRange(1, 3).Draw(t.T, "edits") {
		at = t.settle(at, passingRefusal{}, (*cluster).plan).Snapshot
		at.Now, at.Undone = at.Now.Add(time.Minute), nil
		changes := rapid.SampledFrom([]string{"image", "size", "both"}).Draw(t.T, "changes")
		if changes != "size" {
			image = images.Draw(t.T, "image")
		}
		if changes != "image" {
			size = sizes.Draw(t.T, "size")
		}
		t.edit(&at, image, size)
	}
	return at, size
}

// edit sets the image and the number of pods.
func (t trial) edit(at *plantest.Snapshot, image string, size int32) {
	workload := generic.DeepCopy(at.Workload)
	switch w := workload.(type) {
	case *appsv1.Deployment:
		w.Spec.Template.Spec.Containers[0].Image, w.Spec.Replicas = image, &size
	case *appsv1.StatefulSet:
		w.Spec.Template.Spec.Containers[0].Image, w.Spec.Replicas = image, &size
	case *appsv1.DaemonSet:
		w.Spec.Template.Spec.Containers[0].Image = image
		t.selectNodes(at, int(size))
	}
	at.Workload = t.must(at.Server.Update(workload))
}

// selectNodes gives so many nodes the label that the DaemonSet selects. It adds missing nodes.
func (t trial) selectNodes(at *plantest.Snapshot, count int) {
	for i := len(at.List("Node")); i < count; i++ {
		t.must(at.Server.Create(at.Now, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprint("node", i)}}))
	}
	for i, node := range at.List("Node") {
		node = generic.DeepCopy(node)
		node.SetLabels(map[string]string{"selected": fmt.Sprint(i < count)})
		t.must(at.Server.Update(node))
	}
}

func (t trial) must(obj plan.Object, err error) plan.Object {
	if err != nil {
		t.Fatal(err)
	}
	return obj
}

var writeInHistory = regexp.MustCompile(`^(?:create|update|update-status|delete) (\w+ \S+)$`)

// drawRefusal chooses one of the objects that the planner writes if nothing is refused.
func (t trial) drawRefusal(at plantest.Snapshot) passingRefusal {
	var written []string
	for _, line := range t.settle(at, passingRefusal{}, (*cluster).plan).history {
		if match := writeInHistory.FindStringSubmatch(line); match != nil && !slices.Contains(written, match[1]) {
			written = append(written, match[1])
		}
	}
	if len(written) == 0 {
		t.Skip("the edit has changed nothing")
	}
	return passingRefusal{
		object:    rapid.SampledFrom(written).Draw(t.T, "object"),
		accepted:  rapid.IntRange(0, 1).Draw(t.T, "accepted"),
		refused:   rapid.SampledFrom([]int{1, 2, math.MaxInt}).Draw(t.T, "refused"),
		byWebhook: rapid.Bool().Draw(t.T, "byWebhook"),
	}
}

var webMeta = metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "web"}

func drawLimit(t *rapid.T, name string) *intstr.IntOrString {
	return new(intstr.Parse(rapid.SampledFrom([]string{"25%", "1", "2", "50%", "100%"}).Draw(t, name)))
}

// drawLimits draws maxSurge and maxUnavailable. zeros names those that may be 0.
func drawLimits(t *rapid.T, zeros ...string) (surge, unavailable *intstr.IntOrString) {
	surge, unavailable = drawLimit(t, "maxSurge"), drawLimit(t, "maxUnavailable")
	switch rapid.SampledFrom(zeros).Draw(t, "zero") {
	case "maxSurge":
		surge = new(intstr.FromInt32(0))
	case "maxUnavailable":
		unavailable = new(intstr.FromInt32(0))
	}
	return surge, unavailable
}

func drawDeployment(t *rapid.T) plan.Object {
	pods := simtest.WebSet(1).Spec
	d := &appsv1.Deployment{ObjectMeta: webMeta}
	d.Spec.Selector, d.Spec.Template = pods.Selector, pods.Template
	if plantest.Rarely(t, "Recreate", 8) {
		d.Spec.Strategy.Type = appsv1.RecreateDeploymentStrategyType
		return d
	}
	surge, unavailable := drawLimits(t, "none", "maxSurge", "maxUnavailable")
	d.Spec.Strategy.RollingUpdate = &appsv1.RollingUpdateDeployment{MaxSurge: surge, MaxUnavailable: unavailable}
	return d
}

func drawStatefulSet(t *rapid.T) plan.Object {
	pods := simtest.WebSet(1).Spec
	set := &appsv1.StatefulSet{ObjectMeta: webMeta}
	set.Spec.Selector, set.Spec.Template = pods.Selector, pods.Template
	if rapid.Bool().Draw(t, "Parallel") {
		set.Spec.PodManagementPolicy = appsv1.ParallelPodManagement
	}
	if rapid.Bool().Draw(t, "claims") {
		set.Spec.VolumeClaimTemplates = []corev1.PersistentVolumeClaim{*simtest.Claim("data", 1)}
	}
	set.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateStatefulSetStrategy{
		Partition:      new(rapid.Int32Range(0, 2).Draw(t, "partition")),
		MaxUnavailable: drawLimit(t, "maxUnavailable"),
	}
	return set
}

func drawDaemonSet(t *rapid.T) plan.Object {
	pods := simtest.WebSet(1).Spec
	set := &appsv1.DaemonSet{ObjectMeta: webMeta}
	set.Spec.Selector, set.Spec.Template = pods.Selector, pods.Template
	set.Spec.Template.Spec.NodeSelector = map[string]string{"selected": "true"}
	surge, unavailable := drawLimits(t, "maxSurge", "maxUnavailable")
	set.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateDaemonSet{MaxSurge: surge, MaxUnavailable: unavailable}
	return set
}
