package why

import (
	"cmp"
	"encoding/json"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// A recordedRollout is a file in testdata/rollouts. TestWorkloads of internal/kubelets writes these
// files from real kubelets. The first line has the exported fields, and each further line a change.
type recordedRollout struct {
	Scene    string // in words
	Workload string // deploy/app
	Cause    Reason // empty if the workload needs no help

	moments []*snapshot.Cluster
}

// recordedChange has a JSON merge patch, in which a map also patches a list by index. A new object
// is a patch of the object that it is like. An object without a patch is gone.
type recordedChange struct {
	At           time.Time
	Object, Like string // Kind/name
	Patch        any
}

// TestRollouts asks at each second in which a recorded workload has changed, and at each fifth
// second between them. A healthy workload is never Stuck, and is Done in the end. A failing one
// shows its cause within 30 seconds of the first failure, is never plain Done after that, and is
// Stuck within two minutes. Only a certain cause is Stuck in the first 80 seconds after that.
func TestRollouts(t *testing.T) {
	files, _ := filepath.Glob("testdata/rollouts/*.jsonl")
	if len(files) < 18 {
		t.Errorf("there are only %d recordings", len(files))
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".jsonl"), func(t *testing.T) { readRollout(t, file).check(t) })
	}
}

func (r recordedRollout) check(t *testing.T) {
	ref := find(t, r.moments[len(r.moments)-1], r.Workload)
	var answer Answer
	var failed, explained, stuck time.Time
	for _, cluster := range r.moments {
		if cluster.Find(ref) == nil {
			continue
		}
		before, now := answer, cluster.Now()
		answer = Explain(cluster, ref)
		if r.Cause == "" {
			checkHealthy(t, answer)
		}
		if r.Cause != "" && failed.IsZero() && showsFailure(cluster) {
			failed = now
			t.Logf("after %s: the first failure", now.Sub(r.moments[0].Now()))
		}
		if !failed.IsZero() && explained.IsZero() && answer.Reason == r.Cause {
			explained = now
		}
		if stuck.IsZero() && answer.State == Stuck {
			stuck = now
		}
		if answer.State == before.State && answer.Reason == before.Reason {
			continue
		}
		t.Logf("after %s: %s, %s: %s", now.Sub(r.moments[0].Now()), answer.State, answer.Reason, answer.Summary)
		isPlainDone := answer.State == Done && answer.Reason == ""
		isFalseAlarm := answer.State == Stuck && answer.Reason != r.Cause || answer.Reason == reasons.FinalizerPending
		if isFalseAlarm || !failed.IsZero() && isPlainDone || answer.Summary == "" {
			t.Errorf("%s\n%s", r.Scene, answer)
		}
	}
	t.Logf("%d moments", len(r.moments))
	if r.Cause == "" && ref.Kind != "CronJob" { // a CronJob would have missed its runs
		checkDayAfter(t, r.moments[len(r.moments)-1], ref)
	}
	switch {
	case r.Cause == "" && answer.State != Done, r.Cause != "" && answer.State != Stuck:
		t.Errorf("in the end: %s", answer)
	case r.Cause != "" && (explained.IsZero() || explained.Sub(failed) > 30*time.Second):
		t.Errorf("the first failure is at %s, and the cause shows at %s", failed, explained)
	}
	// The recording has a moment every five seconds, and a pod fails up to 35 seconds after its
	// creation.
	earliest, latest := 80*time.Second, 125*time.Second
	if r.Cause == reasons.ImageNotFound {
		earliest, latest = 0, 5*time.Second
	}
	if took := stuck.Sub(failed); r.Cause != "" && (took < earliest || took > latest) {
		t.Errorf("it is Stuck %s after the first failure, want between %s and %s", took, earliest, latest)
	}
}

// untrueOfHealthy finds sentences that are false in each healthy recording.
var untrueOfHealthy = regexp.MustCompile(strings.Join([]string{
	`failing revision`,
	`keeps restarting`,
	`the old pods use up`,
	`create Pod \S+-\w{5}\b`, // nobody knows the name yet
	`failed \w+ ago\. Container \w+ exits`,
	`will replace the pod in \w+\.`, // the node comes back
}, "|"))

