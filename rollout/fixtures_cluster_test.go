package rollout_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
	"github.com/kubeplan/kubeplan/rollout"
)

// simulation is a cluster with the Deployment web. Its policy is in the annotation. The pods of an
// image that begins with "bad" never start.
type simulation struct {
	*sim.Cluster
	t       *testing.T
	created map[string]int // pods by image
	log     []string
	broken  plannertest.Violations
}

// emptySimulation has no Deployment yet. If bug is not nil, the planner has that bug.
func emptySimulation(t *testing.T, nodes int, bug plannertest.Bug) *simulation {
	s := &simulation{Cluster: sim.New(sim.Options{Nodes: nodes}), t: t}
	s.created, s.broken = map[string]int{}, plannertest.Violations{}
	for _, kind := range workloads.All()[:2] {
		if healthy := kind.Plan; bug != nil && kind.Name == "Deployment" {
			kind.Plan = func(d plan.Object, observed workloads.Observed) (workloads.Result, error) {
				return bug(healthy, d, observed)
			}
		}
		s.AddHost(kind)
	}
	s.SetImage("", components.Behavior{Ready: 10 * time.Second, Stop: 2 * time.Second})
	s.SetImage("crash", components.Behavior{Run: 5 * time.Second, ExitCodes: []int32{1}})
	s.OnWrite(func(w sim.Write) {
		if pod, isPod := w.After.(*corev1.Pod); isPod && w.Before == nil {
			s.created[pod.Spec.Containers[0].Image]++
		}
	})
	return s
}

// begin runs the image v1 with the default strategy.
func begin(t *testing.T, nodes int, replicas int32, policy string, edits ...editDeployment) *simulation {
	return emptySimulation(t, nodes, nil).begin(replicas, policy, edits...)
}

func (s *simulation) begin(replicas int32, policy string, edits ...editDeployment) *simulation {
	d := web(replicas)
	d.ObjectMeta = metav1.ObjectMeta{
		Namespace:   "default",
		Name:        "web",
		Annotations: map[string]string{workloads.PolicyAnnotation: policy},
	}
	d.Spec.Template, d.Spec.Strategy = template("v1"), appsv1.DeploymentStrategy{}
	for _, edit := range edits {
		edit(d)
	}
	_, err := s.Create(d)
	s.must(err)
	s.Advance(2 * time.Minute)
	clear(s.created)
	return s
}

func (s *simulation) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *simulation) web() *appsv1.Deployment {
	d, err := sim.Get[*appsv1.Deployment](s.Cluster, "default", "web")
	s.must(err)
	return d
}

func (s *simulation) edit(what string, wait time.Duration, change editDeployment) {
	s.must(sim.Edit(s.Cluster, "default", "web", change))
	s.log = append(s.log, what)
	s.Advance(wait)
	s.log[len(s.log)-1] += fmt.Sprintf(", %s later: %s", wait, s.pods())
}

func (s *simulation) image(image string, wait time.Duration) {
	if strings.HasPrefix(image, "bad") {
		s.SetImage(image, components.Behavior{Missing: true})
	}
	s.edit("image "+image, wait, func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Image = image })
}

func (s *simulation) scale(replicas int32, wait time.Duration) {
	s.edit(fmt.Sprint("scale ", replicas), wait, func(d *appsv1.Deployment) { d.Spec.Replicas = &replicas })
}

func (s *simulation) policy(policy string, wait time.Duration) {
	s.edit("policy "+policy, wait, func(d *appsv1.Deployment) { d.Annotations[workloads.PolicyAnnotation] = policy })
}

func (s *simulation) pause(isPaused bool, wait time.Duration) {
	s.edit(fmt.Sprint("paused ", isPaused), wait, func(d *appsv1.Deployment) { d.Spec.Paused = isPaused })
}

// count counts the pods that are not being deleted, by image.
func (s *simulation) count() map[string]int {
	count := map[string]int{}
	for _, pod := range sim.List[*corev1.Pod](s.Cluster, "default") {
		if pod.DeletionTimestamp == nil {
			count[pod.Spec.Containers[0].Image]++
		}
	}
	return count
}

