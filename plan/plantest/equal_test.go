package plantest

import (
	"reflect"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
)

func TestIsIdenticalAgreesWithReflect(t *testing.T) {
	type hidden struct{ value any }
	values := func() []any {
		return []any{
			nil, 0, 1, int32(1), 1.5, true, "", "a", (*int)(nil), new(0), new(1), (func())(nil), func() {},
			[]int(nil), []int{}, []int{1}, []int{1, 2}, []int{1, 3}, [2]int{1, 2}, [2]int{1, 3},
			map[string]any(nil), map[string]any{}, map[string]any{"a": nil}, map[string]any{"b": nil}, map[string]any{"a": 1},
			hidden{}, hidden{1}, hidden{"a"}, hidden{map[string]int{"a": 1}}, hidden{map[string]int{"a": 2}},
			time.Unix(1, 0), time.Unix(1, 1), time.Unix(1, 0).UTC(), resource.MustParse("1"), resource.MustParse("1000m"),
			&corev1.Pod{}, &corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodFailed}},
		}
	}
	for _, a := range values() {
		for _, b := range append(values(), a) {
			if got, want := isIdentical(a, b), reflect.DeepEqual(a, b); got != want {
				t.Errorf("%#v and %#v: got %t, want %t", a, b, got, want)
			}
		}
	}
}
