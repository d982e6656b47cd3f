package statefulset_test

import (
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/statefulset"
)

const (
	retain = appsv1.RetainPersistentVolumeClaimRetentionPolicyType
	remove = appsv1.DeletePersistentVolumeClaimRetentionPolicyType
)

func retention(whenDeleted, whenScaled appsv1.PersistentVolumeClaimRetentionPolicyType) func(*appsv1.StatefulSet) {
	return func(sts *appsv1.StatefulSet) {
		sts.Spec.PersistentVolumeClaimRetentionPolicy = &appsv1.StatefulSetPersistentVolumeClaimRetentionPolicy{
			WhenDeleted: whenDeleted, WhenScaled: whenScaled,
		}
	}
}

func ownedBy(apiVersion, kind, name string, uid types.UID, controller bool) func(*corev1.PersistentVolumeClaim) {
	return func(claim *corev1.PersistentVolumeClaim) {
		claim.OwnerReferences = append(claim.OwnerReferences,
			metav1.OwnerReference{APIVersion: apiVersion, Kind: kind, Name: name, UID: uid, Controller: &controller})
	}
}

func ownedByPod(ordinal int) func(*corev1.PersistentVolumeClaim) {
	return ownedBy("v1", "Pod", fmt.Sprintf("web-%d", ordinal), types.UID(fmt.Sprintf("uid-web-%d", ordinal)), true)
}

const newOwner = ": metadata.ownerReferences"

// A pod is created only when all its claims are observed, and none of them will be deleted.
func TestClaimsComeFirst(t *testing.T) {
	both := web(1, claims("data", "log"))
	for _, tt := range []struct {
		name string
		c    *cluster
		want []string
	}{
		{"no claim exists", both, []string{"create PersistentVolumeClaim data-web-0", "create PersistentVolumeClaim log-web-0"}},
		{"one claim is missing", web(1, claims("data", "log")).claim("data", 0), []string{"create PersistentVolumeClaim log-web-0"}},
		{"all claims exist", web(1, claims("data", "log")).claim("data", 0).claim("log", 0), []string{"create Pod web-0"}},
		{"a claim need not be bound",
			web(2, claims("data")).claim("data", 0).pod(0).claim("data", 1,
				func(c *corev1.PersistentVolumeClaim) { c.Status.Phase = corev1.ClaimPending }),
			[]string{"create Pod web-1"}},
		{"a claim is being deleted", web(1, claims("data", "log")).claim("data", 0, claimDeleting),
			[]string{"create PersistentVolumeClaim log-web-0", "wait: claim data-web-0 of pod web-0 is being deleted"}},
		{"a claim of another namespace does not matter",
			web(1, claims("data")).claim("data", 0, func(c *corev1.PersistentVolumeClaim) { c.Namespace = "other" }),
			[]string{"create PersistentVolumeClaim data-web-0"}},
		{"Parallel creates the claims of all pods", web(2, parallel, claims("data")),
			[]string{"create PersistentVolumeClaim data-web-0", "create PersistentVolumeClaim data-web-1"}},
		{"a claim that is being deleted delays only its own pod in Parallel", web(2, parallel, claims("data")).claim("data", 0, claimDeleting).claim("data", 1),
			[]string{"create Pod web-1", "wait: claim data-web-0 of pod web-0 is being deleted"}},
		{"a pod that is pending gets the claim that it lacks", web(1, claims("data")).pod(0, pending),
			[]string{"create PersistentVolumeClaim data-web-0", "wait: pod web-0 is not ready yet"}},
		{"a pod that runs does not", web(1, claims("data")).pod(0), nil},
		{"two templates of one name are one claim", web(1, claims("data", "data")), []string{"create PersistentVolumeClaim data-web-0"}},

		// The garbage collector deletes a claim after its owner. Data that a new pod writes there
		// would be lost.
		{"a claim belongs to a former pod", web(1, claims("data")).claim("data", 0, ownedBy("v1", "Pod", "web-0", "uid-former", true)),
			[]string{"wait: claim data-web-0 belongs to a former owner, and the garbage collector is about to delete it"}},
		{"a claim belongs to a former StatefulSet", web(1, claims("data")).claim("data", 0, ownedBy("apps/v1", "StatefulSet", "web", "uid-former", true)),
			[]string{"wait: claim data-web-0 belongs to a former owner, and the garbage collector is about to delete it"}},
		{"a claim belongs to a former StatefulSet of another version",
			web(1, claims("data")).claim("data", 0, ownedBy("apps/v1beta2", "StatefulSet", "web", "uid-former", true)),
			[]string{"wait: claim data-web-0 belongs to a former owner, and the garbage collector is about to delete it"}},
		{"a claim belongs to a StatefulSet of another API group",
			web(1, claims("data")).claim("data", 0, ownedBy("apps.kruise.io/v1", "StatefulSet", "web", "uid-other", true)),
			[]string{"create Pod web-0"}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			expect(t, "plan", lines(tt.c.plan(t, statefulset.Policy{}).Actions), tt.want...)
		})
	}
}

