package play

import (
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/cronjob"
	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/events"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/timeline"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
)

const (
	shownRuns = 5
	// longestSchedule is how far the next runs are looked for.
	longestSchedule = 5 * 366 * 24 * time.Hour
	// longestRun is how long a run may last at least before it counts as endless.
	longestRun = 24 * time.Hour
	// longestRefusal is how long a Job is tried again that the API server refuses.
	longestRefusal = time.Hour
)

// inZone returns a CronJob with the time zone in which it will run. Other workloads stay as they
// are.
func (m *member) inZone(workload plan.Object, zone *time.Location) plan.Object {
	cronJob, ok := workload.(*batchv1.CronJob)
	if !ok || cronjob.TimeZone(cronJob) != "" {
		return workload
	}
	if zone == nil {
		old, _ := m.Before().(*batchv1.CronJob)
		isNew := old == nil || old.Spec.Schedule != cronJob.Spec.Schedule || cronjob.TimeZone(old) != ""
		if hour := strings.Fields(cronJob.Spec.Schedule + " - -")[1]; isNew && hour != "*" && !strings.HasPrefix(cronJob.Spec.Schedule, "@every") {
			m.assume("the time zone of kube-controller-manager, which applies because %s sets no timeZone. The forecast assumes UTC", m.Ref)
		}
		return workload
	}
	cronJob = cronJob.DeepCopy()
	cronJob.Spec.TimeZone = new(zone.String())
	return cronJob
}

// asStored gives a handwritten CronJob the metadata of a new one. Without a creationTimestamp it
// would never run, and without a generation it would seem unchanged. Other objects stay as they
// are.
func asStored(obj plan.Object, now time.Time) plan.Object {
	cronJob, ok := obj.(*batchv1.CronJob)
	if !ok {
		return obj
	}
	cronJob = cronJob.DeepCopy()
	cronJob.Generation = max(cronJob.Generation, 1)
	if cronJob.CreationTimestamp.IsZero() {
		cronJob.CreationTimestamp.Time = now
	}
	return cronJob
}

// playRuns waits for the next runs of a CronJob. The runs that are active now come first. It stops
// if a run does not end, since that run may hold back all others. Before is the CronJob before the
// change, nil if it is new.
func (m *member) playRuns(s *scene, before, cronJob *batchv1.CronJob) {
	cluster := s.cluster
	m.IsRescheduled = before != nil && before.Spec.Schedule != cronJob.Spec.Schedule
	m.KeepsSpec = before != nil && max(before.Generation, 1) == cronJob.Generation // see asStored
	m.Zone, m.Runs = time.UTC, []timeline.Run{}
	if zone, err := time.LoadLocation(cronjob.TimeZone(cronJob)); err == nil {
		m.Zone = zone // UTC if the name is empty
	}
	for _, job := range objects.List[*batchv1.Job](s.state(), cronJob.Namespace) {
		if objects.ControllerOf(job) == cronJob.UID && !objects.HasEnded(job) {
			r := timeline.NewRun(job, job.CreationTimestamp.Time)
			r.IsOld = true
			m.Runs = append(m.Runs, r)
		}
	}
	seen, most := len(cluster.Writes()), len(m.Runs)+shownRuns
	longest := max(longestRun, 2*s.members[0].behaviors.Longest())
	var refused time.Time // since when the API server refuses the next Job
	s.runUntil(longestSchedule, func() bool {
		for _, write := range cluster.Writes()[seen:] {
			seen++
			if job, ok := write.Object().(*batchv1.Job); ok && objects.ControllerOf(job) == cronJob.UID {
				m.UpdateRuns(write, job)
				refused = time.Time{}
			}
		}
		if refused.IsZero() && s.isRefused(cronJob) {
			refused = cluster.Now()
		}
		isEndless := func(r timeline.Run) bool { return r.Ended.IsZero() && cluster.Now().Sub(r.Started) > longest }
		return len(m.Runs) > most || slices.ContainsFunc(m.Runs, isEndless) || !refused.IsZero() && cluster.Now().Sub(refused) > longestRefusal
	})
	m.Runs = m.Runs[:min(len(m.Runs), most)]
}

// isRefused reports whether the API server has just refused a Job of a CronJob.
func (s *scene) isRefused(cronJob *batchv1.CronJob) bool {
	return slices.ContainsFunc(objects.List[*corev1.Event](s.state(), cronJob.Namespace), func(event *corev1.Event) bool {
		return event.InvolvedObject.UID == cronJob.UID && event.Reason == "FailedCreate" &&
			!events.Time(event).Before(s.cluster.Now())
	})
}

// explainRuns says whether the runs of a CronJob start and end.
func (m *member) explainRuns(last *snapshot.Cluster, cronJob *batchv1.CronJob) why.Answer {
	if !slices.ContainsFunc(m.Runs, func(r timeline.Run) bool { return !r.IsOld }) {
		if generic.Deref(cronJob.Spec.Suspend, false) {
			return DoneOnPurpose(m.Ref, "the CronJob is suspended")
		}
		if answer := why.Explain(last, m.Ref); answer.State == why.Stuck {
			return answer
		}
		return why.Answer{State: why.Stuck, Workload: m.Ref, Summary: "no run is due in the next 5 years"}
	}
	for _, r := range m.Runs { // a CronJob goes on even if its Jobs fail
		job := kinds.Ref("Job", m.Ref.Namespace, r.Job)
		if r.IsOld || last.Find(job) == nil {
			continue
		}
		if answer := why.Explain(last, job); answer.State == why.Stuck {
			answer.Workload = m.Ref
			return answer
		}
		break // the others are alike
	}
	return why.Answer{State: why.Done, Workload: m.Ref}
}
