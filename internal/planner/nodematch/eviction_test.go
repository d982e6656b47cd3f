package nodematch

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestEvictedAt(t *testing.T) {
	const unreachable = corev1.TaintNodeUnreachable
	added := metav1.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	forAMinute := []corev1.Toleration{
		{Key: unreachable, Operator: "Exists", Effect: "NoExecute", TolerationSeconds: new(int64(60))},
	}
	ofDaemon := DaemonTolerations(&corev1.PodSpec{Tolerations: forAMinute})
	for _, test := range []struct {
		name, taint string
		tolerations []corev1.Toleration
		want        time.Time
	}{
		{name: "not tolerated", taint: "pool", want: added.Time},
		{name: "tolerated by default", taint: unreachable, want: added.Add(5 * time.Minute)},
		{name: "tolerationSeconds", taint: unreachable, tolerations: forAMinute, want: added.Add(time.Minute)},
		{name: "a daemon pod stays", taint: unreachable, tolerations: ofDaemon},
	} {
		node := &corev1.Node{}
		node.Spec.Taints = []corev1.Taint{{Key: test.taint, Effect: "NoExecute", TimeAdded: &added}}
		if got := EvictedAt(&corev1.PodSpec{Tolerations: test.tolerations}, node); !got.Equal(test.want) {
			t.Errorf("%s: got %v, want %v", test.name, got, test.want)
		}
	}
}
