package forecast_test

import (
	"strings"
	"testing"
)

const whenScaled = "persistentVolumeClaimRetentionPolicy: {whenScaled: Delete},"

// DataDeleted appears if the change makes Kubernetes delete the claims of a StatefulSet.
func TestRetentionPolicy(t *testing.T) {
	const whenDeleted = "persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete},"
	set := func(spec string) string {
		return app("StatefulSet", strings.Replace(ownClaims, "replicas: 2,", spec, 1), "", "")
	}
	forced := func(spec string) string {
		return strings.Replace(set(spec+"serviceName: new,"), "name: web", "name: web, annotations: {kustomize.toolkit.fluxcd.io/force: enabled}", 1)
	}
	scaler := func(limits string) string {
		return object("autoscaling/v2", "HorizontalPodAutoscaler", "name: web",
			"spec: {"+limits+", scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: web}}")
	}
	three, one := set("replicas: 3,"+whenScaled), set("replicas: 1,"+whenScaled)
	for name, c := range map[string]struct{ base, change, lost string }{
		"fewer replicas":      {three, one, "of web-1, web-2"},
		"0 replicas":          {three, set("replicas: 0," + whenScaled), "of web-0, web-1, web-2"},
		"removed replicas":    {three, set(whenScaled), "of web-1, web-2"},
		"moved ordinals":      {three, set("replicas: 3, ordinals: {start: 1}," + whenScaled), "of web-0"},
		"Delete from now on":  {set("replicas: 3,"), one, "of web-1, web-2"},
		"forced, whenDeleted": {set(whenDeleted), forced(""), "its PersistentVolumeClaims"},
		"forced, whenScaled":  {three, forced(whenScaled), ""},
		"Retain from now on":  {three, set("replicas: 1,"), ""},
		"only whenDeleted":    {set("replicas: 3," + whenDeleted), set(whenDeleted), ""},
		"more replicas":       {one, three, ""},
		"another image":       {three, next(three), ""},
		"a new workload":      {secret("name: a", ""), one, ""},
		"no claims":           {app("StatefulSet", "replicas: 3,"+whenScaled, "", ""), app("StatefulSet", whenScaled, "", ""), ""},
		"an autoscaler":       {set(whenScaled) + scaler("minReplicas: 3, maxReplicas: 5"), next(set(whenScaled)) + scaler("maxReplicas: 5"), ""},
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
