package cluster

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// WorkloadRef names a workload. The test fails if the object is none.
func WorkloadRef(t testing.TB, workload client.Object) plan.Ref {
	t.Helper()
	if value := reflect.ValueOf(workload); !value.IsValid() || value.IsNil() || workloads.Template(workload) == nil {
		t.Fatalf("workloadtest: %T is not a workload: pass the Deployment, ReplicaSet, StatefulSet, "+
			"DaemonSet, Job or CronJob that your operator creates for it", workload)
	}
	return RefOf(workload)
}

// usualTime is how long a pod may take in a real cluster until something is wrong. Here it has had
// all the time that it needs.
const usualTime = 5 * time.Minute

// explain names a cause without waiting for the usual time. But those minutes have not passed, so
// they add to no age, and blame no component that has yet to act.
func explain(objects []plan.Object, workload plan.Object, now time.Time) why.Answer {
	present := why.Explain(snapshot.New(now, objects...), RefOf(workload))
	later := why.Explain(snapshot.New(now.Add(usualTime), objects...), RefOf(workload))
	switch {
	case strings.HasPrefix(present.Summary, later.Summary):
		return later // the present answer only adds that a pod may be slow
	case later.Reason == present.Reason:
		return present // it has the true ages
	case blamesForeignComponent(later.Reason, workload):
		later.Summary += ". That includes 5m for which the test has not waited"
		return later
	case slices.Contains(reasonsOfWaiting, later.Reason):
		return present
	}
	return later
}

// reasonsOfWaiting are what a healthy workload gets if time passes, and no component acts.
var reasonsOfWaiting = []why.Reason{"", "ControllerUnavailable", "SchedulerUnavailable", "PodTerminating"}

// blamesForeignComponent reports whether a reason blames a scheduler or a Job controller that is
// not simulated, and so never acts.
func blamesForeignComponent(reason why.Reason, workload plan.Object) bool {
	switch reason {
	case "SchedulerUnavailable":
		scheduler := workloads.Template(workload).Spec.SchedulerName
		return scheduler != "" && scheduler != corev1.DefaultSchedulerName
	case "ControllerUnavailable":
		job, isJob := workload.(*batchv1.Job)
		return isJob && job.Spec.ManagedBy != nil && *job.Spec.ManagedBy != batchv1.JobControllerName
	}
	return false
}

// IsRolledOut judges each update strategy as a rolling update. For the others, [workloads.Status]
// says Done even if no pod runs. With OnDelete, old pods may stay, as they may below a partition.
func IsRolledOut(workload plan.Object) bool {
	if status := workloads.Status(workload); status.Err == nil {
		return status.Done
	}
	rolling := workload.DeepCopyObject().(plan.Object)
	switch set := rolling.(type) {
	case *appsv1.StatefulSet:
		if set.Spec.UpdateStrategy.Type == appsv1.OnDeleteStatefulSetStrategyType {
			set.Status.UpdatedReplicas = set.Status.Replicas
		}
		set.Spec.UpdateStrategy = appsv1.StatefulSetUpdateStrategy{}
	case *appsv1.DaemonSet:
		set.Status.UpdatedNumberScheduled = set.Status.DesiredNumberScheduled
		set.Spec.UpdateStrategy = appsv1.DaemonSetUpdateStrategy{}
	}
	return workloads.Status(rolling).Done
}

// WhyNot says what keeps a workload from where it should be. It is empty if nothing does.
func WhyNot(view components.View, history []sim.Write, ref plan.Ref, images map[string]components.Behavior, now time.Time) string {
	stored := Find(view, ref)
	if stored == nil {
		return whyGone(history, ref)
	}
	if IsRolledOut(stored) {
		return ""
	}
	var objects []plan.Object
	for _, kind := range Typed {
		objects = append(objects, view.List(kind.Kind, "")...)
	}
	answer := explain(objects, stored, now)
	answer.Summary += whyEndless(stored, answer.Reason, images)
	chain := answer.Chain
	// After the failing pod, the chain may name the revision that worked. That one is not at fault.
	last := len(chain) - 1
	if last > 0 && slices.Contains([]string{"ReplicaSet", "ControllerRevision"}, chain[last].Object.Kind) &&
		slices.ContainsFunc(chain, func(step why.Step) bool { return step.Object.Kind == "Pod" }) {
		chain = chain[:last]
	}
	if len(chain) == 0 || strings.Contains(answer.Summary, chain[len(chain)-1].Object.Name) {
		return answer.Summary
	}
	// The object follows the first sentence. A period in a quote does not end that sentence.
	cause, _, _ := strings.Cut(answer.Summary, ". ")
	if strings.ContainsAny(cause, `"'`) {
		cause = answer.Summary
	}
	return fmt.Sprintf("%s (%s)%s", cause, chain[len(chain)-1].Object, answer.Summary[len(cause):])
}

