package refusals_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/planner/refusals"
	"github.com/kubeplan/kubeplan/plan"
)

func TestOrderIsThatOfRetryLast(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	drawPod := func() *corev1.Pod {
		name, uid := []string{"a", "b", "c"}[random.IntN(3)], []types.UID{"", "1", "2", "3"}[random.IntN(4)]
		return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name, UID: uid}}
	}
	isDeletionOf := func(pod *corev1.Pod, a plan.Action) bool {
		_, deletes := a.(plan.Delete)
		return deletes && plan.Targets(pod, a)
	}
	for range 500 {
		list := []*corev1.Pod{drawPod(), drawPod(), drawPod(), drawPod()}
		var undone []plan.Undone
		for range random.IntN(6) {
			undone = append(undone, plan.Undone{
				Action:  []plan.Action{plan.Delete{Object: plan.RefTo(drawPod())}, plan.Update{After: drawPod()}}[random.IntN(2)],
				Refusal: []*metav1.Status{nil, {}, {}}[random.IntN(3)],
			})
		}
		if !slices.Equal(refusals.Last[plan.Action](list, undone), plan.RetryLast(list, undone, plan.Targets)) ||
			!slices.Equal(refusals.Last[plan.Delete](list, undone), plan.RetryLast(list, undone, isDeletionOf)) ||
			refusals.Of[plan.Action](undone).Has(list[0]) != plan.IsRefused(list[0], undone) {
			t.Fatalf("the answers differ for %v", list)
		}
	}
}
