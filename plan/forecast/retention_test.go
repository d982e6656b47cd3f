package forecast_test

import (
	"cmp"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

const (
	whenScaled  = "persistentVolumeClaimRetentionPolicy: {whenScaled: Delete},"
	whenDeleted = "persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete},"
)

func setWith(spec string) string {
	return app("StatefulSet", strings.Replace(ownClaims, "replicas: 2,", spec, 1), "", "")
}

// forcedSet makes Flux replace the StatefulSet.
func forcedSet(spec string) string {
	const metadata = "name: web, annotations: {kustomize.toolkit.fluxcd.io/force: enabled}"
	return strings.Replace(setWith(spec+"serviceName: new,"), "name: web", metadata, 1)
}

// DataDeleted appears if the change makes Kubernetes delete the claims of a StatefulSet.
func TestRetentionPolicy(t *testing.T) {
	const ephemeral = "volumes: [{name: tmp, ephemeral: {volumeClaimTemplate: " +
		"{spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}],"
	scaler := func(limits string) string {
		return object("autoscaling/v2", "HorizontalPodAutoscaler", "name: web",
			"spec: {"+limits+", scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: web}}")
	}
	three, one := setWith("replicas: 3,"+whenScaled), setWith("replicas: 1,"+whenScaled)
	for name, c := range map[string]struct{ base, change, lost string }{
		"fewer replicas":              {base: three, change: one, lost: "of web-1, web-2"},
		"0 replicas":                  {base: three, change: setWith("replicas: 0," + whenScaled), lost: "of web-0, web-1, web-2"},
		"removed replicas":            {base: three, change: setWith(whenScaled), lost: "of web-1, web-2"},
		"moved ordinals":              {base: three, change: setWith("replicas: 3, ordinals: {start: 1}," + whenScaled), lost: "of web-0"},
		"Delete from now on":          {base: setWith("replicas: 3,"), change: one, lost: "of web-1, web-2"},
		"forced, whenDeleted":         {base: setWith(whenDeleted), change: forcedSet(""), lost: "its PersistentVolumeClaims"},
		"forced, whenScaled":          {base: three, change: forcedSet(whenScaled)},
		"Retain from now on":          {base: three, change: setWith("replicas: 1,")},
		"only whenDeleted":            {base: setWith("replicas: 3," + whenDeleted), change: setWith(whenDeleted)},
		"more replicas":               {base: one, change: three},
		"another image":               {base: three, change: next(three)},
		"a new workload":              {base: secret("name: a", ""), change: one},
		"forced, an ephemeral volume": {base: app("StatefulSet", ownClaims, ephemeral, ""), change: forcedSet("")},
		"no claims": {
			base:   app("StatefulSet", "replicas: 3,"+whenScaled, "", ""),
			change: app("StatefulSet", whenScaled, "", ""),
		},
		"an autoscaler": {
			base:   setWith(whenScaled) + scaler("minReplicas: 3, maxReplicas: 5"),
			change: next(setWith(whenScaled)) + scaler("maxReplicas: 5"),
		},
		"a lower maxReplicas": {
			base:   setWith(whenScaled) + scaler("minReplicas: 3, maxReplicas: 5"),
			change: setWith(whenScaled) + scaler("maxReplicas: 2"),
			lost:   "of web-2",
		},
	} {
		t.Run(name, func(t *testing.T) {
			report, said := previewOf(t, c.base, c.change, "flux"), ""
			for _, f := range report.Findings {
				if f.Reason == "DataDeleted" {
					said = f.Message
				}
			}
			if (said == "") != (c.lost == "") || !strings.HasSuffix(said, c.lost) {
				t.Errorf("want the loss %q:\n%s", c.lost, report)
			}
		})
	}
}

// After a deletion with --cascade=orphan, the new StatefulSet adopts the pods, and scales down.
func TestAdoptedPodsLoseClaims(t *testing.T) {
	two := app("StatefulSet", ownClaims+whenScaled, "", "")
	running, err := forecast.Running(noon, manifestsOf(t, two)...)
	if err != nil {
		t.Fatal(err)
	}
	var orphans []plan.Object
	for _, obj := range running.List("", "") {
		if plan.KindOf(obj).Kind != "StatefulSet" {
			obj.SetOwnerReferences(nil)
			orphans = append(orphans, obj)
		}
	}
	for replicas, isLost := range map[string]bool{"replicas: 1": true, "replicas: 2": false} {
		change := forecast.Change{Manifests: manifestsOf(t, strings.Replace(two, "replicas: 2", replicas, 1))}
		report, err := forecast.Preview(snapshot.New(running.Now(), orphans...), change, forecast.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(findingsOf(report), "DataDeleted") != isLost {
			t.Errorf("%s: want DataDeleted to be %t:\n%s", replicas, isLost, report)
		}
	}
}

// withOwnedClaim runs a StatefulSet, and gives the claim data-web-1 the owners with these names.
func withOwnedClaim(t *testing.T, base string, replicas int32, owners []string) *snapshot.Cluster {
	running, err := forecast.Running(noon, manifestsOf(t, base)...)
	if err != nil {
		t.Fatal(err)
	}
	all, named := running.List("", ""), map[string]plan.Object{}
	for _, obj := range all {
		named[obj.GetName()] = obj
	}
	var refs []metav1.OwnerReference
	for _, name := range owners {
		owner := plan.RefTo(named[name])
		refs = append(refs, metav1.OwnerReference{APIVersion: owner.APIVersion, Kind: owner.Kind, Name: name, UID: named[name].GetUID()})
	}
	named["data-web-1"].SetOwnerReferences(refs)
	named["web"].(*appsv1.StatefulSet).Spec.Replicas = &replicas
	return snapshot.New(running.Now(), all...)
}

// The garbage collector reads the ownerReferences, which can be older than the policy.
func TestObservedOwnersOfClaims(t *testing.T) {
	other := secret("name: other", "")
	base := setWith("replicas: 2,"+whenScaled) + other
	const disown = "the StatefulSet and its pods from the ownerReferences of each PVC that still names them (check data-web-1)"
	const loss = "still own: data-web-1 [DataDeleted]"
	for name, c := range map[string]struct {
		owners   []string
		replicas int32
		safeStep string // empty if no claim is lost
	}{
		"the StatefulSet":     {owners: []string{"web"}, replicas: 2, safeStep: "First remove " + disown},
		"a pod":               {owners: []string{"web-1"}, replicas: 2, safeStep: "First remove " + disown},
		"a surplus pod":       {owners: []string{"web-1"}, replicas: 1, safeStep: "whenScaled to Retain"},
		"an owner that stays": {owners: []string{"web", "other"}, replicas: 2},
		"no owner":            {replicas: 2},
	} {
		for manifest, phrases := range map[string][]string{
			"":                           {loss},
			forcedSet(""):                {loss, disown},
			setWith("serviceName: new,"): {disown, cmp.Or(c.safeStep, "to Retain")},
		} {
			change := forecast.Change{Manifests: manifestsOf(t, manifest+other), Previous: manifestsOf(t, base), ApplyWith: "flux"}
			report, err := forecast.Preview(withOwnedClaim(t, base, c.replicas, c.owners), change, forecast.Options{})
			if err != nil {
				t.Fatal(err)
			}
			for _, phrase := range phrases {
				if isLost := c.safeStep != ""; strings.Contains(report.String(), phrase) != isLost {
					t.Errorf("%s: want %q to be there: %t\n%s", name, phrase, isLost, report)
				}
			}
		}
	}
}

func TestOnlyOneStepIsFirst(t *testing.T) {
	for base, want := range map[string]int{
		setWith("replicas: 3," + whenDeleted):                  1,
		app("StatefulSet", "replicas: 1,"+whenDeleted, "", ""): 0, // it has no claims to keep
	} {
		fix := previewOf(t, base, setWith("replicas: 1, serviceName: new,"), "kubectl").Findings[0].Fix
		if strings.Count(fix, "First") != want {
			t.Errorf("want %d first steps: %s", want, fix)
		}
	}
}

// A deleted claim exists only as long as its pod does, whatever the retention policy says.
func TestTerminatingClaimOfDeletedSet(t *testing.T) {
	other := secret("name: other", "")
	base := setWith("replicas: 2,") + other
	const safeStep = "First make sure that the volume of each terminating PVC (data-web-1) has the reclaim policy Retain"
	const loss = "from being deleted: data-web-1 [DataDeleted]"
	running := withOwnedClaim(t, base, 2, nil)
	all := running.List("", "")
	for _, obj := range all {
		if obj.GetName() == "data-web-1" {
			obj.SetDeletionTimestamp(&metav1.Time{Time: running.Now()})
			obj.SetFinalizers([]string{"kubernetes.io/pvc-protection"})
		}
	}
	for manifest, phrases := range map[string][]string{
		"":                           {loss},
		forcedSet(""):                {loss, safeStep},
		setWith("serviceName: new,"): {safeStep},

		setWith("replicas: 2, podManagementPolicy: Parallel,"): {safeStep, "bind the volume again", "--cascade=orphan"},
	} {
		change := forecast.Change{Manifests: manifestsOf(t, manifest+other), Previous: manifestsOf(t, base), ApplyWith: "flux"}
		report, err := forecast.Preview(snapshot.New(running.Now(), all...), change, forecast.Options{})
		if err != nil {
			t.Fatal(err)
		}
		for _, phrase := range phrases {
			if !strings.Contains(report.String(), phrase) {
				t.Errorf("the report lacks %q:\n%s", phrase, report)
			}
		}
	}
}