// The owners of the claims, whoever owned them before: of a pod in range, and of a surplus pod.
func TestRetentionPolicy(t *testing.T) {
	for _, tt := range []struct {
		whenDeleted, whenScaled appsv1.PersistentVolumeClaimRetentionPolicyType
		inRange, surplus        string
	}{
		{retain, retain, "", ""},
		{remove, retain, "StatefulSet web", "StatefulSet web"},
		{retain, remove, "", "Pod web-1"},
		{remove, remove, "StatefulSet web", "Pod web-1"},
	} {
		for before, owner := range map[string]func(ordinal int) func(*corev1.PersistentVolumeClaim){
			"nobody": func(int) func(*corev1.PersistentVolumeClaim) { return func(*corev1.PersistentVolumeClaim) {} },
			"the StatefulSet": func(int) func(*corev1.PersistentVolumeClaim) {
				return ownedBy("apps/v1", "StatefulSet", "web", "uid-web", true)
			},
			"the StatefulSet, not in charge": func(int) func(*corev1.PersistentVolumeClaim) {
				return ownedBy("apps/v1", "StatefulSet", "web", "uid-web", false)
			},
			"the pod": ownedByPod,
			"somebody else, not in charge": func(int) func(*corev1.PersistentVolumeClaim) {
				return ownedBy("v1", "ConfigMap", "config", "uid-config", false)
			},
		} {
			t.Run(fmt.Sprintf("whenDeleted %s, whenScaled %s, owned by %s", tt.whenDeleted, tt.whenScaled, before), func(t *testing.T) {
				c := web(1, claims("data"), retention(tt.whenDeleted, tt.whenScaled)).pod(0).pod(1)
				c.claim("data", 0, owner(0)).claim("data", 1, owner(1))
				others := strings.Repeat("ConfigMap config ", strings.Count(before, "somebody"))
				c.carryOutUpdates(t)
				expect(t, "owners in range", []string{ownersOf(c.Claims[0])}, strings.TrimSpace(others+tt.inRange))
				expect(t, "owners of the surplus pod's claim", []string{ownersOf(c.Claims[1])}, strings.TrimSpace(others+tt.surplus))

				// The owners are final: the next plan deletes the surplus pod, and corrects
				// nothing.
				expect(t, "next plan", lines(c.plan(t, statefulset.Policy{}).Actions), "delete Pod web-1: the pod is surplus")
			})
		}
	}
}

// web-1 was scaled away, and its claim is left. whenDeleted may change afterward.
func TestRetainAfterScaleDown(t *testing.T) {
	ownedBySet := ownedBy("apps/v1", "StatefulSet", "web", "uid-web", true)
	for _, tt := range []struct {
		name        string
		whenDeleted appsv1.PersistentVolumeClaimRetentionPolicyType
		template    string
		owner       func(*corev1.PersistentVolumeClaim)
		want        string
	}{
		{"Delete becomes Retain", retain, "data", ownedBySet, ""},
		{"Delete becomes Retain, and an older Kubernetes has set the owner", retain, "data", ownedBy("apps/v1", "StatefulSet", "web", "uid-web", false), ""},
		{"Delete stays", remove, "data", ownedBySet, "StatefulSet web"},
		{"Retain becomes Delete", remove, "data", func(*corev1.PersistentVolumeClaim) {}, ""},
		{"somebody gave another claim to the StatefulSet", retain, "backup", ownedBySet, "StatefulSet web"},
		{"the claim belongs to another controller", retain, "data", ownedBy("apps/v1", "Deployment", "other", "uid-other", true), "Deployment other"},
		{"the claim belongs to a former StatefulSet", retain, "data", ownedBy("apps/v1", "StatefulSet", "web", "uid-former", true), "StatefulSet web"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			c := web(1, claims("data"), retention(tt.whenDeleted, retain)).pod(0).claim(tt.template, 1, tt.owner)
			c.carryOutUpdates(t)
			expect(t, "owners", []string{ownersOf(c.Claims[0])}, tt.want)
		})
	}

	// The scale-down still waits, so web-1 does not own its claim yet.
	c := web(1, claims("data"), retention(retain, remove)).pod(0, unready).pod(1).claim("data", 1, ownedBySet)
	c.carryOutUpdates(t)
	expect(t, "owners while the scale-down waits", []string{ownersOf(c.Claims[0])}, "")
}

