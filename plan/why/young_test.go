package why_test

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
)

// moreActions are changes that the random histories do not make.
var moreActions = map[string]func(*world) error{
	"needs a gate": editTemplate(func(pod *corev1.PodSpec) {
		pod.SchedulingGates = []corev1.PodSchedulingGate{{Name: "example.com/quota"}}
	}),
	"invalid image": func(w *world) error {
		w.SetImage("invalid", components.Behavior{Waiting: &corev1.ContainerStateWaiting{Reason: "InvalidImageName"}})
		return setImage("invalid")(w)
	},
	"image is not loaded": func(w *world) error {
		w.SetImage("local", components.Behavior{Waiting: &corev1.ContainerStateWaiting{Reason: "ErrImageNeverPull"}})
		return setImage("local")(w)
	},
	"crashing first container": editTemplate(func(pod *corev1.PodSpec) {
		pod.Containers = append([]corev1.Container{{Name: "first", Image: "crashes", ReadinessProbe: &corev1.Probe{}}}, pod.Containers...)
	}),
	"a run each minute": edit(func(_ *world, obj plan.Object) (plan.Object, error) {
		spec := &obj.(*batchv1.CronJob).Spec
		spec.Schedule, spec.ConcurrencyPolicy = "* * * * *", batchv1.ReplaceConcurrent
		return obj, nil
	}),
	"one pod at a time": edit(func(_ *world, obj plan.Object) (plan.Object, error) {
		obj.(*batchv1.Job).Spec.Parallelism = new(int32(1))
		return obj, nil
	}),
	"a high priority": func(w *world) error {
		if _, err := w.Create(&schedulingv1.PriorityClass{ObjectMeta: metav1.ObjectMeta{Name: "high"}, Value: 1000}); err != nil {
			return err
		}
		return editTemplate(func(pod *corev1.PodSpec) { pod.PriorityClassName = "high" })(w)
	},
	"no priority": editTemplate(func(pod *corev1.PodSpec) { pod.PriorityClassName = "" }),
	"other pods": func(w *world) error {
		for range 3 {
			pod := &corev1.Pod{
				ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, GenerateName: "batch-"},
				Spec:       template("").Spec,
			}
			if _, err := w.Create(pod); err != nil {
				return err
			}
		}
		return nil
	},
	"scale to 8":  scale(8),
	"scale to 40": scale(40),
	"scale to 11": scale(11),
	"a long minReadySeconds": edit(func(_ *world, obj plan.Object) (plan.Object, error) {
		obj.(*appsv1.Deployment).Spec.MinReadySeconds = 500
		return obj, nil
	}),
	"most may be down": surge(intstr.FromInt32(2), intstr.FromInt32(14)),
	"no quota":         setQuota(func(int64) int64 { return 0 }),
}

// after returns a world in which some actions and pauses, separated by commas, have just happened.
func after(t *testing.T, kind, history string) *world {
	w, err := newWorld(kind)
	if err != nil {
		t.Fatal(err)
	}
	w.do(t, history)
	return w
}

func (w *world) do(t *testing.T, history string) {
	for step := range strings.SplitSeq(history, ", ") {
		if pause, err := time.ParseDuration(step); err == nil {
			w.Advance(pause)
			continue
		}
		action := actions[step]
		if action == nil {
			action = moreActions[step]
		}
		if err := action(w); err != nil {
			t.Fatal(err)
		}
	}
}

func (w *world) answerAfter(d time.Duration) why.Answer {
	w.Advance(d)
	return why.Explain(w.snapshot(), plan.RefTo(w.workload()))
}

