package plain

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"
)

// Each workload is named web, and begins with the image web:1.
var (
	Web      = metav1.ObjectMeta{Namespace: "default", Name: "web"}
	Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"app": "web"}}
	Template = corev1.PodTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: Selector.MatchLabels},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: "web:1"}}},
	}
)

// BrokenImage never starts.
const BrokenImage = "web:broken"

// DrawReleases draws images to release one after the other. Some are broken, and some are
// rollbacks. The last one is web:final, which works.
func DrawReleases(t *rapid.T) []string {
	image := rapid.SampledFrom([]string{"web:2", "web:3", BrokenImage, "web:1"})
	return append(rapid.SliceOfN(image, 3, 8).Draw(t, "releases"), "web:final")
}