// carryOutUpdates carries out the updates of claims in the next plan.
func (c *cluster) carryOutUpdates(t *testing.T) {
	for _, a := range c.plan(t, statefulset.Policy{}).Actions {
		for i, claim := range c.Claims {
			if update, ok := a.(plan.Update); ok && update.After.GetUID() == claim.UID {
				c.Claims[i] = update.After.(*corev1.PersistentVolumeClaim)
			}
		}
	}
}

func ownersOf(claim *corev1.PersistentVolumeClaim) string {
	var owners []string
	for _, r := range claim.OwnerReferences {
		owners = append(owners, r.Kind+" "+r.Name)
	}
	return strings.Join(owners, " ")
}

// New claims belong to the StatefulSet from the beginning if they are deleted with it.
func TestOwnerOfNewClaims(t *testing.T) {
	for policy, want := range map[appsv1.PersistentVolumeClaimRetentionPolicyType]string{retain: "", remove: "StatefulSet web"} {
		c := web(1, claims("data"), retention(policy, remove))
		claim := c.plan(t, statefulset.Policy{}).Actions[0].(plan.Create).Object.(*corev1.PersistentVolumeClaim)
		expect(t, "owners with whenDeleted "+string(policy), []string{ownersOf(claim)}, want)
	}
}

// The planner does not take the claims of another controller, and the garbage collector alone deals
// with what belongs to a former owner.
func TestClaimsOfOthers(t *testing.T) {
	for _, tt := range []struct {
		name  string
		owner func(*corev1.PersistentVolumeClaim)
		want  string
	}{
		{"another controller", ownedBy("apps/v1", "Deployment", "other", "uid-other", true), "Deployment other"},
		{"another controller beside the StatefulSet", func(c *corev1.PersistentVolumeClaim) {
			ownedBy("apps/v1", "Deployment", "other", "uid-other", true)(c)
			ownedBy("apps/v1", "StatefulSet", "web", "uid-web", false)(c)
		}, "Deployment other StatefulSet web"},
		{"a former StatefulSet", ownedBy("apps/v1", "StatefulSet", "web", "uid-former", true), "StatefulSet web"},
		{"a former pod", ownedBy("v1", "Pod", "web-0", "uid-former", true), "Pod web-0"},
		{"a claim that is being deleted", claimDeleting, ""},
	} {
		t.Run(tt.name, func(t *testing.T) {
			c := web(1, claims("data"), retention(remove, remove)).pod(0).claim("data", 0, tt.owner)
			c.carryOutUpdates(t)
			expect(t, "owners", []string{ownersOf(c.Claims[0])}, tt.want)
		})
	}
}

// A claim that loses its living owner must not keep a deleted one, or the garbage collector would
// delete it despite Retain.
func TestReleaseBesideFormerOwner(t *testing.T) {
	formerSet := ownedBy("apps/v1", "StatefulSet", "web", "uid-former", false)
	formerPod := ownedBy("v1", "Pod", "web-0", "uid-former", false)
	set := ownedBy("apps/v1", "StatefulSet", "web", "uid-web", true)
	backup := ownedBy("v1", "ConfigMap", "backup", "uid-backup", false)
	withPod := func() *cluster { return web(1, claims("data")).pod(0) }
	for _, tt := range []struct {
		name    string
		cluster *cluster
		want    string
	}{
		{"the StatefulSet releases it", withPod().claim("data", 0, formerSet, set), ""},
		{"the pod releases it", withPod().claim("data", 0, formerPod, ownedByPod(0)), ""},
		{"its pod is gone", web(0, claims("data")).claim("data", 0, formerSet, formerPod, set), ""},
		{"another owner stays", withPod().claim("data", 0, backup, formerSet, set), "ConfigMap backup"},
		{"a surplus pod stays its owner while the scale-down waits",
			web(1, claims("data"), retention(retain, remove)).pod(0, unready).pod(1).
				claim("data", 1, set, ownedBy("v1", "Pod", "web-1", "uid-web-1", false)),
			"Pod web-1"},
		{"nobody releases it", withPod().claim("data", 0, formerSet), "StatefulSet web"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			tt.cluster.carryOutUpdates(t)
			expect(t, "owners", []string{ownersOf(tt.cluster.Claims[0])}, tt.want)
		})
	}
}