// readyPods returns the ready pods whose image begins with a prefix.
func (s *simulation) readyPods(prefix string) []*corev1.Pod {
	return generic.Filter(sim.List[*corev1.Pod](s.Cluster, "default"), func(pod *corev1.Pod) bool {
		return pods.IsActive(pod) && pods.IsReady(pod) && strings.HasPrefix(imageOf(&pod.Spec), prefix)
	})
}

// evict deletes the ready pods of an image, one by one.
func (s *simulation) evict(image string) {
	for _, pod := range s.readyPods(image) {
		_ = s.RequestEviction("default", pod.Name) // the pod may be gone
		s.Advance(15 * time.Second)
	}
	s.log = append(s.log, fmt.Sprintf("the pods of %s are evicted: %s", image, s.pods()))
}

// failProbes makes pods unready for a while.
func (s *simulation) failProbes(list []*corev1.Pod, duration time.Duration) {
	for _, pod := range list {
		s.must(s.SetPodReady("default", pod.Name, false))
	}
	s.Advance(duration)
	for _, pod := range list {
		_ = s.SetPodReady("default", pod.Name, true) // the pod may be gone
	}
}

func (s *simulation) cordon(node string, isCordoned bool) {
	s.log = append(s.log, fmt.Sprintf("%s is cordoned: %t", node, isCordoned))
	s.must(sim.Edit(s.Cluster, "", node, func(n *corev1.Node) { n.Spec.Unschedulable = isCordoned }))
}

// quota limits the number of pods.
func (s *simulation) quota(pods int32) {
	s.log = append(s.log, fmt.Sprintf("a quota of %d pods", pods))
	_, err := s.Create(&corev1.ResourceQuota{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "team"},
		Spec:       corev1.ResourceQuotaSpec{Hard: corev1.ResourceList{"pods": *resource.NewQuantity(int64(pods), resource.DecimalSI)}},
	})
	s.must(err)
}

// loseImage keeps new pods of an image from starting. Its running pods stay.
func (s *simulation) loseImage(image string) {
	s.log = append(s.log, "new pods of "+image+" do not start")
	s.OnNewPod(func(pod *corev1.Pod) {
		if imageOf(&pod.Spec) == image {
			pod.Spec.NodeSelector = map[string]string{"has-the-image": "yes"}
		}
	})
}

// refusePods lets admission refuse the pods of an image, as if their ServiceAccount were gone.
func (s *simulation) refusePods(image string) {
	s.OnNew(func(obj plan.Object) error {
		if pod, isPod := obj.(*corev1.Pod); isPod && imageOf(&pod.Spec) == image {
			return apierrors.NewForbidden(corev1.Resource("pods"), pod.Name, errors.New("the ServiceAccount is gone"))
		}
		return nil
	})
}

// refuse lets some updates of ReplicaSets succeed, and refuses the next ones.
func (s *simulation) refuse(skip, times int) {
	s.log = append(s.log, fmt.Sprintf("%d updates will be refused, after %d others", times, skip))
	s.Fail(sim.Fault{Host: "deployment", Verb: "update", Times: times, Answer: func(target plan.Ref) error {
		if skip--; skip >= 0 {
			return nil
		}
		return apiserver.OverQuota(target)
	}})
}

// demand notes that a guarantee is broken, unless isKept is true. The history goes on, so that one
// guarantee does not hide another.
func (s *simulation) demand(guarantee string, isKept bool, format string, args ...any) {
	if !isKept {
		s.broken.Add(guarantee, fmt.Sprintf(format, args...), s.log)
	}
}

func total(count map[string]int) (sum int) {
	for _, n := range count {
		sum += n
	}
	return sum
}

// pods tells the pods as "v1:3 v2:1".
func (s *simulation) pods() string { return tell(s.count()) }

func tell(count map[string]int) string {
	var words []string
	for _, image := range slices.Sorted(maps.Keys(count)) {
		if count[image] > 0 {
			words = append(words, fmt.Sprintf("%s:%d", image, count[image]))
		}
	}
	return strings.Join(words, " ")
}

func (s *simulation) expect(what, got, want string) {
	s.t.Helper()
	if got != want {
		s.t.Fatalf("%s: got %q, want %q, after\n%s", what, got, want, strings.Join(s.log, "\n"))
	}
}

func (s *simulation) has(want string) {
	s.t.Helper()
	s.expect("pods", s.pods(), want)
}

