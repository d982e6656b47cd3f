package workloads_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
)

func annotated(t *testing.T, kind, policy string) plan.Object {
	replicas := `"replicas": 5,`
	if kind == "DaemonSet" {
		replicas = ""
	}
	return decodeObject(t, fmt.Sprintf(`{"apiVersion": "apps/v1", "kind": %q,
		"metadata": {"namespace": "default", "name": "web", "uid": "web", "annotations": {%q: %q}},
		"spec": {%s "selector": {"matchLabels": {"app": "web"}}, "template": {"metadata": {"labels": {"app": "web"}},
		"spec": {"containers": [{"name": "main", "image": "web:1"}]}}}}`, kind, workloads.PolicyAnnotation, policy, replicas))
}

var nothingElse = workloads.Observed{Now: time.Unix(1, 0), List: func(string) []plan.Object { return nil }}

func TestAnnotationOverridesTheFile(t *testing.T) {
	kinds, err := workloads.WithPolicies("policy.yaml", []byte("burst: 2"), workloads.All()...)
	if err != nil {
		t.Fatal(err)
	}
	for policy, want := range map[string]int{
		"": 2, " ": 2, "# nothing": 2, "{}": 2, "scaleDown: Spread": 2, "partition: 1": 2,
		"burst: 3": 3, `{"burst": 3}`: 3, "burst: 3\r\nscaleDown: Spread\r\n": 3, "burst: 0": 5,
		"burst: many": 2, "burst: -1": 2, // an invalid annotation does not stop the ReplicaSet
	} {
		result, err := kinds[0].Plan(annotated(t, "ReplicaSet", policy), nothingElse)
		if got := strings.Count(fmt.Sprint(result.Actions), "create Pod"); err != nil || got != want {
			t.Errorf("%q: %d pods are created (%v), want %d", policy, got, err, want)
		}
	}
}

// The annotations are cached. There are more of them here than the cache holds.
func TestAnnotationDoesNotDependOnEarlierPlans(t *testing.T) {
	for _, test := range []struct {
		name                  string
		kind                  workloads.Kind
		wantPods, wantInvalid int
	}{
		{name: "one policy", kind: workloads.ReplicaSet(replicaset.Policy{Burst: 1}), wantPods: 1},
		{name: "another policy", kind: workloads.ReplicaSet(replicaset.Policy{Burst: 2}), wantPods: 2},
		{name: "another kind", kind: workloads.DaemonSet(daemonset.Policy{}), wantInvalid: 1},
	} {
		check := func(t *testing.T, number int) {
			result, err := test.kind.Plan(annotated(t, test.kind.Name, fmt.Sprint("partition: ", number)), nothingElse)
			pods := strings.Count(fmt.Sprint(result.Actions), "create Pod")
			invalid := strings.Count(fmt.Sprint(result.Events), "InvalidPolicy")
			if err != nil || pods != test.wantPods || invalid != test.wantInvalid {
				t.Fatalf("%s: actions %v, events %v, error %v", test.name, result.Actions, result.Events, err)
			}
		}
		check(t, 0)
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			for number := range 600 {
				check(t, number)
			}
		})
	}
}

func TestInvalidAnnotation(t *testing.T) {
	for _, test := range []struct{ kind, policy, want string }{
		{"Deployment", "{partition: 1, scaleDown: Spread}", ""},
		{"Deployment", "partition: 200%", `partition: Invalid value: "200%": must not be greater than 100%`},
		{"Deployment", "scaleDown: spread", `scaleDown: Unsupported value: "spread"`},
		{"Deployment", "Partition: 1", `unknown field "Partition": choose from makeRoomAfter, `},
		{"Deployment", "partition=1", "must be an object"},
		{"Deployment", "partition:1", "must be an object"},
		{"Deployment", "partition: 1, surgeOnDrain: true", "write it as {field: value, field: value}"},
		{"Deployment", "makeRoomAfter: 5", "must be string, not number"},
		{"Deployment", "keep: state=busy", "keep is only for a ReplicaSet without a Deployment"},
		{"ReplicaSet", "keep: state=busy", ""},
		{"ReplicaSet", "keep: state is busy", `keep: Invalid value: "state is busy": must be a label selector`},
		{"ReplicaSet", "keep: !idle", "keep: put a selector that begins with ! in quotes"},
		{"ReplicaSet", "hold: state=busy", `unknown field "hold": choose from burst, scaleDown, keep, `},
		{"StatefulSet", "keep: state=busy", `unknown field "keep"`},
		{"StatefulSet", "partition: 1", `unknown field "partition": choose from burst, `},
		{"DaemonSet", "ignoreDownNodes: 1", "ignoreDownNodes: must be bool, not number"},
	} {
		kind, _ := workloads.Find(test.kind)
		result, err := kind.Plan(annotated(t, test.kind, test.policy), nothingElse)
		events, want := fmt.Sprint(result.Events), "Warning InvalidPolicy annotation kubeplan.io/policy"
		switch {
		case err != nil || result.Empty():
			t.Errorf("%s: no plan (%v)", test.policy, err)
		case test.want == "" && len(result.Events) > 0, test.want != "" && !(strings.Contains(events, want) && strings.Contains(events, test.want)):
			t.Errorf("%s: events %s, want %q", test.policy, events, test.want)
		}
	}
}