// A warning tells that the retention policy has no effect on a claim, once the pod is created.
func TestWarningOfForeignClaims(t *testing.T) {
	c := web(1, claims("data", "log"), retention(remove, retain)).claim("data", 0, ownedBy("apps/v1", "Deployment", "other", "uid-other", true))
	if events := c.plan(t, statefulset.Policy{}).Events; len(events) > 0 {
		t.Errorf("%v before all claims exist", events)
	}
	events := c.claim("log", 0).plan(t, statefulset.Policy{}).Events
	if len(events) != 1 || events[0].Reason != "ConflictingController" {
		t.Errorf("%v when the pod is created", events)
	}
}

// The StatefulSet was scaled down for a while, so that the claim of web-1 would be deleted with its
// pod. Whatever deletes the pod now waits until the claim no longer belongs to it.
func TestNoPodTakesItsClaimAlong(t *testing.T) {
	scaledBack := func(c *cluster, edits ...func(*corev1.Pod)) *cluster {
		return c.pod(0).pod(1, edits...).claim("data", 0).claim("data", 1, ownedByPod(1))
	}
	options := []func(*appsv1.StatefulSet){claims("data"), retention(retain, remove)}
	for _, tt := range []struct {
		name   string
		c      *cluster
		policy statefulset.Policy
	}{
		{"an update", scaledBack(updated(2, options...)), statefulset.Policy{}},
		{"an update in Parallel", scaledBack(updated(2, append(options, parallel)...)), statefulset.Policy{}},
		{"Recreate", scaledBack(updated(2, append(options, recreate)...)), statefulset.Policy{}},
		{"a broken pod that the policy replaces", scaledBack(updated(2, options...), unready), statefulset.Policy{ReplaceBrokenPods: true}},
		{"a finished pod", scaledBack(web(2, options...), finished), statefulset.Policy{}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			isDeletion := func(line string) bool { return strings.HasPrefix(line, "delete Pod web-1") }
			count := func() (deletions int) {
				for _, line := range lines(tt.c.plan(t, tt.policy).Actions) {
					if isDeletion(line) {
						deletions++
					}
				}
				return deletions
			}
			if count() != 0 {
				t.Error("the pod takes its claim along")
			}
			tt.c.carryOutUpdates(t)
			if count() != 1 {
				t.Errorf("then the pod is not deleted: %v", lines(tt.c.plan(t, tt.policy).Actions))
			}
		})
	}

	// A person is asked to delete a broken pod only when its claim is safe.
	c := scaledBack(updated(2, options...), unready)
	expect(t, "first plan", lines(c.plan(t, statefulset.Policy{}).Actions),
		"update PersistentVolumeClaim data-web-1"+newOwner+" -Pod/web-1", "wait: pod web-1 is not ready yet")
	c.carryOutUpdates(t)
	expect(t, "next plan", lines(c.plan(t, statefulset.Policy{}).Actions),
		"blocked: delete pod web-1 to go on, since an update does not replace a pod that is not ready [web-1]")
}

// A surplus pod gets its claims only when it can be deleted: until then the StatefulSet may be
// scaled up again.
func TestClaimsStayWhileScaleDownWaits(t *testing.T) {
	c := web(1, claims("data"), retention(retain, remove)).pod(0, unready).claim("data", 0).pod(1).claim("data", 1)
	expect(t, "plan", lines(c.plan(t, statefulset.Policy{}).Actions), "wait: pod web-0 is not ready yet")
	c.Pods[0].Status = c.Pods[1].Status
	expect(t, "plan once web-0 is ready", lines(c.plan(t, statefulset.Policy{}).Actions), "update PersistentVolumeClaim data-web-1"+newOwner+" +Pod/web-1")
}

