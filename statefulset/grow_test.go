package statefulset_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/internal/simtest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

type claimEdit = func(*corev1.PersistentVolumeClaim)

func storage(size string) corev1.ResourceList {
	return corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(size)}
}

// sized makes a bound claim of the StatefulSet web.
func sized(requested, capacity string) claimEdit {
	return func(claim *corev1.PersistentVolumeClaim) {
		claim.Labels, claim.ResourceVersion = map[string]string{"app": "web"}, "7"
		claim.Spec.Resources.Requests, claim.Spec.VolumeName = storage(requested), "pv-"+claim.Name
		claim.Status.Phase, claim.Status.Capacity = corev1.ClaimBound, storage(capacity)
	}
}

func unbound(claim *corev1.PersistentVolumeClaim) {
	claim.Spec.VolumeName, claim.Status = "", corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimPending}
}

// wants sets the size of the first claim template.
func wants(size string) func(*appsv1.StatefulSet) {
	return func(sts *appsv1.StatefulSet) {
		sts.Spec.VolumeClaimTemplates[0].Spec.Resources.Requests = storage(size)
	}
}

func grown(claim string) string {
	return "update PersistentVolumeClaim " + claim + ": spec.resources.requests.storage 1Gi -> 2Gi"
}

func TestGrowClaims(t *testing.T) {
	const foreign = "blocked: claim data-web-1 does not grow to 2Gi, since "
	const resizing = "claim data-web-1 has 1Gi and requests 2Gi"
	reports := func(state corev1.ClaimResourceStatus, kind corev1.PersistentVolumeClaimConditionType) claimEdit {
		return func(claim *corev1.PersistentVolumeClaim) {
			sized("2Gi", "1Gi")(claim)
			claim.Status.AllocatedResourceStatuses = map[corev1.ResourceName]corev1.ClaimResourceStatus{"storage": state}
			claim.Status.Conditions = []corev1.PersistentVolumeClaimCondition{
				{Type: "Unused", Status: "True", Message: "no pod"},
				{Type: "NodeResizeError", Status: "False", Message: "over"},
				{Type: kind, Status: "True", Message: "a message"},
			}
		}
	}
	infeasible := func(requested, tried string) claimEdit {
		return func(claim *corev1.PersistentVolumeClaim) {
			sized(requested, "1Gi")(claim)
			claim.Status.AllocatedResources = storage(tried)
			claim.Status.AllocatedResourceStatuses = map[corev1.ResourceName]corev1.ClaimResourceStatus{
				"storage": corev1.PersistentVolumeClaimControllerResizeInfeasible,
			}
		}
	}
	rename := func(name string) claimEdit { return func(claim *corev1.PersistentVolumeClaim) { claim.Name = name } }
	for name, tt := range map[string]struct {
		edit claimEdit
		want string
	}{
		"a small claim":             {sized("1Gi", "1Gi"), grown("data-web-1")},
		"the same size":             {sized("2048Mi", "2048Mi"), ""},
		"a larger claim":            {sized("3Gi", "3Gi"), ""},
		"a larger volume":           {sized("1Gi", "5Gi"), ""},
		"no capacity":               {sized("1Gi", "0"), grown("data-web-1")},
		"no capacity, grown":        {sized("2Gi", "0"), ""},
		"the driver has yet to act": {sized("2Gi", "1Gi"), "wait: " + resizing},
		"somebody asked for more":   {sized("3Gi", "1Gi"), "wait: claim data-web-1 has 1Gi and requests 3Gi"},
		"the node has yet to act": {reports("NodeResizePending", "FileSystemResizePending"),
			"wait: " + resizing + ": a message"},
		"not bound":                   {unbound, "wait: claim data-web-1 can grow to 2Gi only when it is bound"},
		"being deleted":               {claimDeleting, "wait: claim data-web-1 is being deleted"},
		"below the range":             {rename("data-web-0"), ""},
		"above the range":             {rename("data-web-3"), ""},
		"of another template":         {rename("log-web-1"), ""},
		"of a set with a longer name": {rename("data-web-1-1"), ""},
		"of another namespace":        {func(claim *corev1.PersistentVolumeClaim) { claim.Namespace = "other" }, ""},
		"of the StatefulSet":          {ownedBy("apps/v1", "StatefulSet", "web", "uid-web", true), grown("data-web-1")},
		"of its pod":                  {ownedByPod(1), grown("data-web-1")},
		"of the operator":             {ownedBy("example.com/v1", "Database", "db", "uid-db", true), grown("data-web-1")},
		"also of a backup":            {ownedBy("example.com/v1", "Backup", "b", "uid-b", false), grown("data-web-1")},

		"an infeasible size": {reports("ControllerResizeInfeasible", "ControllerResizeError"),
			"blocked: " + resizing + ", which its driver reports as infeasible: a message"},
		"an infeasible size is corrected": {infeasible("2Ti", "2Ti"),
			"update PersistentVolumeClaim data-web-1: spec.resources.requests.storage 2Ti -> 2Gi"},
		"the driver has yet to see the correction": {infeasible("2Gi", "2Ti"), "wait: " + resizing},
		"somebody else has corrected the size": {infeasible("3Gi", "2Ti"),
			"wait: claim data-web-1 has 1Gi and requests 3Gi"},
		"of another pod": {ownedByPod(2), foreign + "it belongs to another owner, Pod web-2"},
		"of another StatefulSet": {ownedBy("apps/v1", "StatefulSet", "b", "uid-b", false),
			foreign + "it belongs to another owner, StatefulSet b"},
		"with the labels of another StatefulSet": {func(claim *corev1.PersistentVolumeClaim) { claim.Labels["app"] = "b" },
			foreign + "it lacks the labels app=web: add them if it belongs to StatefulSet web"},
	} {
		c := web(2, start(1), claims("data", "log"), wants("2Gi")).claim("data", 1, sized("1Gi", "1Gi"), tt.edit)
		c.sts.OwnerReferences = []metav1.OwnerReference{{Kind: "Database", Name: "db", UID: "uid-db", Controller: new(true)}}
		result, err := statefulset.GrowClaims(c.sts, c.Claims)
		if err != nil {
			t.Fatal(err)
		}
		expect(t, name, lines(result.Actions), tt.want)
	}
}

