package admission

import (
	"cmp"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
)

// addQueue says that the pod of a Job only waits for its turn. Pods of Jobs end by themselves, so a
// quota is a common way to limit how many of them run at a time.
func addQueue(p subject.Pod, refusal quotaRefusal, full *finding.Finding) {
	works := func(pod *corev1.Pod) bool {
		return pods.IsActive(pod) && p.Cluster.PodOf(p.Workload, pod).Diagnose() == nil
	}
	own := p.Cluster.PodsOf(p.Workload)
	if at := slices.IndexFunc(own, works); at >= 0 {
		full.Add("the next pod can start when a running pod of the Job ends")
		full.Transient = true
		// A Job with a working pod is on its way. But a CronJob's pod may be of an earlier run.
		if _, isCronJob := p.Workload.(*batchv1.CronJob); isCronJob {
			requireProgress(p, refusal, own[at], full)
		}
		return
	}
	isBroken := func(pod *corev1.Pod) bool { return pods.IsActive(pod) && isStuck(p.Cluster, pod) }
	if slices.ContainsFunc(own, isBroken) { // its turn would not help the Job
		return
	}
	if holder, _ := getsRoom(p, refusal, isUnfinishedJobPod); holder != nil {
		full.Add("the pod can start when pods of other Jobs end, such as %s", holder.Name)
		full.Transient = true
		requireProgress(p, refusal, holder, full)
	}
}

// requireProgress makes the finding Unknown unless the Jobs that show progress free enough of the
// quota. A pod that hangs looks like one that works, and small Jobs that pass it do not help.
func requireProgress(p subject.Pod, refusal quotaRefusal, holder *corev1.Pod, full *finding.Finding) {
	isMoving := func(pod *corev1.Pod) bool { return isUnfinishedJobPod(pod) && showsProgress(p.Cluster, pod) }
	if _, fits := getsRoom(p, refusal, isMoving); fits {
		return
	}
	mayHang := func(pod *corev1.Pod) bool { return isUnfinishedJobPod(pod) && !showsProgress(p.Cluster, pod) }
	suspect, _ := getsRoom(p, refusal, mayHang)
	logs := fix.Look(p.Namespace, "logs %s --all-containers --tail=20", cmp.Or(suspect, holder).Name)
	full.Add("the input shows no recent progress that would free the quota")
	full.Unknown = true
	full.Fixes = logs.With("see whether this pod works or hangs").Then(full.Fixes)
}

// showsProgress reports whether a pod is new, or another pod of its Job has just succeeded. A step
// counts for as long as it does for any other workload.
func showsProgress(cluster *subject.Cluster, pod *corev1.Pod) bool {
	if cluster.Since(pod.CreationTimestamp.Time) < subject.LongPull {
		return true
	}
	job := cluster.JobOf(pod)
	if job == nil {
		return false
	}
	type progressOf struct{ *batchv1.Job } // each Job of a long queue asks about the same pods
	return subject.Memo(cluster, progressOf{job}, func() bool {
		return slices.ContainsFunc(cluster.PodsOf(job), func(sibling *corev1.Pod) bool {
			return sibling.Status.Phase == corev1.PodSucceeded && cluster.Since(subject.LastChange(sibling)) < subject.LongPull
		})
	})
}

func isUnfinishedJobPod(pod *corev1.Pod) bool {
	owner := metav1.GetControllerOfNoCopy(pod)
	return owner != nil && owner.Kind == "Job" && !pods.IsFinished(pod)
}
