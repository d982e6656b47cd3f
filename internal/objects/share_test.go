package objects_test

import (
	"reflect"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
)

const pod = `{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a","labels":{"app":"web"},
"creationTimestamp":"2026-01-02T03:04:05Z"},"spec":{"priority":1,"hostNetwork":true,"containers":[{
"name":"app","args":["x","y"],"env":[{"name":"A"}],"resources":{"requests":{"cpu":"1"}}}],
"volumes":[{"name":"tmp","emptyDir":{"sizeLimit":"1Gi"}}]},"status":{"startTime":"2026-01-02T03:04:05Z"}}`

func decode(t *testing.T, data string) *corev1.Pod {
	obj, err := plan.Decode([]byte(data))
	if err != nil {
		t.Fatal(err)
	}
	return obj.(*corev1.Pod)
}

func TestShare(t *testing.T) {
	for name, change := range map[string]func(*corev1.Pod){
		"nothing":       func(*corev1.Pod) {},
		"a label":       func(p *corev1.Pod) { p.Labels["app"] = "db" },
		"a pointer":     func(p *corev1.Pod) { *p.Spec.Priority = 2 },
		"no pointer":    func(p *corev1.Pod) { p.Spec.Priority = nil },
		"a longer list": func(p *corev1.Pod) { p.Spec.Containers[0].Args = []string{"x", "y", "z"} },
		"a short list":  func(p *corev1.Pod) { p.Spec.Containers[0].Args = []string{"x"} },
		"a flag":        func(p *corev1.Pod) { p.Spec.Containers[0].TTY = true },
		"a time":        func(p *corev1.Pod) { p.Status.StartTime.Time = p.Status.StartTime.Add(1) },
		"a quantity":    func(p *corev1.Pod) { p.Spec.Volumes[0].EmptyDir.SizeLimit.Set(5) },
		"a request":     func(p *corev1.Pod) { clear(p.Spec.Containers[0].Resources.Requests) },
	} {
		got, want, other := decode(t, pod), decode(t, pod), decode(t, pod)
		change(got)
		change(want)
		objects.Share(got, other)
		if !reflect.DeepEqual(got, want) || !reflect.DeepEqual(other, decode(t, pod)) {
			t.Errorf("%s: an object has changed:\n%v\n%v", name, got, other)
		}
		if &got.Spec.Containers[0].Env[0] != &other.Spec.Containers[0].Env[0] {
			t.Errorf("%s: the equal variables are not shared", name)
		}
	}
}
