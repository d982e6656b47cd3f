package rollout_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/rollout"
)

func revision(value string) editReplicaSet {
	return func(rs *appsv1.ReplicaSet) { rs.Annotations[prefix+"revision"] = value }
}

func formerly(revisions string) editReplicaSet {
	return func(rs *appsv1.ReplicaSet) { rs.Annotations[prefix+"revision-history"] = revisions }
}

// create returns the creation that a plan consists of, Waits and the status aside.
func create(t *testing.T, d *appsv1.Deployment, observed rollout.Observed) plan.Create {
	t.Helper()
	result := mustPlan(t, d, observed)
	for _, a := range result.Actions {
		if create, ok := a.(plan.Create); ok {
			return create
		}
	}
	t.Fatalf("nothing is created: %v", result.Actions)
	return plan.Create{}
}

func TestNewReplicaSet(t *testing.T) {
	for _, test := range []struct{ name, deployment, prefix string }{
		{"named after the Deployment", "web", "web-"},
		{"a long name is cut", strings.Repeat("w", 253), strings.Repeat("w", 242)},
	} {
		t.Run(test.name, func(t *testing.T) {
			d := web(3, annotated("note", "a"), annotated(corev1.LastAppliedConfigAnnotation, "{}"))
			d.Name, d.Spec.MinReadySeconds = test.deployment, 10
			old := set("v1 0/0/0", revision("7"))
			old.OwnerReferences[0].Name = d.Name

			rs := create(t, d, rollout.Observed{ReplicaSets: sets(old)}).Object.(*appsv1.ReplicaSet)
			hash := rs.Labels["pod-template-hash"]
			if hash == "" || !strings.HasPrefix(rs.Name, test.prefix) || !strings.HasSuffix(rs.Name, "-"+hash) || len(rs.Name) > 253 {
				t.Errorf("name %q, hash %q", rs.Name, hash)
			}
			labels := map[string]string{"app": "web", "pod-template-hash": hash}
			for what, got := range map[string]map[string]string{"labels": rs.Labels, "selector": rs.Spec.Selector.MatchLabels, "template": rs.Spec.Template.Labels} {
				if diff := cmp.Diff(labels, got); diff != "" {
					t.Errorf("%s (-want +got):\n%s", what, diff)
				}
			}
			annotations := map[string]string{"note": "a", prefix + "revision": "8", prefix + "desired-replicas": "3", prefix + "max-replicas": "4"}
			if diff := cmp.Diff(annotations, rs.Annotations); diff != "" {
				t.Errorf("annotations (-want +got):\n%s", diff)
			}
			if *rs.Spec.Replicas != 3 || rs.Spec.MinReadySeconds != 10 || !metav1.IsControlledBy(rs, d) {
				t.Errorf("%d replicas, minReadySeconds %d, owned by %v", *rs.Spec.Replicas, rs.Spec.MinReadySeconds, rs.OwnerReferences)
			}
		})
	}
}

// The template decides which ReplicaSet is the new one, not its hash.
func TestTemplatesAreComparedByMeaning(t *testing.T) {
	stored := set("v2 3/3/3", func(rs *appsv1.ReplicaSet) {
		spec := &rs.Spec.Template.Spec
		spec.RestartPolicy, spec.DNSPolicy, spec.SchedulerName = corev1.RestartPolicyAlways, corev1.DNSClusterFirst, "default-scheduler"
		spec.SecurityContext, spec.TerminationGracePeriodSeconds = &corev1.PodSecurityContext{}, new(int64(30))
		spec.ServiceAccountName, spec.DeprecatedServiceAccount = "robot", "robot"
		spec.Containers[0].ImagePullPolicy = corev1.PullAlways
		spec.Containers[0].TerminationMessagePath, spec.Containers[0].TerminationMessagePolicy = "/dev/termination-log", corev1.TerminationMessageReadFile
	})
	manifest := web(3, func(d *appsv1.Deployment) { d.Spec.Template.Spec.ServiceAccountName = "robot" })
	if got := summary(mustPlan(t, manifest, rollout.Observed{ReplicaSets: sets(stored)}).Actions); got != "" {
		t.Errorf("a manifest without the defaults of the API server is rolled out: %s", got)
	}
	manifest.Spec.Template.Spec.ServiceAccountName = ""
	if got := summary(mustPlan(t, manifest, rollout.Observed{ReplicaSets: sets(stored)}).Actions); got != "create 1" {
		t.Errorf("another service account is not rolled out: %s", got)
	}
}