func TestGrowClaimsRefusesBadInput(t *testing.T) {
	for want, change := range map[string]func(*cluster){
		"statefulSet: Required":  func(c *cluster) { c.sts = nil },
		"claims[0]: Required":    func(c *cluster) { c.Claims[0] = nil },
		"spec.selector: Require": func(c *cluster) { c.sts.Spec.Selector = nil },
		"spec.volumeClaimTemplates[0].spec.resources.requests.storage: Invalid": func(c *cluster) { wants("0")(c.sts) },
	} {
		c := web(1, claims("data")).claim("data", 0)
		change(c)
		if _, err := statefulset.GrowClaims(c.sts, c.Claims); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
	c := web(1, claims("data"), wants("2Gi"), beingDeleted).claim("data", 0, sized("1Gi", "1Gi"))
	result, _ := statefulset.GrowClaims(c.sts, c.Claims)
	expect(t, "being deleted", lines(result.Actions), "wait: StatefulSet web is being deleted")
}

// The policy adds only the growth of small bound claims to a plan, also after refusals of that
// growth. The simulated API server accepts each Update, and none is needed twice.
func TestPromisesOfGrowClaims(t *testing.T) {
	subject := withPromises(1, nil)
	rapid.Check(t, func(t *rapid.T) {
		at := drawUpdate(t)
		wants("2Gi")(at.Workload.(*appsv1.StatefulSet))
		isSmall := map[string]bool{}
		for _, claim := range plantest.All[*corev1.PersistentVolumeClaim](at) {
			claim, size := claim.DeepCopy(), plantest.Pick(t, "size", "1Gi", "1Gi", "2Gi", "3Gi")
			sized(size, plantest.Pick(t, "capacity", size, "1Gi"))(claim)
			if plantest.Rarely(t, "unbound", 5) {
				unbound(claim)
			}
			isSmall[claim.Name] = size == "1Gi" && claim.Spec.VolumeName != "" &&
				ordinalOf(claim) < viewOf(at, appsv1.StatefulSetStatus{}).replicas
			if err := at.Server.Load(claim); err != nil {
				t.Fatal(err)
			}
		}
		// writes returns the growth that a plan has, and all its other writes.
		writes := func() (growth []plan.Action, others string) {
			result, err := subject.Plan(at)
			if err != nil {
				t.Fatal(err)
			}
			for _, a := range result.Actions {
				if _, isWait := a.(plan.Wait); a.String() == grown("default/"+a.Target().Name) {
					growth = append(growth, a)
				} else if !isWait {
					others += a.String() + "\n"
				}
			}
			return growth, others
		}
		unasked, plain := writes()
		policy := at.Policy.(statefulset.Policy)
		policy.GrowClaims = true
		at.Policy = policy
		growth, _ := writes()
		for _, a := range growth {
			if rapid.Bool().Draw(t, "refused") {
				at.Undone = append(at.Undone, plan.Undone{Action: a, Refusal: denied})
			}
		}
		again, others := writes()
		if len(unasked) > 0 || others != plain || len(again) > len(growth) {
			t.Fatalf("the policy changes\n%s%v to\n%s%v", plain, unasked, others, again)
		}
		if len(at.Undone) > 0 && len(again) > 1 {
			t.Fatalf("%v follows a refusal", again)
		}
		at.Undone = nil
		for _, a := range growth {
			if _, err := at.Server.Send(at.Now, a); err != nil || !isSmall[a.Target().Name] {
				t.Fatalf("%s: the claim must not grow, or: %v", a, err)
			}
			delete(isSmall, a.Target().Name)
		}
		for name, is := range isSmall {
			if is && !strings.Contains(others, name) { // its owner is corrected first
				t.Fatalf("%s does not grow", name)
			}
		}
		if left, _ := writes(); len(left) > 0 {
			t.Fatalf("%v is needed again", left)
		}
	})
}

// Expansions take turns after a refusal. No refusal may keep another claim small.
func TestRefusalsOfExpansionsExpire(t *testing.T) {
	subject := withPromises(1, nil)
	subject.Draw = func(t *rapid.T) plantest.Snapshot {
		at := drawUpdate(t)
		wants("2Gi")(at.Workload.(*appsv1.StatefulSet))
		for _, claim := range plantest.All[*corev1.PersistentVolumeClaim](at) {
			claim = claim.DeepCopy()
			sized("1Gi", "1Gi")(claim)
			if err := at.Server.Load(claim); err != nil {
				t.Fatal(err)
			}
		}
		policy := at.Policy.(statefulset.Policy)
		policy.GrowClaims = true
		at.Policy = policy
		return at
	}
	refusals := plannertest.Refusals(subject)
	refusals.Check(t, "RefusalsExpire", plannertest.OnlyRepeats)
}

type expansionRun struct {
	cluster         *sim.Cluster
	plans, requests int
}

// updateBesideRefusedExpansions changes the image and the size of the claims at once, as the user
// of an operator does. The StorageClass refuses the expansions. spoil may be nil.
func updateBesideRefusedExpansions(t *testing.T, replicas int, spoil func(*workloads.Observed)) expansionRun {
	var run expansionRun
	kind := workloads.StatefulSet(statefulset.Policy{GrowClaims: true})
	plain := kind.Plan
	kind.Plan = func(obj plan.Object, observed workloads.Observed) (workloads.Result, error) {
		sts := obj.(*appsv1.StatefulSet).DeepCopy()
		if sts.Generation == 1 {
			return plain(sts, observed)
		}
		if spoil != nil {
			spoil(&observed)
		}
		wants("2Gi")(sts)
		result, err := plain(sts, observed)
		run.plans++
		run.requests += len(actionsOf[plan.Update](result.Result, "PersistentVolumeClaim"))
		return result, err
	}
	run.cluster = simulate(t, kind, web(int32(replicas), claims("data")).sts)
	simtest.Edit(t, run.cluster, "web", withImage("app:2"))
	run.cluster.Advance(15 * time.Minute)
	if updated, grown := updatedReplicas(t, run.cluster), grownClaims(run.cluster); updated != replicas || grown > 0 {
		t.Fatalf("%d pods are updated and %d claims have grown, want %d and 0", updated, grown, replicas)
	}
	return run
}

func grownClaims(c *sim.Cluster) (count int) {
	for _, claim := range sim.List[*corev1.PersistentVolumeClaim](c, "default") {
		if claim.Spec.Resources.Requests.Storage().String() == "2Gi" {
			count++
		}
	}
	return count
}

func TestRefusedClaimKeepsNoOtherSmall(t *testing.T) {
	for ordinal := range 3 {
		c := updateBesideRefusedExpansions(t, 3, nil).cluster
		c.Fail(sim.Fault{Name: fmt.Sprint("data-web-", ordinal), Answer: apiserver.OverQuota})
		simtest.Edit(t, c, "disks", func(class *storagev1.StorageClass) { class.AllowVolumeExpansion = new(true) })
		c.Advance(40 * time.Minute)
		if got := grownClaims(c); got != 2 {
			t.Errorf("claim %d is refused, and %d others have grown, want 2", ordinal, got)
		}
	}
}

// The local host has no volume controller, so the program reports that a claim is bound.
func TestGrowClaimsInLocalHost(t *testing.T) {
	h := local.New(workloads.StatefulSet(statefulset.Policy{GrowClaims: true}))
	c := web(1, claims("data"), wants("2Gi")).claim("data", 0, sized("1Gi", "1Gi"))
	if err := errors.Join(h.Store.Load(c.Claims[0]), h.Apply(now, c.sts)); err != nil {
		t.Fatal(err)
	}
	h.Settle(now)
	claim := h.Store.List("PersistentVolumeClaim", "default")[0].(*corev1.PersistentVolumeClaim)
	if size := claim.Spec.Resources.Requests.Storage().String(); size != "2Gi" || len(h.Store.List("Pod", "default")) != 1 {
		t.Errorf("the claim requests %s, want 2Gi and a pod", size)
	}
}
