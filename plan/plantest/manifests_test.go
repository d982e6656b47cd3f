package plantest_test

import (
	"os"
	"reflect"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/kubeplan/kubeplan/internal/input/patch"
	"github.com/kubeplan/kubeplan/internal/testsize"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// The manifests in testdata share no name, label or image with the generators. So these tests fail
// for a rule that knows only what is drawn.

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// replace overwrites an object with a manifest.
func replace(obj plan.Object, manifest []byte) {
	reflect.ValueOf(obj).Elem().SetZero()
	must(obj, yaml.UnmarshalStrict(manifest, obj))
}

// merging returns a function that applies a patch, given as the fields of a YAML map.
func merging(fields string) func(plan.Object) {
	data := must(yaml.ToJSON([]byte("---\n{" + fields + "}")))
	return func(obj plan.Object) { replace(obj, must(patch.Merge(obj, data))) }
}

func inPod(fields string) string { return "spec: {template: {spec: {" + fields + "}}}" }

func updateSecondImage(workload plan.Object) {
	workloads.Template(workload).Spec.Containers[1].Image = "example.com/next:1"
}

// fromManifest returns the Subject of a kind, with its patched manifest in Start, and these edits.
func fromManifest(kind, fields string, edits ...func(plan.Object)) plantest.Subject {
	s := map[string]plantest.Subject{
		"ReplicaSet":  plantest.ReplicaSets(),
		"Deployment":  plantest.Deployments(),
		"DaemonSet":   plantest.DaemonSets(),
		"StatefulSet": plantest.StatefulSets(appsv1.OrderedReadyPodManagement),
		"Job":         plantest.Jobs(),
		"CronJob":     plantest.CronJobs(),
	}[kind]
	workload := s.Start[0]
	replace(workload, must(os.ReadFile("testdata/manifests/"+strings.ToLower(kind)+".yaml")))
	merging(fields)(workload)
	for _, node := range s.Start[1:] {
		node.SetLabels(map[string]string{corev1.LabelOSStable: "linux", "gpus": strings.TrimPrefix(node.GetName(), "node-")})
	}
	s.Edits = nil
	for _, change := range edits {
		s.Edits = append(s.Edits, plantest.Edit{Command: "edit", Object: plan.Ref{Kind: kind, Name: workload.GetName()}, Change: change})
	}
	return s
}

// inManifest changes no drawn workload, so that only the manifest can show a bug.
func inManifest(change func(plan.Object)) func(plan.Object) {
	return func(workload plan.Object) {
		if workload.GetNamespace() != "default" {
			change(workload)
		}
	}
}

var manifests = []struct {
	kind   string
	edit   func(plan.Object)
	bug    string // a patch of what the planner is shown
	breaks string
}{{
	kind: "ReplicaSet", edit: merging("spec: {replicas: 1}"),
	bug: "spec: {replicas: 4}", breaks: "MaxPods",
}, {
	kind: "Deployment", edit: updateSecondImage,
	bug: "spec: {strategy: {rollingUpdate: {maxUnavailable: 1}}}", breaks: "MaxUnavailable",
}, {
	kind: "DaemonSet", edit: updateSecondImage,
	bug: "spec: {updateStrategy: {rollingUpdate: {maxSurge: 2}}}", breaks: "MaxSurge",
}, {
	kind: "StatefulSet", edit: updateSecondImage,
	bug: "spec: {podManagementPolicy: Parallel}", breaks: "OrderedReady",
}, {
	kind: "Job", edit: merging("spec: {parallelism: 2}"),
	bug: "spec: {parallelism: 3}", breaks: "Parallelism",
}, {
	kind: "CronJob", edit: updateSecondImage,
	bug: "spec: {schedule: '*/4 * * * *'}", breaks: "Schedule",
}}

func TestRecipesWithManifests(t *testing.T) {
	withFewerChecks(t, 5)
	for _, test := range manifests {
		t.Run(test.kind, func(t *testing.T) {
			builtIn := fromManifest(test.kind, "", test.edit)
			withSidecar := plantest.WrapperScope(builtIn, showing(changeTemplate))
			plain := withSidecar
			plain.Subject = plantest.Strict(builtIn)
			for _, scope := range []plantest.Scope{plain, withSidecar} {
				plantest.Check(t, scope)
				scope.Faults, scope.Budget = nil, plantest.Budget{Edits: 1, Ticks: 1}
				plantest.CheckStates(t, scope, testsize.Of(100, 1000))
			}

			mutant := plantest.WrapperScope(builtIn, showing(inManifest(merging(test.bug))))
			mutant.Step = plantest.Wrap(builtIn, showing()).Step
			if failure := failureOf(plantest.Histories(mutant), 300); !strings.Contains(failure, "guarantee "+test.breaks) {
				t.Errorf("the mutant has to break %s, and the failure is %q", test.breaks, failure)
			}
		})
	}
}

func FuzzManifest(f *testing.F) {
	plantest.Fuzz(f, plantest.WrapperScope(fromManifest("StatefulSet", "", updateSecondImage), showing(changeTemplate)))
}

func TestValuesThatNoGeneratorDraws(t *testing.T) {
	affinity := func(term string) string {
		return inPod("affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [" + term + "]}}}")
	}
	withScript := fromManifest("ReplicaSet", "")
	script := &corev1.ConfigMap{Data: map[string]string{"watch.sh": "grep resourceVersion"}}
	script.Name = "scripts"
	withScript.Start = append(withScript.Start, script)
	withVolume := fromManifest("StatefulSet", "")
	withVolume.Start[0].(*appsv1.StatefulSet).Spec.VolumeClaimTemplates[0].Spec.VolumeName = "disk"

	for name, subject := range map[string]plantest.Subject{
		"an empty label":     fromManifest("ReplicaSet", "", merging("spec: {template: {metadata: {labels: {canary: ''}}}}")),
		"a written default":  fromManifest("StatefulSet", "", merging(inPod("dnsPolicy: ClusterFirst"))),
		"a copied hash":      fromManifest("DaemonSet", "spec: {template: {metadata: {labels: {pod-template-hash: a}}}}"),
		"Gt":                 fromManifest("DaemonSet", affinity("{matchExpressions: [{key: gpus, operator: Gt, values: ['1']}]}")),
		"Lt":                 fromManifest("DaemonSet", affinity("{matchExpressions: [{key: gpus, operator: Lt, values: ['2']}]}")),
		"an empty term":      fromManifest("DaemonSet", affinity("{}")),
		"a long name":        fromManifest("Job", "metadata: {name: "+strings.Repeat("a", 60)+"}, spec: {completionMode: Indexed}"),
		"a generateName":     fromManifest("Job", "metadata: {name: null, generateName: migrate-}"),
		"a resourceVersion":  fromManifest("ReplicaSet", "metadata: {resourceVersion: '81', uid: a}, status: {replicas: 3}"),
		"a part of a second": fromManifest("CronJob", "spec: {schedule: '@every 90.5s'}"),
		"a field in a text":  withScript,
		"a volumeName":       withVolume,
	} {
		t.Run(name, func(t *testing.T) {
			scope := plantest.WrapperScope(subject, showing())
			scope.Faults, scope.Budget = nil, plantest.Budget{Edits: 1, Ticks: 1}
			scope.Sometimes = map[string]func(plantest.Snapshot) bool{
				"the rules see the workload": func(plantest.Snapshot) bool { return true },
			}
			if report := plantest.CheckStates(t, scope, 1000); !report.Complete {
				t.Error(report)
			}
		})
	}
}

// An API server refuses these changes, but a wrapper can make them.
func TestRecipesWithValuesOfAWrapper(t *testing.T) {
	const policy = "podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]}"
	for kind, fields := range map[string]string{
		"CronJob": "spec: {timeZone: null, schedule: 'CRON_TZ=Asia/Tokyo */5 21 * * *'}",
		"Job":     "spec: {" + policy + ", podReplacementPolicy: Failed, template: {spec: {restartPolicy: Never}}}",
	} {
		subject := plantest.Wrap(fromManifest(kind, ""), showing(merging(fields)))
		if failure := failureOf(ruleOf(subject, "every subset is safe"), 100); failure != "" {
			t.Errorf("%s: %s", kind, failure)
		}
	}
}