// TestYoungCause: a cause is named at once, with its age and its advice, and is Stuck after two
// minutes.
func TestYoungCause(t *testing.T) {
	for _, c := range []struct {
		kind, history string
		reason        why.Reason
	}{
		{"Deployment", "crashing image", reasons.CrashLoopBackOff},
		{"Deployment", "needs a Secret", reasons.SecretNotFound},
		{"Deployment", "needs a claim", reasons.ClaimNotFound},
		{"Deployment", "needs a gate", reasons.SchedulingGated},
		{"Deployment", "needs an SSD", reasons.NodeSelectorMismatch},
		{"Deployment", "needs 9 CPUs", reasons.RequestsExceedNode},
		{"Deployment", "full quota, version 2", reasons.QuotaExceeded},
		{"StatefulSet", "needs an SSD", reasons.NodeSelectorMismatch},
		{"StatefulSet", "full quota, scale up", reasons.QuotaExceeded},
		{"DaemonSet", "crashing image", reasons.CrashLoopBackOff},
		{"Job", "needs a Secret", reasons.SecretNotFound},
	} {
		t.Run(c.kind+", "+c.history, func(t *testing.T) {
			w := after(t, c.kind, c.history)
			early := w.answerAfter(25 * time.Second)
			late := w.answerAfter(90 * time.Second)
			stuck := w.answerAfter(15 * time.Second)
			for begin, answer := range map[string]why.Answer{"Blocked for 2": early, "Blocked for 1m5": late, "Stuck: ": stuck} {
				if !strings.HasPrefix(answer.String(), begin) || answer.Reason != c.reason {
					t.Errorf("want %q and the reason %s, got %s:\n%s", begin, c.reason, answer.Reason, answer)
				}
			}
			if early.State != why.OnItsWay || late.State != why.OnItsWay {
				t.Errorf("the states are %s and %s", early.State, late.State)
			}
			hasSameAdvice := reflect.DeepEqual(late.Remedies, stuck.Remedies) && len(early.Remedies) == len(stuck.Remedies)
			if !hasSameAdvice || len(early.Chain) != len(stuck.Chain) {
				t.Errorf("the advice changes:\n%s\n%s\n%s", early, late, stuck)
			}
		})
	}
}

// TestBackOffInTheFirstSeconds: a kubelet restarts a container at once the first time, so a pod can
// be in CrashLoopBackOff three seconds after its creation.
func TestBackOffInTheFirstSeconds(t *testing.T) {
	cluster, err := snapshot.Read([]byte(`
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2026-01-02T03:04:00Z"}
spec: {nodeName: node1, containers: [{name: web}]}
status:
  containerStatuses:
  - name: web
    restartCount: 1
    state: {waiting: {reason: CrashLoopBackOff}}
    lastState: {terminated: {exitCode: 1, startedAt: "2026-01-02T03:04:02Z", finishedAt: "2026-01-02T03:04:03Z"}}
`))
	if err != nil {
		t.Fatal(err)
	}
	answer := why.Explain(cluster, plan.Ref{Kind: "Pod", Namespace: "shop", Name: "web"})
	if !strings.HasPrefix(answer.String(), "Blocked for 3s: CrashLoopBackOff") {
		t.Error(answer)
	}
}

// TestAgeIsNotInTheCondition: an operator would write its status each second.
func TestAgeIsNotInTheCondition(t *testing.T) {
	w := after(t, "Deployment", "needs an SSD")
	first, second := w.answerAfter(20*time.Second), w.answerAfter(time.Second)
	if first.String() == second.String() || first.Condition("Ready", 1) != second.Condition("Ready", 1) {
		t.Errorf("only the text for people should differ:\n%s\n%s", first, second)
	}
}

// TestAnswerIsPlainData: users compare and store answers. An unexported field would make cmp.Diff
// panic, and JSON would lose it.
func TestAnswerIsPlainData(t *testing.T) {
	answer := after(t, "Deployment", "needs an SSD").answerAfter(20 * time.Second)
	data, err := json.Marshal(answer)
	if err != nil {
		t.Fatal(err)
	}
	var stored why.Answer
	if err := json.Unmarshal(data, &stored); err != nil {
		t.Fatal(err)
	}
	if text := stored.String(); !strings.HasPrefix(text, "Blocked for 20s: ") || strings.Count(text, "Blocked") != 1 {
		t.Errorf("want the age once, in the first line:\n%s", text)
	}
	if diff := cmp.Diff(answer, stored); diff != "" {
		t.Errorf("JSON or String changes the answer:\n%s", diff)
	}
}