// says checks the answer of why, as "Stuck RolloutAborted", and a part of its text.
func (s *simulation) says(want, part string) {
	s.t.Helper()
	var objects []plan.Object
	state := s.State()
	for _, kind := range state.Kinds() {
		objects = append(objects, state.List(kind, "")...)
	}
	answer := why.Explain(snapshot.New(s.Now(), objects...), plan.RefTo(s.web()))
	s.expect(answer.String(), strings.TrimSpace(fmt.Sprint(answer.State, " ", answer.Reason)), want)
	if !strings.Contains(answer.String(), part) {
		s.t.Errorf("the answer lacks %q:\n%s", part, answer)
	}
}

// reports checks the conditions of policies, and how often their events were recorded.
func (s *simulation) reports(want string) {
	s.t.Helper()
	count := map[string]int{}
	for _, c := range s.web().Status.Conditions {
		if strings.HasPrefix(string(c.Type), "Rollout") {
			count[string(c.Type)+"/"+c.Reason]++
		}
	}
	for _, event := range sim.List[*corev1.Event](s.Cluster, "default") {
		if strings.HasPrefix(event.Reason, "Rollout") {
			count["event "+event.Reason] += int(max(1, event.Count))
		}
	}
	s.expect("conditions and events", tell(count), want)
}

// drain drains the node of a pod of an image, with a budget that allows no gap.
func (s *simulation) drain(image string) {
	s.t.Helper()
	_, _ = s.Create(&policyv1.PodDisruptionBudget{ // it may exist already
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web"},
		Spec: policyv1.PodDisruptionBudgetSpec{
			MaxUnavailable: new(intstr.FromInt32(0)),
			Selector:       s.web().Spec.Selector,
		},
	})
	s.Advance(time.Second)
	pods := sim.List[*corev1.Pod](s.Cluster, "default")
	node := pods[slices.IndexFunc(pods, func(pod *corev1.Pod) bool {
		return pod.Spec.Containers[0].Image == image
	})].Spec.NodeName
	s.must(sim.Edit(s.Cluster, "", node, func(n *corev1.Node) { n.Spec.Unschedulable = true }))
	s.log = append(s.log, "drain "+node)
	for range 100 {
		pods = slices.DeleteFunc(sim.List[*corev1.Pod](s.Cluster, "default"), func(pod *corev1.Pod) bool {
			return pod.Spec.NodeName != node
		})
		for _, pod := range pods {
			_ = s.RequestEviction("default", pod.Name) // the budget may refuse
		}
		if s.Advance(15 * time.Second); len(pods) == 0 {
			s.Advance(time.Minute)
			s.must(sim.Edit(s.Cluster, "", node, func(n *corev1.Node) { n.Spec.Unschedulable = false }))
			return
		}
	}
	s.expect("the drain", "does not end", "ends")
}

// updated is a cluster with a Deployment whose image changes from v1 to v2.
func updated(t *testing.T, nodes int, d *appsv1.Deployment, policy rollout.Policy) *sim.Cluster {
	t.Helper()
	c := sim.New(sim.Options{Nodes: nodes})
	c.AddHost(workloads.Deployment(policy))
	c.AddHost(workloads.ReplicaSet(replicaset.Policy{}))
	d.ResourceVersion, d.Spec.Template.Spec.Containers[0].Image = "", "v1"
	if _, err := c.Create(d); err != nil {
		t.Fatal(err)
	}
	c.Advance(time.Minute)
	if err := sim.Edit(c, "default", "web", func(d *appsv1.Deployment) {
		d.Spec.Template.Spec.Containers[0].Image = "v2"
	}); err != nil {
		t.Fatal(err)
	}
	return c
}

func isDone(t *testing.T, c *sim.Cluster) bool {
	t.Helper()
	d, err := sim.Get[*appsv1.Deployment](c, "default", "web")
	if err != nil {
		t.Fatal(err)
	}
	return workloads.Status(d).Done
}

// podOf returns a pod of an image, or nil.
func (s *simulation) podOf(image string) *corev1.Pod {
	for _, pod := range sim.List[*corev1.Pod](s.Cluster, "default") {
		if imageOf(&pod.Spec) == image {
			return pod
		}
	}
	return nil
}

func (s *simulation) reason(kind appsv1.DeploymentConditionType) string {
	for _, c := range s.web().Status.Conditions {
		if c.Type == kind {
			return c.Reason
		}
	}
	return ""
}