// A ReplicaSet with a busy and an idle pod is scaled to 0.
func TestKeepInFilesAndAnnotations(t *testing.T) {
	const both = "busy idle"
	for _, test := range []struct{ name, file, annotation, owner, deleted string }{
		{name: "in the file", file: "keep: state=busy", deleted: "idle"},
		{name: "in the annotation", annotation: "keep: state=busy", deleted: "idle"},
		{name: "the annotation removes it", file: "keep: state=busy", annotation: `keep: ""`, deleted: both},
		{name: "hold is for StatefulSets", file: `hold: "!released"`, deleted: both},
		{name: "an invalid selector", annotation: "keep: state is busy"},
		{name: "a selector that YAML splits", annotation: "{keep: state in (busy,draining)}"},
		{name: "a selector that YAML takes for a tag", annotation: "keep: !idle"},
		{name: "a typo in the field", annotation: "Keep: state=busy"},
		{name: "a misspelled field", annotation: "kepe: state=busy"},
		{name: "a tag after a comment", annotation: "keep: # not idle\n  !idle"},
		{name: "a typo beside it", annotation: "{keep: state=busy, brust: 1}"},
		{name: "a typo without it", annotation: "brust: 1", deleted: both},
		{name: "a typo, and the file", file: "keep: state=busy", annotation: "brust: 1", deleted: "idle"},
		{name: "an operator owns it", annotation: "keep: state=busy", owner: "Pool", deleted: "idle"},
		{name: "the copy of a Deployment", annotation: "keep: state=busy", owner: "Deployment", deleted: both},
		{name: "an invalid copy", annotation: "keep: state is busy", owner: "Deployment", deleted: both},
		{name: "the copy of a custom Deployment", annotation: "keep: !idle", owner: "Fleet", deleted: both},
		{name: "the file and a copy", file: "keep: state=busy", annotation: `keep: ""`, owner: "Deployment", deleted: "idle"},
	} {
		t.Run(test.name, func(t *testing.T) {
			kinds, err := workloads.WithPolicies("policy.yaml", []byte(test.file), workloads.All()...)
			if err != nil {
				t.Fatal(err)
			}
			rs := annotated(t, "ReplicaSet", test.annotation).(*appsv1.ReplicaSet)
			rs.Spec.Replicas = new(int32(0))
			if test.owner != "" {
				rs.OwnerReferences = []metav1.OwnerReference{{Kind: test.owner, Name: "web", Controller: new(true)}}
			}
			if test.owner == "Fleet" {
				rs.Annotations["deployment.kubernetes.io/revision"] = "1"
			}
			var pods []plan.Object
			for _, state := range strings.Fields(both) {
				pods = append(pods, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
					Namespace: rs.Namespace, Name: state, Labels: map[string]string{"app": "web", "state": state},
					OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(rs, rs.GroupVersionKind())},
				}})
			}
			list := func(kind string) []plan.Object { return map[string][]plan.Object{"Pod": pods}[kind] }
			result, err := kinds[0].Plan(rs, workloads.Observed{Now: nothingElse.Now, List: list})
			var deleted []string
			for _, action := range result.Actions {
				if deletion, deletes := action.(plan.Delete); deletes {
					deleted = append(deleted, deletion.Object.Name)
				}
			}
			if got := strings.Join(deleted, " "); err != nil || got != test.deleted {
				t.Errorf("deleted: %q (%v), want %q", got, err, test.deleted)
			}
		})
	}
}
