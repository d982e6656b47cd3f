package workloads_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

func steeredSet(name, annotation string) *appsv1.StatefulSet {
	return &appsv1.StatefulSet{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "shop", Name: name, Annotations: map[string]string{workloads.SteerAnnotation: annotation},
		},
		Spec: appsv1.StatefulSetSpec{
			UpdateStrategy: appsv1.StatefulSetUpdateStrategy{Type: appsv1.OnDeleteStatefulSetStrategyType},
		},
	}
}

func TestSteeredGroups(t *testing.T) {
	const listed = "{members: [b, a]}"
	elsewhere, plain, rolling := steeredSet("a", "{group: db}"), steeredSet("a", ""), steeredSet("a", "{group: db}")
	elsewhere.Namespace, plain.Annotations, rolling.Spec.UpdateStrategy.Type = "other", nil, ""
	for name, test := range map[string]struct {
		own     string
		other   *appsv1.StatefulSet
		members string
		err     string
	}{
		"no group":               {own: "{}", other: steeredSet("a", "{}"), members: "b"},
		"an empty value":         {own: "", other: nil, members: "b"},
		"one group":              {own: "{group: db}", other: steeredSet("a", "group: db"), members: "a b"},
		"another group":          {own: "{group: db}", other: steeredSet("a", "{group: db2, hold: app=db}"), members: "b"},
		"a selector of the name": {own: "{group: db}", other: steeredSet("a", "{hold: app=db}"), members: "b"},
		"another namespace":      {own: "{group: db}", other: elsewhere, members: "b"},
		"no annotation":          {own: "{group: db}", other: plain, members: "b"},
		"a typo elsewhere":       {own: "{group: db}", other: steeredSet("a", "{group: x, holt: app=db}"), members: "b"},
		"the same values": {
			own: "{group: db, hold: a=b}", other: steeredSet("c", "{hold: a = b, maxUnavailable: 1, group: db}"), members: "b c",
		},

		"another hold":   {own: "{group: db}", other: steeredSet("a", "{group: db, hold: x}"), err: "hold differs"},
		"another leader": {own: "{group: db, updateLast: x}", other: steeredSet("a", "{group: db}"), err: "updateLast differs"},
		"another budget": {
			own: "{group: db}", other: steeredSet("a", "{group: db, maxUnavailable: 2}"), err: "maxUnavailable differs",
		},
		"a typo in a member":  {own: "{group: db}", other: steeredSet("a", "{grop: db}"), err: `a: unknown field "grop"`},
		"a member's brace":    {own: "{group: db}", other: steeredSet("a", "{group: db"), err: "of StatefulSet a"},
		"a member's strategy": {own: "{group: db}", other: rolling, err: "set spec.updateStrategy.type to OnDelete"},
		"true":                {own: "true", err: "or as {}"},
		"no quotes":           {own: "{hold: !released}", err: "in quotes"},
		"a comma":             {own: "{hold: a=b,c=d}", err: `unknown field "c=d"`},
		"a bad hold":          {own: "{hold: a==b=c}", err: "hold: write a label selector"},
		"a bad leader":        {own: "{updateLast: a in}", err: "updateLast: write a label selector"},
		"a budget of 0":       {own: "{maxUnavailable: 0}", err: "must be at least 1"},
		"0 percent":           {own: "{maxUnavailable: 0%}", err: "write paused: true"},
		"101 percent":         {own: "{maxUnavailable: 101%}", err: "maxUnavailable: write a number"},
		"a fraction":          {own: "{maxUnavailable: 0.5}", err: "maxUnavailable: write a number"},
		"no unit":             {own: "{brokenAfter: 600}", err: "brokenAfter: write a positive duration"},
		"no time":             {own: "{brokenAfter: 0s}", err: "brokenAfter: write a positive duration"},
		"a quoted boolean":    {own: `{paused: "true"}`, err: "paused: write true or false"},
		"a group with spaces": {own: "{group: my db}", err: "group: must be a valid label value"},

		"the order of the list": {own: listed, other: steeredSet("a", listed), members: "b a"},
		"a missing member":      {own: listed, other: elsewhere, err: "StatefulSet a is missing"},
		"a plain member":        {own: listed, other: plain, err: "StatefulSet a lacks the annotation"},
		"another order":         {own: listed, other: steeredSet("a", "{members: [a, b]}"), err: "members differs"},
		"listed by another set": {own: "{}", other: steeredSet("a", listed), err: "members differs"},
		"not in its own list":   {own: "{members: [a]}", err: "add b itself"},
		"listed twice":          {own: "{members: [b, b]}", err: "list b only once"},
		"no list":               {own: "{members: b}", err: "members: write a list"},
		"a list without commas": {own: "{members: [a b]}", err: `"a b" is not a valid name`},
		"in the group, but not listed": {
			own: "{group: db, members: [b]}", other: steeredSet("a", "{group: db}"), err: "members differs",
		},
		"only one member evicts": {
			own: "{group: db, evict: true}", other: steeredSet("a", "{group: db}"), err: "evict differs",
		},
		"another brokenAfter": {
			own: "{group: db, brokenAfter: 1h}", other: steeredSet("a", "{group: db}"), err: "brokenAfter differs",
		},
	} {
		set := steeredSet("b", test.own)
		app, err := workloads.Steered(set, []*appsv1.StatefulSet{set, test.other})
		var members []string
		for _, member := range app.StatefulSets {
			members = append(members, member.Name)
		}
		if got := strings.Join(members, " "); got != test.members {
			t.Errorf("%s: the members are %q, want %q", name, got, test.members)
		}
		if (err == nil) != (test.err == "") || err != nil && !strings.Contains(err.Error(), test.err) {
			t.Errorf("%s: the error is %v, want %q", name, err, test.err)
		}
	}
	if app, err := workloads.Steered(plain, nil); err != nil || len(app.StatefulSets) > 0 {
		t.Errorf("a StatefulSet without the annotation is steered: %v, %v", app, err)
	}
}

