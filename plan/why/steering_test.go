package why_test

import (
	"cmp"
	"regexp"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// steeredUpdate is the history of the steered workload web, which has three pods.
type steeredUpdate struct {
	annotation string
	// release is the image of an update, of which steering carries out the first step.
	release string
	// rollback says that the template is reverted two minutes later.
	rollback bool
	idle     time.Duration // until why is asked
	isDump   bool          // it may lack objects
	others   []plan.Object

	says string // a regular expression
}

func TestSteeredStatefulSet(t *testing.T) {
	budget := &policyv1.PodDisruptionBudget{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "all"},
		Spec:       policyv1.PodDisruptionBudgetSpec{Selector: selector, MinAvailable: new(intstr.FromInt32(3))},
	}
	for name, c := range map[string]steeredUpdate{
		"paused":                 {annotation: "{paused: true}", release: "web:2", says: "^Stuck: the update is paused.*Remove paused"},
		"a member is missing":    {annotation: "{members: [web, db]}", release: "web:2", says: "^Stuck.*db is missing"},
		"a member was not saved": {annotation: "{members: [web, db]}", release: "web:2", isDump: true, says: "^Unknown"},
		"a bad release":          {release: "missing", idle: 15 * time.Minute, says: "^Stuck.*image.*rollout undo"},
		"a rollback waits for brokenAfter": {
			annotation: "{brokenAfter: 30m, updateLast: app=web}", release: "unready", rollback: true,
			says: "^On its way.*replaces pod web-2 in 2[78]m.*brokenAfter.*delete pod web-2",
		},
		"the timer has just expired": {
			annotation: "{brokenAfter: 30m, updateLast: app=web}", release: "unready", rollback: true, idle: 29 * time.Minute,
			says: "^On its way.*should replace pod web-2",
		},
		"a budget refuses the eviction": {
			annotation: "{evict: true}", release: "web:2", idle: time.Hour, others: []plan.Object{budget},
			says: "^Stuck: PodDisruptionBudget all",
		},
		"a budget does not stop a deletion": {
			release: "web:2", idle: time.Hour, others: []plan.Object{budget}, says: "^Stuck.*may not be running",
		},
	} {
		t.Run(name, func(t *testing.T) { c.check(t, "StatefulSet") })
	}
}

func TestSteeredDaemonSet(t *testing.T) {
	for name, c := range map[string]steeredUpdate{
		"finished":      {release: "web:1", says: "^Done"},
		"paused":        {annotation: "{paused: true}", release: "web:2", says: "^Stuck: the update is paused"},
		"invalid":       {annotation: "{hold: a}", release: "web:2", says: `^Stuck.*unknown field "hold"`},
		"invalid, idle": {annotation: "{hold: a}", release: "web:1", says: `unknown field "hold"`},
		"held":          {annotation: "{holdNodes: '!canary'}", release: "web:2", says: "is held.*get node .* --show-labels"},
		"a bad release": {release: "missing", idle: 15 * time.Minute, says: "^Stuck.*image.*rollout undo"},
		"a rollback":    {release: "unready", rollback: true, says: "^On its way.*should replace pod"},
		"nobody steers": {release: "web:2", idle: time.Hour, says: "^Stuck.*may not be running"},
	} {
		t.Run(name, func(t *testing.T) { c.check(t, "DaemonSet") })
	}
}

func (c steeredUpdate) check(t *testing.T, kind string) {
	must := func(_ any, err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	w, err := newWorld(kind)
	must(nil, err)
	for _, obj := range c.others {
		must(w.Create(obj))
	}
	deploy := func(image string) {
		workload := w.workload()
		workload.SetAnnotations(labels.Merge(workload.GetAnnotations(),
			labels.Set{workloads.SteerAnnotation: cmp.Or(c.annotation, "{}")}))
		switch workload := workload.(type) {
		case *appsv1.StatefulSet:
			workload.Spec.UpdateStrategy = appsv1.StatefulSetUpdateStrategy{Type: "OnDelete"}
		case *appsv1.DaemonSet:
			workload.Spec.UpdateStrategy = appsv1.DaemonSetUpdateStrategy{Type: "OnDelete"}
		}
		workloads.Template(workload).Spec.Containers[0].Image = image
		must(w.Update(workload))
		w.Advance(time.Second)
	}
	deploy(c.release)
	must(nil, w.Delete(plan.RefTo(sim.List[*corev1.Pod](w.Cluster, "")[2]), metav1.DeleteOptions{}))
	w.Advance(2 * time.Minute)
	if c.rollback {
		deploy("web:1")
	}
	w.Advance(c.idle)
	cluster := w.snapshot()
	if c.isDump {
		cluster = snapshot.New(w.Now(), cluster.List("", "")...)
	}
	answer := why.Explain(cluster, plan.RefTo(w.workload())).String()
	t.Log(answer)
	if !regexp.MustCompile("(?s)" + c.says).MatchString(answer) {
		t.Errorf("the answer does not match %s", c.says)
	}
}
