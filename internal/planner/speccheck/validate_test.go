package speccheck

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

var path = field.NewPath("x")

func accepts(t *testing.T, errs field.ErrorList) {
	t.Helper()
	if len(errs) > 0 {
		t.Errorf("got %v, want no error", errs)
	}
}

func refuses(t *testing.T, errs field.ErrorList, want string) {
	t.Helper()
	if len(errs) != 1 || !strings.Contains(errs[0].Error(), want) {
		t.Errorf("got %v, want one error with %q", errs, want)
	}
}

func selecting(key string, operator metav1.LabelSelectorOperator, values ...string) *metav1.LabelSelector {
	requirement := metav1.LabelSelectorRequirement{Key: key, Operator: operator, Values: values}
	return &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{requirement}}
}

func TestName(t *testing.T) {
	accepts(t, Name(&metav1.ObjectMeta{Name: "web.v2"}))
	refuses(t, Name(&metav1.ObjectMeta{}), "metadata.name: Required")
	refuses(t, Name(&metav1.ObjectMeta{Name: "Web"}), "metadata.name: Invalid")
}

func TestNow(t *testing.T) {
	accepts(t, Now(time.Unix(0, 0)))
	refuses(t, Now(time.Time{}), "observed.now: Required")
}

func TestNumbers(t *testing.T) {
	accepts(t, NonNegative(nil, path))
	accepts(t, NonNegative(new(int32(0)), path))
	refuses(t, NonNegative(new(int32(-1)), path), "x: Invalid value: -1")
	accepts(t, Burst(0))
	refuses(t, Burst(-1), "policy.burst")
}

func TestOneOf(t *testing.T) {
	accepts(t, OneOf(path, "", "", "Parallel"))
	refuses(t, OneOf(path, "", "Parallel"), "x: Required")
	refuses(t, OneOf(path, "parallel", "", "Parallel"), `supported values: "Parallel"`)
}

func TestIntOrPercent(t *testing.T) {
	accepts(t, IntOrPercent(nil, path))
	accepts(t, IntOrPercent(new(intstr.FromInt32(0)), path))
	accepts(t, IntOrPercent(new(intstr.FromString("200%")), path))
	refuses(t, IntOrPercent(new(intstr.FromInt32(-1)), path), "greater than or equal to 0")
	refuses(t, IntOrPercent(new(intstr.FromString("5")), path), "percent")
	refuses(t, IntOrPercent(&intstr.IntOrString{Type: 2}, path), "must be an integer or percentage")
}

func TestNotMoreThan100Percent(t *testing.T) {
	check := func(text string) field.ErrorList { return NotMoreThan100Percent(new(intstr.Parse(text)), path) }
	accepts(t, check("100%"))
	accepts(t, check("101"))
	accepts(t, check("many")) // IntOrPercent reports it
	refuses(t, check("101%"), "must not be greater than 100%")
	refuses(t, check("99999999999999999999%"), "must not be greater than 100%")
}

func TestSelector(t *testing.T) {
	accepts(t, Selector(selecting("app", "In", "web"), path, "hash"))
	accepts(t, Selector(selecting("hash", "Exists"), path, "hash"))
	refuses(t, Selector(selecting("hash", "In", "1"), path, "hash"), "their own value of the label hash")
	refuses(t, Selector(nil, path), "x: Required")
	refuses(t, Selector(&metav1.LabelSelector{}, path), "selects all pods")
	refuses(t, Selector(selecting("app", "Like"), path), "x.matchExpressions[0].operator")
}

func TestTemplate(t *testing.T) {
	web := &corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{"app": "web"}}}
	accepts(t, Template(web, selecting("app", "In", "web"), path))
	accepts(t, Template(web, selecting("app", "Like"), path)) // Selector reports it
	refuses(t, Template(web, selecting("app", "In", "db"), path), "x.metadata.labels")

	check := func(spec corev1.PodSpec) field.ErrorList {
		return Template(&corev1.PodTemplateSpec{Spec: spec}, nil, path)
	}
	accepts(t, check(corev1.PodSpec{RestartPolicy: "Always"}))
	refuses(t, check(corev1.PodSpec{RestartPolicy: "Never"}), "x.spec.restartPolicy")
	refuses(t, check(corev1.PodSpec{ActiveDeadlineSeconds: new(int64(5))}), "x.spec.activeDeadlineSeconds")
}

func TestPolicySelector(t *testing.T) {
	accepts(t, PolicySelector("hold", "!approved", "a=b"))
	refuses(t, PolicySelector("hold", " ", "a=b"), "it names no label")
	refuses(t, PolicySelector("hold", "role: leader", "a=b"), `such as "a=b"`)
	if empty, err := ParsePolicySelector(""); err != nil || empty.Matches(labels.Set{"app": "web"}) {
		t.Errorf("an empty selector must select no pod (error: %v)", err)
	}
}

func TestIgnoredScheduling(t *testing.T) {
	type newSpec struct{ Scheduling *int }
	for spec, want := range map[any]int{struct{}{}: 0, newSpec{}: 0, newSpec{Scheduling: new(1)}: 1} {
		if events := IgnoredScheduling(spec); len(events) != want {
			t.Errorf("%+v has the events %v, want %d", spec, events, want)
		}
	}
}
