package why_test

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/generic"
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
	// losesNode says that the node of an outdated pod dies after the first step.
	losesNode bool
	// isNoisy says that a Warning repeats, and that programs keep annotating the pods and the nodes.
	isNoisy bool
	// leaderChanged is how long ago steering has recorded the event LeaderUnclear, if it has.
	leaderChanged time.Duration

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
		"a bad release":          {release: "missing", idle: 15 * time.Minute, says: "^Stuck.*image.*--to-revision"},
		"a bad release, and a member was not saved": {
			annotation: "{members: [web, db]}", release: "missing", isDump: true, idle: time.Minute, says: "^Stuck.*image",
		},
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
		"noise is no step": {release: "web:2", idle: time.Hour, isNoisy: true, says: "^Stuck.*may not be running"},
		"a dead node":      {release: "web:2", losesNode: true, idle: 4 * time.Minute, says: "^Stuck: node"},
		"the leader is unclear": {
			release: "web:2", idle: time.Hour, leaderChanged: 20 * time.Second,
			says: "^On its way: the leader may have changed.* 40s.*now matches pod web-1",
		},
		"the leader has just become clear": {
			release: "web:2", idle: time.Hour, leaderChanged: 70 * time.Second, says: "^On its way.*should replace pod",
		},
		"the leader was unclear long ago": {
			release: "web:2", idle: time.Hour, leaderChanged: 30 * time.Minute, says: "^Stuck.*may not be running",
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
		"finished":         {release: "web:1", says: "^Done"},
		"paused":           {annotation: "{paused: true}", release: "web:2", says: "^Stuck: the update is paused"},
		"invalid":          {annotation: "{hold: a}", release: "web:2", says: `^Stuck.*unknown field "hold"`},
		"invalid, idle":    {annotation: "{hold: a}", release: "web:1", says: `unknown field "hold"`},
		"held":             {annotation: "{holdNodes: '!canary'}", release: "web:2", says: "is held.*get node .* --show-labels"},
		"a bad release":    {release: "missing", idle: 15 * time.Minute, says: "^Stuck.*image.*--to-revision"},
		"a rollback":       {release: "unready", rollback: true, says: "^On its way.*should replace pod"},
		"noise is no step": {release: "web:2", idle: time.Hour, isNoisy: true, says: "^Stuck.*may not be running"},
		"a dead node":      {release: "web:2", losesNode: true, idle: 4 * time.Minute, says: "^Stuck: node"},
		"nobody steers":    {release: "web:2", idle: time.Hour, says: "^Stuck.*may not be running"},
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
		steer(workload, cmp.Or(c.annotation, "{}"))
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
	if c.losesNode {
		pods := sim.List[*corev1.Pod](w.Cluster, "")
		oldest := slices.MinFunc(pods, func(a, b *corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
		must(nil, w.SetNodeSilent(oldest.Spec.NodeName, true))
	}
	w.Advance(c.idle)
	if workload := w.workload(); c.leaderChanged > 0 {
		must(w.Create(&corev1.Event{
			ObjectMeta:     metav1.ObjectMeta{Namespace: workload.GetNamespace(), Name: "leader"},
			InvolvedObject: corev1.ObjectReference{Kind: kind, Name: workload.GetName(), UID: workload.GetUID()},
			Reason:         "LeaderUnclear", Message: `updateLast "role=leader" now matches pod web-1`,
			LastTimestamp: metav1.NewTime(w.Now().Add(-c.leaderChanged)),
		}))
	}
	cluster := w.snapshot()
	if c.isNoisy {
		cluster = withNoise(cluster, w.workload())
	}
	if c.isDump {
		cluster = snapshot.New(w.Now(), cluster.List("", "")...)
	}
	answer := why.Explain(cluster, plan.RefTo(w.workload())).String()
	t.Log(answer)
	if !regexp.MustCompile("(?s)" + c.says).MatchString(answer) {
		t.Errorf("the answer does not match %s", c.says)
	}
}

func steer(workload plan.Object, annotation string) {
	workload.SetAnnotations(labels.Merge(workload.GetAnnotations(), labels.Set{workloads.SteerAnnotation: annotation}))
	switch workload := workload.(type) {
	case *appsv1.StatefulSet:
		workload.Spec.UpdateStrategy = appsv1.StatefulSetUpdateStrategy{Type: "OnDelete"}
	case *appsv1.DaemonSet:
		workload.Spec.UpdateStrategy = appsv1.DaemonSetUpdateStrategy{Type: "OnDelete"}
	}
}

// withNoise adds a Warning about a workload, and lets a program annotate each object just now.
func withNoise(cluster *snapshot.Cluster, workload plan.Object) *snapshot.Cluster {
	now := metav1.NewTime(cluster.Now())
	entry := metav1.ManagedFieldsEntry{Manager: "agent", Time: &now, FieldsV1: &metav1.FieldsV1{}}
	_ = entry.FieldsV1.UnmarshalJSON([]byte(`{"f:metadata":{"f:annotations":{"f:status":{}}}}`)) // it only keeps the text
	all := []plan.Object{&corev1.Event{
		ObjectMeta:     metav1.ObjectMeta{Namespace: workload.GetNamespace(), Name: "noise"},
		InvolvedObject: corev1.ObjectReference{Kind: plan.KindOf(workload).Kind, Name: workload.GetName(), UID: workload.GetUID()},
		Type:           corev1.EventTypeWarning, Reason: "FailedDelete", LastTimestamp: now,
	}}
	for _, obj := range cluster.List("", "") {
		obj = obj.DeepCopyObject().(plan.Object)
		obj.SetManagedFields([]metav1.ManagedFieldsEntry{entry})
		all = append(all, obj)
	}
	return snapshot.New(cluster.Now(), all...)
}

// TestSteeringKeepsTheCause: for the same failing pod, a steered workload gets the same cause and
// the same state as one with RollingUpdate. The test plays a rolling update, and also asks about a
// steered copy of each moment. If two pods fail for different causes, either may come first.
func TestSteeringKeepsTheCause(t *testing.T) {
	for _, kind := range []string{"StatefulSet", "DaemonSet"} {
		for _, history := range []string{
			"missing image", "crashing image", "unready image", "needs a Secret", "needs 9 CPUs", "needs a claim",
			"a node dies, version 2", "version 2, a node dies", "crashing image, a node dies",
		} {
			t.Run(kind+", "+history, func(t *testing.T) { compareWithSteering(t, kind, strings.Split(history, ", ")) })
		}
	}
}

func compareWithSteering(t *testing.T, kind string, steps []string) {
	w, err := newWorld(kind)
	if err != nil {
		t.Fatal(err)
	}
	for _, step := range steps {
		if err := actions[step](w); err != nil {
			t.Fatal(err)
		}
	}
	ref, compared := plan.RefTo(w.workload()), 0
	for pause := 2 * time.Second; pause < 10*time.Minute; pause = pause * 3 / 2 {
		w.Advance(pause)
		rolling := w.snapshot()
		want := why.Explain(rolling, ref)
		if want.Reason == "" {
			continue
		}
		compared++
		others := generic.Without(rolling.List("", ""), func(obj plan.Object) bool { return obj.GetUID() == ref.UID })
		for _, annotation := range []string{"{}", "{brokenAfter: 1h}"} {
			workload := w.workload()
			steer(workload, annotation)
			steered := snapshot.New(w.Now(), append(slices.Clip(others), workload)...).WithAll("PersistentVolumeClaim", "Secret", "StorageClass")
			got := why.Explain(steered, ref)
			isSame := got.Reason == want.Reason && got.Culprit == want.Culprit
			isSwapped := hasSign(got, want.Culprit) && hasSign(want, got.Culprit)
			if !isSame && !isSwapped || got.State != want.State {
				t.Fatalf("with RollingUpdate:\n%s\nwith the annotation %s:\n%s", want, annotation, got)
			}
		}
	}
	if compared == 0 {
		t.Error("no pod has failed")
	}
}

func hasSign(answer why.Answer, object plan.Ref) bool {
	return slices.ContainsFunc(answer.Signs, func(sign why.Step) bool { return sign.Object == object })
}