func TestSteeredFacts(t *testing.T) {
	app, err := workloads.Steered(steeredSet("db", `{updateLast: role=leader, hold: "!released", maxUnavailable: 2}`), nil)
	if err != nil || app.MaxUnavailable != 2 {
		t.Fatalf("got %v, %v", app, err)
	}
	for label, want := range map[string]statefulset.PodFacts{
		"role":     {Leader: true, Hold: `it matches "!released"`},
		"released": {},
	} {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{label: "leader"}}}
		if got := app.Facts(pod); got != want {
			t.Errorf("with the label %s: got %+v, want %+v", label, got, want)
		}
	}
}

func TestSteeredPercentage(t *testing.T) {
	for name, test := range map[string]struct {
		percentage string
		replicas   []int32
		want       int
	}{
		"rounded down":           {percentage: "50%", replicas: []int32{5}, want: 2},
		"at least one pod":       {percentage: "33%", replicas: []int32{3}, want: 1},
		"of the smallest member": {percentage: "50%", replicas: []int32{20, 6, 0}, want: 3},
	} {
		var sets []*appsv1.StatefulSet
		for i, replicas := range test.replicas {
			sets = append(sets, steeredSet(fmt.Sprint("zone", i), "{group: db, maxUnavailable: "+test.percentage+"}"))
			sets[i].Spec.Replicas = &replicas
		}
		if app, err := workloads.Steered(sets[0], sets); err != nil || app.MaxUnavailable != test.want {
			t.Errorf("%s: got %d (%v), want %d", name, app.MaxUnavailable, err, test.want)
		}
	}
}

func TestSteeredSettings(t *testing.T) {
	const shared = "members: [a, b], brokenAfter: 45m, evict: true, updateLast: role=leader, hold: null"
	sets := []*appsv1.StatefulSet{steeredSet("a", "{paused: true, "+shared+"}"), steeredSet("b", "{"+shared+"}")}
	for _, set := range sets {
		app, err := workloads.Steered(set, sets)
		if err != nil || !strings.Contains(app.Pause, "StatefulSet a has paused") || app.BrokenAfter != 45*time.Minute {
			t.Errorf("%s: the pause is %q and brokenAfter is %v (%v)", set.Name, app.Pause, app.BrokenAfter, err)
		}
		if got := workloads.SteerOptionsOf(set); got != (workloads.SteerOptions{Evict: true, UpdateLast: "role=leader"}) {
			t.Errorf("%s: the options are %+v", set.Name, got)
		}
	}
	if got := workloads.SteerOptionsOf(steeredSet("a", "{}")); got != (workloads.SteerOptions{}) {
		t.Errorf("the default options are %+v", got)
	}
}