// While a scale-down waits, Recreate gives claims only to the old pods that it deletes anyway.
func TestClaimsWhileScaleDownOfRecreateWaits(t *testing.T) {
	options := []func(*appsv1.StatefulSet){recreate, claims("data"), retention(retain, remove)}
	inParallel := append([]func(*appsv1.StatefulSet){parallel}, options...)
	mixed := updated(1, options...)
	for _, tt := range []struct {
		name string
		c    *cluster
		want string // the owner of the claim of the surplus pod
	}{
		{"a pod in range is not ready", web(1, options...).pod(0, unready).pod(1), ""},
		{"a pod in range is missing", web(1, options...).pod(1), ""},
		{"the surplus pod is evicted", web(1, options...).pod(0, unready).pod(1, deleting), ""},
		{"the new template has no revision yet", web(1, options...).image("app:2").pod(0, unready).pod(1), ""},
		{"the surplus pod is updated", mixed.pod(0, unready).pod(1, mixed.runs("app:2")), ""},
		{"the surplus pod is old", updated(1, options...).pod(0, unready).pod(1), "Pod web-1"},
		{"Parallel, and the new template has no revision yet", web(1, inParallel...).image("app:2").pod(1), ""},
		{"Parallel, and the surplus pod is updated", updated(1, inParallel...).pod(0, deleting).pod(1, mixed.runs("app:2")), ""},
		{"Parallel, and the surplus pod is old", updated(1, inParallel...).pod(0).pod(1), "Pod web-1"},
		{"all pods are ready, and the new template has no revision yet", web(1, options...).image("app:2").pod(0).pod(1), ""},
		{"the wait is over", web(1, options...).pod(0).pod(1).pod(2), "Pod web-1"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			tt.c.claim("data", 0).claim("data", 1).carryOutUpdates(t)
			expect(t, "owners", []string{ownersOf(tt.c.Claims[1])}, tt.want)
		})
	}
}

func TestNewPodAndClaim(t *testing.T) {
	c := web(4, claims("data"), start(3), func(sts *appsv1.StatefulSet) {
		sts.TypeMeta = metav1.TypeMeta{APIVersion: "example.com/v1", Kind: "Database"}
		sts.Spec.Template.Annotations = map[string]string{"note": "kept"}
		sts.Spec.Template.Spec.Volumes = []corev1.Volume{{Name: "scratch"}, {Name: "data"}}
	})
	policy := statefulset.Policy{}
	for _, revision := range c.Revisions {
		revision.OwnerReferences[0].APIVersion, revision.OwnerReferences[0].Kind = "example.com/v1", "Database"
	}
	claim := c.plan(t, policy).Actions[0].(plan.Create).Object.(*corev1.PersistentVolumeClaim)
	expect(t, "claim", []string{claim.Namespace, claim.Name, claim.Labels["app"]}, "default", "data-web-3", "web")

	pod := c.claim("data", 3).plan(t, policy).Actions[0].(plan.Create).Object.(*corev1.Pod)
	expect(t, "pod", []string{
		pod.Namespace, pod.Name, pod.Spec.Hostname, pod.Spec.Subdomain, pod.Annotations["note"],
		pod.Labels["app"], pod.Labels[appsv1.StatefulSetPodNameLabel], pod.Labels[appsv1.PodIndexLabel], pod.Labels[appsv1.StatefulSetRevisionLabel],
		pod.OwnerReferences[0].Kind, pod.OwnerReferences[0].Name,
		pod.Spec.Volumes[0].Name, pod.Spec.Volumes[0].PersistentVolumeClaim.ClaimName, pod.Spec.Volumes[1].Name, fmt.Sprint(len(pod.Spec.Volumes)),
	},
		"default", "web-3", "web-3", "web-service", "kept",
		"web", "web-3", "3", c.revision("app:1"),
		"Database", "web",
		"data", "data-web-3", "scratch", "2")
}

// A template may begin with the name of another one, and a claim may have the name of a pod.
func TestClaimsAreKnownByTheirNames(t *testing.T) {
	c := web(0, claims("data", "data-web"))
	for _, name := range []string{"data-web-0", "data-web-web-0", "web-0", "data-web-x"} {
		c.claim("data", 0, ownedBy("apps/v1", "StatefulSet", "web", "uid-web", true))
		c.Claims[len(c.Claims)-1].Name = name
	}
	const released = ": metadata.ownerReferences -StatefulSet/web"
	expect(t, "plan", lines(c.plan(t, statefulset.Policy{}).Actions),
		"update PersistentVolumeClaim data-web-0"+released, "update PersistentVolumeClaim data-web-web-0"+released)
}
