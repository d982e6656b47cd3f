package health

import (
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
)

// protections are the finalizers that keep storage while it is in use, each with the note for
// "kubectl describe". To remove such a finalizer can lose data, so no answer offers that.
var protections = map[string]string{
	"kubernetes.io/pv-protection": "shows which PVC is bound to the volume. Back up the data first. " +
		"When that PVC is gone, the volume is deleted, and its data may be deleted too",
	"kubernetes.io/pvc-protection": "shows which pods use the PVC. " + subject.RetainVolume + ". " +
		"When the last pod is gone, the PVC is deleted, and its volume may be deleted too",
}

// HeldBy says that nobody has removed the finalizers of an object that is being deleted.
func HeldBy(finalizers []string, object plan.Object) *finding.Finding {
	ref := plan.RefTo(object)
	kind := strings.ToLower(ref.Kind)
	found := &finding.Finding{
		Reason: reasons.FinalizerPending,
		Cause: fmt.Sprintf("%s %s is being deleted, but the finalizer %s blocks the deletion",
			kind, ref.Name, finalizers[0]),
		Detail: "finalizers: " + strings.Join(finalizers, ", "),
	}
	describe := fix.Look(ref.Namespace, "describe %s", ref)
	for _, finalizer := range finalizers {
		if note, isProtected := protections[finalizer]; isProtected {
			found.Fixes = describe.With("%s", note)
			return found
		}
	}
	found.Fixes = describe.With("find out which controller should remove the finalizer").Then(fix.RemoveFinalizers(ref))
	return found
}

// WhyNotDeleted says what keeps a workload that is being deleted. Kubernetes removes its own
// finalizers once the pods are gone.
func WhyNotDeleted(cluster *subject.Cluster, workload plan.Object) *finding.Finding {
	isOfKubernetes := func(f string) bool {
		return f == metav1.FinalizerDeleteDependents || f == metav1.FinalizerOrphanDependents
	}
	others := generic.Without(workload.GetFinalizers(), isOfKubernetes)
	if since := workload.GetDeletionTimestamp(); since == nil || cluster.Now().Before(since.Add(pods.Patience)) ||
		len(others) == 0 {
		return nil
	}
	return HeldBy(others, workload)
}
