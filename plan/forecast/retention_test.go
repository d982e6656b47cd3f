package forecast_test

import (
	"strings"
	"testing"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

const whenScaled = "persistentVolumeClaimRetentionPolicy: {whenScaled: Delete},"

// DataDeleted appears if the change makes Kubernetes delete the claims of a StatefulSet.
func TestRetentionPolicy(t *testing.T) {
	const whenDeleted = "persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete},"
	set := func(spec string) string {
		return app("StatefulSet", strings.Replace(ownClaims, "replicas: 2,", spec, 1), "", "")
	}
	forced := func(spec string) string {
		const metadata = "name: web, annotations: {kustomize.toolkit.fluxcd.io/force: enabled}"
		return strings.Replace(set(spec+"serviceName: new,"), "name: web", metadata, 1)
	}
	scaler := func(limits string) string {
		return object("autoscaling/v2", "HorizontalPodAutoscaler", "name: web",
			"spec: {"+limits+", scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: web}}")
	}
	three, one := set("replicas: 3,"+whenScaled), set("replicas: 1,"+whenScaled)
	for name, c := range map[string]struct{ base, change, lost string }{
		"fewer replicas":      {base: three, change: one, lost: "of web-1, web-2"},
		"0 replicas":          {base: three, change: set("replicas: 0," + whenScaled), lost: "of web-0, web-1, web-2"},
		"removed replicas":    {base: three, change: set(whenScaled), lost: "of web-1, web-2"},
		"moved ordinals":      {base: three, change: set("replicas: 3, ordinals: {start: 1}," + whenScaled), lost: "of web-0"},
		"Delete from now on":  {base: set("replicas: 3,"), change: one, lost: "of web-1, web-2"},
		"forced, whenDeleted": {base: set(whenDeleted), change: forced(""), lost: "its PersistentVolumeClaims"},
		"forced, whenScaled":  {base: three, change: forced(whenScaled)},
		"Retain from now on":  {base: three, change: set("replicas: 1,")},
		"only whenDeleted":    {base: set("replicas: 3," + whenDeleted), change: set(whenDeleted)},
		"more replicas":       {base: one, change: three},
		"another image":       {base: three, change: next(three)},
		"a new workload":      {base: secret("name: a", ""), change: one},
		"no claims": {
			base:   app("StatefulSet", "replicas: 3,"+whenScaled, "", ""),
			change: app("StatefulSet", whenScaled, "", ""),
		},
		"an autoscaler": {
			base:   set(whenScaled) + scaler("minReplicas: 3, maxReplicas: 5"),
			change: next(set(whenScaled)) + scaler("maxReplicas: 5"),
		},
		"a lower maxReplicas": {
			base:   set(whenScaled) + scaler("minReplicas: 3, maxReplicas: 5"),
			change: set(whenScaled) + scaler("maxReplicas: 2"),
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
