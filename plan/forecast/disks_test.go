package forecast_test

import (
	"strings"
	"testing"
	"time"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// TestAdviceForAttachedDisk: Recreate is advised only if no other workload or pod mounts the volume.
// After each piece of advice, the change has no failure.
func TestAdviceForAttachedDisk(t *testing.T) {
	const (
		recreate = "replicas: 1, strategy: {type: Recreate},"
		rolling  = "replicas: 2,"
		mount    = "volumeMounts: [{name: data, mountPath: /data}],"
		together = `affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname,
  labelSelector: {matchExpressions: [{key: app, operator: In, values: [web, api]}]}}]}},`
	)
	web := func(spec string) string { return app("Deployment", spec, mountData, mount) }
	api := func(kind, spec string) string {
		return strings.ReplaceAll(app(kind, spec, mountData, mount), "web", "api")
	}
	backup := strings.Replace(job("name: backup", mountData, mount), "template: {", "template: {metadata: {labels: {app: api}}, ", 1)
	barePod := object("v1", "Pod", "name: api, labels: {app: api}",
		"spec: {"+mountData+" containers: [{"+mount+" name: app, image: 'api:1'}]}")
	for name, c := range map[string]struct {
		kept, old, changed string
		isAlone            bool
		isLive             bool // a base has no bare pods, and assumes that its workloads can share their volume
	}{
		"both are new":             {changed: api("Deployment", recreate) + web(recreate)},
		"both have two replicas":   {changed: api("Deployment", rolling) + web(rolling)},
		"a Deployment holds it":    {kept: api("Deployment", recreate), changed: web(recreate)},
		"a StatefulSet holds it":   {kept: api("StatefulSet", ""), changed: web(recreate)},
		"a bare pod holds it":      {kept: barePod, changed: web(recreate), isLive: true},
		"a StatefulSet waits":      {kept: web(recreate), changed: api("StatefulSet", "")},
		"a Job waits":              {kept: web(recreate), changed: backup},
		"an old pod holds it, too": {kept: api("Deployment", recreate), old: web(""), changed: next(web("")), isLive: true},
		"only its own pods":        {changed: web(rolling), isAlone: true},
		"the other has its own volume": {
			kept:    claim("files", "") + strings.ReplaceAll(api("Deployment", recreate), "claimName: data", "claimName: files"),
			changed: web(rolling),
			isAlone: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			fixesOf := func(disk, changed string) (fixes []string) {
				var report *forecast.Report
				if c.isLive {
					report = previewOnSecondNode(t, disk+c.kept+c.old, changed)
				} else {
					report = previewOf(t, disk+c.kept+c.old, disk+c.kept+changed, "kubectl")
				}
				for _, f := range report.Findings {
					if f.Severity == "failure" {
						fixes = append(fixes, f.Fix)
					}
				}
				return fixes
			}
			disk := claim("data", "")
			fixes := fixesOf(disk, c.changed)
			if len(fixes) == 0 {
				t.Fatal("the change has no failure")
			}
			for _, fix := range fixes {
				if strings.Contains(fix, "Recreate") != c.isAlone || strings.Contains(fix, "podAffinity") == c.isAlone {
					t.Errorf("wrong advice: %s", fix)
				}
			}
			corrected := strings.ReplaceAll(c.changed, mountData, mountData+together)
			if c.isAlone {
				corrected = web(recreate)
			}
			if fixes := fixesOf(disk, corrected); len(fixes) > 0 {
				t.Errorf("the corrected workloads still fail: %s", fixes)
			}
			if fixes := fixesOf(strings.ReplaceAll(disk, "ReadWriteOnce", "ReadWriteMany"), c.changed); len(fixes) > 0 {
				t.Errorf("a ReadWriteMany volume still fails: %s", fixes)
			}
		})
	}
}

// The strategy Recreate is for Deployments.
func TestAdviceForAttachedDiskOfOtherKinds(t *testing.T) {
	for kind, spec := range map[string]string{"DaemonSet": "", "StatefulSet": "replicas: 2,"} {
		disk, workload := claim("data", ""), app(kind, spec, mountData, "volumeMounts: [{name: data, mountPath: /data}],")
		fixes := ""
		for _, f := range previewOf(t, disk, disk+workload, "kubectl").Findings {
			fixes += f.Fix
		}
		if strings.Contains(fixes, "Recreate") || !strings.Contains(fixes, "ReadWriteMany") {
			t.Errorf("wrong advice for a %s: %s", kind, fixes)
		}
	}
}

// previewOnSecondNode runs manifests on one node, adds an empty node, and previews a change.
func previewOnSecondNode(t *testing.T, running, change string) *forecast.Report {
	cluster := sim.New(sim.Options{Nodes: 1})
	for _, kind := range workloads.All() {
		cluster.AddHost(kind)
	}
	class := object("storage.k8s.io/v1", "StorageClass",
		"name: disk, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}", "provisioner: a.io/b")
	for _, manifest := range strings.Split(class+running, "---")[1:] {
		if _, err := cluster.Create(typed(t, "---"+manifest)); err != nil {
			t.Fatal(err)
		}
	}
	cluster.Advance(time.Hour)
	if err := cluster.AddNode("node2", nil); err != nil {
		t.Fatal(err)
	}
	cluster.Advance(time.Hour)
	state := cluster.State()
	var all []plan.Object
	for _, kind := range state.Kinds() {
		all = append(all, state.List(kind, "")...)
	}
	observed := snapshot.New(cluster.Now(), all...)
	report, err := forecast.Preview(observed, forecast.Change{Manifests: manifestsOf(t, change)}, forecast.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return report
}