func checkHealthy(t *testing.T, answer Answer) {
	t.Helper()
	if phrase := untrueOfHealthy.FindString(answer.String()); phrase != "" {
		t.Fatalf("%q is not true:\n%s", phrase, answer)
	}
}

var stillFails = regexp.MustCompile(`\b(?:exits|fails|failing|keeps|cannot|CrashLoopBackOff)\b`)

// checkDayAfter moves the clock on from the end of a healthy recording. The workload is Done, and
// all failures of its pods are in the past.
func checkDayAfter(t *testing.T, end *snapshot.Cluster, workload plan.Ref) {
	t.Helper()
	remaining := generic.Without(end.List("", ""), func(obj plan.Object) bool { return obj.GetDeletionTimestamp() != nil })
	cluster := snapshot.New(end.Now().Add(24*time.Hour), remaining...).WithAll(recordedKinds...)
	if answer := Explain(cluster, workload); answer.State != Done || stillFails.MatchString(answer.String()) {
		t.Errorf("a day later: %s", answer)
	}
	for _, pod := range cluster.List("Pod", "") {
		if answer := Explain(cluster, plan.RefTo(pod)); stillFails.MatchString(answer.String()) {
			t.Errorf("a day later: %s", answer)
		}
	}
}

// showsFailure reports whether a container has failed, or there is a Warning. A port is also closed
// in a healthy start.
func showsFailure(cluster *snapshot.Cluster) bool {
	hasFailed := func(status corev1.ContainerStatus) bool {
		waiting, ended := status.State.Waiting, status.State.Terminated
		return status.RestartCount > 0 || ended != nil && ended.ExitCode != 0 || waiting != nil && waiting.Message != ""
	}
	return slices.ContainsFunc(objects.List[*corev1.Pod](cluster, ""), func(pod *corev1.Pod) bool {
		return pod.DeletionTimestamp == nil && slices.ContainsFunc(pods.Statuses(pod), hasFailed)
	}) || slices.ContainsFunc(objects.List[*corev1.Event](cluster, ""), func(event *corev1.Event) bool {
		return event.Type == corev1.EventTypeWarning && !strings.Contains(event.Message, "connection refused")
	})
}

func readRollout(t *testing.T, file string) (r recordedRollout) {
	must := func(err error) {
		if err != nil {
			t.Fatal(file, err)
		}
	}
	lines := json.NewDecoder(strings.NewReader(read(t, file)))
	must(lines.Decode(&r))
	fields, decoded := map[string]any{}, map[string]plan.Object{}
	addMoment := func(at time.Time) {
		var all []plan.Object
		for _, name := range slices.Sorted(maps.Keys(decoded)) {
			all = append(all, decoded[name])
		}
		r.moments = append(r.moments, snapshot.New(at, all...).WithAll(recordedKinds...))
	}
	var at time.Time
	for lines.More() {
		var change recordedChange
		must(lines.Decode(&change))
		for ; !at.IsZero() && at.Before(change.At); at = at.Add(5 * time.Second) {
			addMoment(at)
		}
		at = change.At
		if change.Patch == nil {
			delete(fields, change.Object)
			delete(decoded, change.Object)
			continue
		}
		fields[change.Object] = patched(fields[cmp.Or(change.Like, change.Object)], change.Patch)
		data, err := json.Marshal(fields[change.Object])
		must(err)
		decoded[change.Object], err = plan.Decode(data)
		must(err)
	}
	addMoment(at)
	return r
}

var recordedKinds = []string{
	"Node", "Pod", "Event", "Service", "ResourceQuota",
	"Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "ControllerRevision", "Job", "CronJob",
}

// patched returns a changed copy of a value.
func patched(value, patch any) any {
	changes, isMap := patch.(map[string]any)
	if !isMap {
		return patch
	}
	switch value := value.(type) {
	case []any:
		value = slices.Clone(value)
		for key, change := range changes {
			i, _ := strconv.Atoi(key)
			value[i] = patched(value[i], change)
		}
		return value
	case map[string]any:
		value = maps.Clone(value)
		for key, change := range changes {
			value[key] = patched(value[key], change)
			if change == nil {
				delete(value, key)
			}
		}
		return value
	}
	return patch
}