// Another object may have the name of the new ReplicaSet. Then the hash counts the collision.
func TestCollision(t *testing.T) {
	first := create(t, web(3), rollout.Observed{})
	name := first.Object.GetName()
	taken := set("v1 3/3/3", func(rs *appsv1.ReplicaSet) { rs.Name = name })
	exists := &metav1.Status{Reason: metav1.StatusReasonAlreadyExists, Message: "it exists"}
	for _, test := range []struct {
		name     string
		observed rollout.Observed
	}{
		{"an observed ReplicaSet has the name", rollout.Observed{ReplicaSets: sets(taken)}},
		{"the API server says so", rollout.Observed{Undone: []plan.Undone{{Action: first, Refusal: exists}}}},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := create(t, web(3), test.observed).Object.GetName(); got == name {
				t.Errorf("%s is created again", got)
			}
			status := mustPlan(t, web(3), test.observed).Status
			if count := status.CollisionCount; count == nil || *count != 1 || len(status.Conditions) > 0 {
				t.Errorf("status %+v", status)
			}
		})
	}
}

// What the new ReplicaSet gets from the Deployment.
func TestMetadata(t *testing.T) {
	long := strings.Repeat("1234,", 399) + "1234" // 1999 characters
	for _, test := range []struct {
		name string
		d    *appsv1.Deployment
		sets []*appsv1.ReplicaSet
		want map[string]string // the annotations that change
	}{
		{"nothing new", web(3), sets(set("v2 3/3/3")), nil},
		{"a revision behind all others, after a rollback", web(3), sets(set("v1 0/0/0", revision("9")), set("v2 3/3/3")),
			map[string]string{prefix + "revision": "10", prefix + "revision-history": "2"}},
		{"a higher revision stays", web(3), sets(set("v1 0/0/0"), set("v2 3/3/3", revision("7"))), nil},
		{"earlier revisions are remembered", web(3), sets(set("v1 0/0/0", revision("3")), set("v2 3/3/3", formerly("1"))),
			map[string]string{prefix + "revision": "4", prefix + "revision-history": "1,2"}},
		{"but no more than 2000 characters", web(3), sets(set("v1 0/0/0", revision("3")), set("v2 3/3/3", formerly(long))),
			map[string]string{prefix + "revision": "4", prefix + "revision-history": long[5:] + ",2"}},
		{"no revision follows the highest number", web(3), sets(set("v1 0/0/0", revision("9223372036854775807")), set("v2 3/3/3")),
			map[string]string{prefix + "revision": "9223372036854775807", prefix + "revision-history": "2"}},
		{"the annotations of the Deployment, except those about itself", web(3, annotated("note", "a"), annotated(corev1.LastAppliedConfigAnnotation, "{}"), annotated(prefix+"desired-replicas", "9")),
			sets(set("v2 3/3/3")), map[string]string{"note": "a"}},
	} {
		t.Run(test.name, func(t *testing.T) {
			var got map[string]string
			for _, a := range mustPlan(t, test.d, rollout.Observed{ReplicaSets: test.sets}).Actions {
				if update, ok := a.(plan.Update); ok {
					got = maps.Clone(update.After.GetAnnotations())
					maps.DeleteFunc(got, func(key, value string) bool {
						before, found := update.Before.GetAnnotations()[key]
						return found && before == value
					})
				}
			}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}

	t.Run("minReadySeconds", func(t *testing.T) {
		d := web(3, func(d *appsv1.Deployment) { d.Spec.MinReadySeconds = 10 })
		update, ok := mustPlan(t, d, rollout.Observed{ReplicaSets: sets(set("v2 3/3/3"))}).Actions[0].(plan.Update)
		if !ok || update.After.(*appsv1.ReplicaSet).Spec.MinReadySeconds != 10 {
			t.Errorf("%v", update)
		}
	})
}

func TestCleanUpHistory(t *testing.T) {
	keep := func(n int32) editDeployment { return func(d *appsv1.Deployment) { d.Spec.RevisionHistoryLimit = &n } }
	four := func(edits ...editReplicaSet) []*appsv1.ReplicaSet {
		return sets(set("v2 3/3/3", revision("9")), set("v1 0/0/0", edits...), set("v3 0/0/0"), set("v4 0/0/0"))
	}
	run(t, []sizesTest{
		{name: "10 are kept by default", d: web(3), sets: four(), want: ""},
		{name: "the oldest revisions go", d: web(3, keep(1)), sets: four(), want: "delete v1, delete v3"},
		{name: "by revision, not by age", d: web(3, keep(1)), sets: four(revision("5")), want: "delete v3, delete v4"},
		{name: "none is kept", d: web(3, keep(0)), sets: four(), want: "delete v1, delete v3, delete v4"},
		{name: "all are kept", d: web(3, keep(2147483647)), sets: four(), want: ""},
		{name: "not before the rollout is complete", d: web(4, keep(1)), sets: four(), want: "v2 3->4"},
		{name: "nor while an old pod exists", d: web(3, keep(1)), sets: four(withPods(1)), want: ""},
		{
			name: "while the Deployment is paused",
			d:    web(3, paused, keep(1)),
			sets: sets(set("v1 0/0/0"), set("v3 0/0/0"), set("v4 3/1/1")),
			want: "delete v1, delete v3",
		},
		{
			name: "a ReplicaSet that may have pods stays, and no other goes instead",
			d:    web(3, paused, keep(1)),
			sets: four(withPods(1)),
			want: "delete v3",
		},
		{name: "terminating pods count", d: web(3, keep(1)), sets: four(terminating(1)), want: "delete v3"},
		{name: "a status behind its spec proves nothing", d: web(3, keep(1)), sets: four(behind), want: "delete v3"},
		{
			name: "a ReplicaSet that is being deleted is not kept",
			d:    web(3, keep(1)),
			sets: four(vanishing),
			want: "delete v3",
		},
	})
}

// Empty ReplicaSets beyond revisionHistoryLimit are deleted, the oldest first, when the rollout is
// complete or paused. During a rollout, all of them stay.
func TestHistoryLimitProperties(t *testing.T) {
	for limit := range int32(3) {
		for _, isPaused := range []bool{false, true} {
			for current, isComplete := range map[string]bool{"v3 2/2/2": true, "v3 2/1/1": false} {
				d := web(2)
				d.Spec.Template, d.Spec.RevisionHistoryLimit, d.Spec.Paused = template("v3"), &limit, isPaused
				var got, want []string
				observed := rollout.Observed{ReplicaSets: sets(set("v1 0/0/0"), set("v2 0/0/0"), set(current))}
				for _, a := range mustPlan(t, d, observed).Actions {
					if _, deletes := a.(plan.Delete); deletes {
						got = append(got, a.Target().Name)
					}
				}
				if isComplete || isPaused {
					want = []string{"web-v1", "web-v2"}[:2-limit]
				}
				if !slices.Equal(got, want) {
					t.Errorf("limit %d, paused %t, %s: %v are deleted, want %v", limit, isPaused, current, got, want)
				}
			}
		}
	}
}
