package propertytest_test

import (
	"flag"
	"fmt"
	"maps"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// input is what the planner gets.
type input struct {
	rc     *corev1.ReplicationController
	pods   []*corev1.Pod
	undone []plan.Undone
}

// bugs are mistakes that authors of controllers make. Each changes the input of the planner, as if
// the planner misread it. To see a test find one:
//
//	go test ./examples/propertytest -run 'TestStates$' -bug counts-failed-pods
var bugs = map[string]func(*input){
	"counts-failed-pods":      inEachPod(func(pod *corev1.Pod, _ *input) { pod.Status.Phase = corev1.PodRunning }),
	"counts-terminating-pods": inEachPod(func(pod *corev1.Pod, _ *input) { pod.DeletionTimestamp = nil }),
	"knows-owners-by-name": inEachPod(func(pod *corev1.Pod, in *input) {
		if owner := metav1.GetControllerOfNoCopy(pod); owner != nil && owner.Name == in.rc.Name {
			owner.UID = in.rc.UID
		}
	}),
	"one-pod-too-many": func(in *input) {
		if in.rc = in.rc.DeepCopy(); in.rc.Spec.Replicas != nil && *in.rc.Spec.Replicas > 0 {
			*in.rc.Spec.Replicas++
		}
	},
	"takes-zero-for-unset": func(in *input) {
		if in.rc = in.rc.DeepCopy(); in.rc.Spec.Replicas != nil && *in.rc.Spec.Replicas == 0 {
			in.rc.Spec.Replicas = nil
		}
	},
	"works-while-deleted": func(in *input) {
		in.rc = in.rc.DeepCopy()
		in.rc.DeletionTimestamp = nil
	},
}

func inEachPod(change func(*corev1.Pod, *input)) func(*input) {
	return func(in *input) {
		for i := range in.pods {
			in.pods[i] = in.pods[i].DeepCopy()
			change(in.pods[i], in)
		}
	}
}

// bug is the planted bug, or nil.
var bug func(*input)

func init() {
	names := slices.Sorted(maps.Keys(bugs))
	flag.Func("bug", fmt.Sprint("plant a bug in the planner, one of ", names), func(name string) error {
		if bug = bugs[name]; bug == nil {
			return fmt.Errorf("choose one of %v", names)
		}
		return nil
	})
}

// A test that cannot fail proves nothing. The model checker finds these three bugs. The other
// bugs need objects that the small cluster lacks, so TestPlanner and FuzzPlanner find them.
func TestBugsAreFound(t *testing.T) {
	defer func(planted func(*input)) { bug = planted }(bug)
	for _, name := range []string{"counts-failed-pods", "counts-terminating-pods", "one-pod-too-many"} {
		bug = bugs[name]
		if report, found := plantest.Explore(scope(1), 100_000); found == nil {
			t.Errorf("%s is not found in %s", name, report)
		}
	}
}
