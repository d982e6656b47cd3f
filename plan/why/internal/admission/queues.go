package admission

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
)

// addQueue says that the pod of a Job only waits for its turn. Pods of Jobs end by themselves, so a
// quota is a common way to limit how many of them run at a time.
func addQueue(p subject.Pod, refusal quotaRefusal, full *finding.Finding) {
	works := func(pod *corev1.Pod) bool {
		return pods.IsActive(pod) && p.Cluster.PodOf(p.Workload, pod).Diagnose() == nil
	}
	if slices.ContainsFunc(p.Cluster.PodsOf(p.Workload), works) {
		full.Add("the next pod can start when a running pod of the Job ends")
		full.Transient = true
		return
	}
	if holder, _ := getsRoom(p, refusal, isUnfinishedJobPod); holder != nil {
		full.Add("the pod can start when pods of other Jobs end, such as %s", holder.Name)
		full.Transient = true
	}
}

func isUnfinishedJobPod(pod *corev1.Pod) bool {
	owner := metav1.GetControllerOfNoCopy(pod)
	return owner != nil && owner.Kind == "Job" && !pods.IsFinished(pod)
}