// whyEndless returns more sentences if a container is meant to end, and its Behavior prevents that.
func whyEndless(workload plan.Object, reason why.Reason, images map[string]components.Behavior) string {
	spec := workloads.Template(workload).Spec
	for _, container := range spec.InitContainers {
		behavior := behaviorOf(container, images)
		isEndless := behavior.NeverReady && behavior.Run == 0
		if reason == "InitContainerRunning" && isEndless && !isSidecar(container) {
			return ". With NeverReady, an init container of image " + container.Image + " never ends. " +
				"To let it end, give it an image with another Behavior"
		}
	}
	if job, isJob := workload.(*batchv1.Job); !isJob || job.Status.Active == 0 {
		return ""
	}
	for _, container := range spec.Containers {
		behavior := behaviorOf(container, images)
		canStart := !behavior.Missing && behavior.Waiting == nil
		isEndless := !behavior.Ends && behavior.Run == 0
		if canStart && isEndless {
			return ". With the Behavior of image " + container.Image + ", a Job never ends. " +
				"To let it end, use a Behavior with Ends: true"
		}
	}
	return ""
}

// RefusedPods returns the last answer of the API server to a new pod of a workload, if it has
// refused the pod since the last change of the workload.
func RefusedPods(view components.View, events []corev1.Event, workload plan.Object) (message string) {
	var changed time.Time
	for _, entry := range workload.GetManagedFields() {
		if entry.Subresource == "" && entry.Time != nil && entry.Time.After(changed) {
			changed = entry.Time.Time
		}
	}
	family := map[types.UID]bool{workload.GetUID(): true}
	for _, kind := range []string{"ReplicaSet", "Job"} {
		for _, obj := range controlledBy(view, workload, kind) {
			family[obj.GetUID()] = true
		}
	}
	for _, event := range events {
		if event.Reason == "FailedCreate" && family[event.InvolvedObject.UID] && event.LastTimestamp.After(changed) {
			message = event.Message
		}
	}
	return message
}

// whyGone says why a workload does not exist. It is empty for a Job that was complete, and was
// deleted when its ttlSecondsAfterFinished was over.
func whyGone(history []sim.Write, ref plan.Ref) string {
	for _, write := range slices.Backward(history) {
		last := write.Object()
		if RefOf(last) != ref {
			continue
		}
		job, isJob := last.(*batchv1.Job)
		if isJob && job.Spec.TTLSecondsAfterFinished != nil && job.Status.CompletionTime != nil {
			ttl := time.Duration(*job.Spec.TTLSecondsAfterFinished) * time.Second
			if !write.At.Before(job.Status.CompletionTime.Add(ttl)) {
				return ""
			}
		}
		if len(last.GetOwnerReferences()) > 0 {
			return "it was deleted. Kubernetes does that if the owner does not exist: " +
				"create the owner in the client, too"
		}
		return "it was deleted"
	}
	return "it does not exist: create it first"
}

// Waits has a line for each workload that is not rolled out, or seems broken. It skips workloads
// that belong to another workload.
func Waits(view components.View, images map[string]components.Behavior, now time.Time) (lines []string) {
	for _, kind := range workloads.All() {
		for _, obj := range view.List(kind.Name, "") {
			why := WhyNot(view, nil, RefOf(obj), images, now)
			if why == "" && seemsBroken(view, obj) {
				why = uncheckedInStatus(obj)
			}
			if why != "" && !BelongsToWorkload(obj) {
				lines = append(lines, fmt.Sprintf("%s: %s", RefOf(obj), why))
			}
		}
	}
	return lines
}

// LogWaits logs the lines of Waits.
func LogWaits(t testing.TB, view components.View, images map[string]components.Behavior, now time.Time) {
	t.Helper()
	for _, line := range Waits(view, images, now) {
		t.Logf("workloadtest: %s", line)
	}
}
