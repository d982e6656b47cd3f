package local_test

import (
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/job"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// applyChecked first tries a workload on a host without wrappers. Other objects go straight to h,
// which has to see a refused volume: it then does not wipe that volume.
func applyChecked(h *local.Host, now time.Time, manifest plan.Object) error {
	if _, isWorkload := workloads.Find(plan.KindOf(manifest).Kind); isWorkload {
		trial := local.New(workloads.All()...)
		trial.Store = h.Store // a cheap copy, so the trial does not change h
		if err := trial.Apply(now, manifest); err != nil {
			return err
		}
	}
	return h.Apply(now, manifest)
}

// oneAtATime runs one pod of each Job at a time.
func oneAtATime(kind workloads.Kind) workloads.Kind {
	inner := kind.Plan
	kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		shown := workload.(*batchv1.Job).DeepCopy()
		if parallelism := shown.Spec.Parallelism; parallelism != nil {
			*parallelism = min(*parallelism, 1)
		}
		return inner(shown, observed)
	}
	return kind
}

// Apply does not check a kind with a wrapper, since the wrapper may correct a mistake. If yours
// corrects none, copy applyChecked. If it fills in a required field, fill that field in before you
// call applyChecked.
func ExampleHost_Apply_wrapper() {
	h := local.New(oneAtATime(workloads.Job(job.Policy{})))
	report := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Name: "report"}}
	report.Spec.Template.Spec.Containers = []corev1.Container{{Name: "main", Image: "report:1"}}
	fmt.Println(applyChecked(h, time.Now(), report))

	report.Spec.Template.Spec.RestartPolicy = corev1.RestartPolicyNever
	fmt.Println(applyChecked(h, time.Now(), report))
	h.Settle(time.Now())
	fmt.Println(len(h.Store.List("Pod", "")), "pod")
	// Output:
	// Job.batch "report" is invalid: spec.template.spec.restartPolicy: Required value: valid values: ["OnFailure" "Never"]
	// <nil>
	// 1 pod
}