func TestCertainCauseIsStuckAtOnce(t *testing.T) {
	for history, reason := range map[string]why.Reason{
		"invalid image":       reasons.InvalidImageName,
		"image is not loaded": reasons.ErrImageNeverPull,
		// The young crash of another container does not hide it.
		"invalid image, crashing first container": reasons.InvalidImageName,
	} {
		if answer := after(t, "Deployment", history).answerAfter(20 * time.Second); answer.State != why.Stuck || answer.Reason != reason {
			t.Errorf("%s: want Stuck with the reason %s:\n%s", history, reason, answer)
		}
	}
}

// TestYoungJob: a migration may fail three times before its database is up.
func TestYoungJob(t *testing.T) {
	w := after(t, "Job", "crashing image, one pod at a time")
	if answer := w.answerAfter(110 * time.Second); !strings.HasPrefix(answer.String(), "Blocked for 1m50s") {
		t.Error(answer)
	}
	if answer := w.answerAfter(10 * time.Second); answer.State != why.Stuck {
		t.Error(answer)
	}
}

// TestRefusalThatIsOver: an earlier refusal does not make a new one old.
func TestRefusalThatIsOver(t *testing.T) {
	w := after(t, "Deployment", "full quota, version 2")
	w.Advance(10 * time.Second)
	w.do(t, "more quota")
	w.Advance(5 * time.Minute)
	w.do(t, "full quota, restart")
	if answer := w.answerAfter(20 * time.Second); !strings.HasPrefix(answer.String(), "Blocked for 20s") {
		t.Error(answer)
	}
}

// TestRunsThatAreAlwaysYoung: no Job of this CronJob gets two minutes old.
func TestRunsThatAreAlwaysYoung(t *testing.T) {
	for _, history := range []string{"no quota", "needs an SSD"} {
		w := after(t, "CronJob", "a run each minute, "+history)
		if answer := w.answerAfter(4*time.Minute + 30*time.Second); answer.State != why.Stuck {
			t.Errorf("%s: %s", history, answer)
		}
	}
}

// TestYoungCrashBesideAReboot: the crash will need a person, and the node may come back. So the
// crash comes first, also under steering.
func TestYoungCrashBesideAReboot(t *testing.T) {
	w := after(t, "DaemonSet", "crashing image, a node dies")
	w.Advance(90 * time.Second)
	rolling, steered := w.snapshot(), w.workload()
	steer(steered, "{}")
	all := []plan.Object{steered}
	for _, obj := range rolling.List("", "") {
		if obj.GetUID() != steered.GetUID() {
			all = append(all, obj)
		}
	}
	for _, cluster := range []*snapshot.Cluster{rolling, snapshot.New(w.Now(), all...)} {
		if answer := why.Explain(cluster, plan.RefTo(steered)); answer.Reason != reasons.CrashLoopBackOff {
			t.Errorf("steered: %t\n%s", cluster != rolling, answer)
		}
	}
}

// TestRecoveredContainer: a crash is in the past when the container is ready again.
func TestRecoveredContainer(t *testing.T) {
	w := after(t, "Deployment", "crashing image")
	if answer := w.answerAfter(25 * time.Second); !strings.Contains(answer.Summary, "container web exits with code 1") {
		t.Error(answer)
	}
	w.SetImage("crashes", components.Behavior{Ready: time.Second})
	if answer := w.answerAfter(20 * time.Second); !strings.HasPrefix(answer.Summary, "container web exited with code 1") {
		t.Error(answer)
	}
}

// TestPodsThatAreDeleted: somebody deletes the only pod again and again, before it is five minutes
// old. That makes a workload stuck only if its pods fail.
func TestPodsThatAreDeleted(t *testing.T) {
	for history, want := range map[string]bool{"version 2": false, "unready image": true} {
		w := after(t, "Deployment", "scale to 0, "+history)
		w.Advance(time.Minute)
		w.do(t, "scale down")
		isStuck := false
		for range 5 {
			for _, d := range []time.Duration{time.Second, 3 * time.Minute} {
				isStuck = w.answerAfter(d).State == why.Stuck || isStuck
			}
			w.do(t, "delete a pod")
		}
		if isStuck != want {
			t.Errorf("%s: Stuck is %t", history, isStuck)
		}
	}
}
