package release

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/plan"
)

func read(t *testing.T, text string) (objects []plan.Object) {
	t.Helper()
	items, err := manifest.Manifests(manifest.Input{Data: []byte(text)})
	if err != nil {
		t.Fatal(err)
	}
	for _, item := range items {
		objects = append(objects, item.Object)
	}
	return objects
}

// stepOf returns the step for a Deployment with these fields. The live one may be empty.
func stepOf(t *testing.T, tool Family, live, previous, next string) *Step {
	t.Helper()
	deployment := func(fields string) []plan.Object {
		if fields == "" {
			return nil
		}
		return read(t, "{apiVersion: apps/v1, kind: Deployment, "+fields+"}")
	}
	r, err := Of(Input{ApplyWith: string(tool), Manifests: deployment(next), Previous: deployment(previous), Find: func(ref plan.Ref) plan.Object {
		if live == "" || ref.Name != "web" {
			return nil
		}
		data, _ := json.Marshal(deployment(live)[0])
		typed, err := plan.Decode(data) // with its managedFields
		if err != nil {
			t.Fatal(err)
		}
		return typed
	}})
	if err != nil {
		t.Fatal(err)
	}
	return r.Steps[0]
}

func managed(entries ...string) string {
	var list []string
	for _, entry := range entries {
		manager, rest, _ := strings.Cut(entry, " ")
		operation, fields, _ := strings.Cut(rest, " ")
		list = append(list, fmt.Sprintf("{manager: %s, operation: %s, fieldsV1: {'f:spec': {%s}}}", manager, operation, fields))
	}
	return "metadata: {name: web, managedFields: [" + strings.Join(list, ", ") + "]}"
}

func TestDetect(t *testing.T) {
	const chart = "metadata: {name: web, labels: {app.kubernetes.io/managed-by: Helm}"
	for _, test := range []struct {
		live, next string
		want       Family
	}{
		{"", "metadata: {name: web}", Kubectl},
		{"", chart + "}", Helm},
		{"", chart + ", annotations: {helm.sh/hook: pre-upgrade, argocd.argoproj.io/hook: PreSync}}", Helm},
		{"", chart + ", annotations: {argocd.argoproj.io/hook: PreSync}}", ArgoCD},
		{"", "metadata: {name: web, annotations: {kustomize.toolkit.fluxcd.io/force: enabled}}", Flux},
		{managed("argocd-controller Update "), chart + "}", ArgoCD},
		{managed("kubectl-client-side-apply Update "), chart + "}", Kubectl},
		{managed("kubectl Apply "), "metadata: {name: web}", ServerSide},
		{managed("helm Update ", "kubectl Update "), "metadata: {name: web}", Helm},
	} {
		if got := stepOf(t, "", test.live, "", test.next).Tool.Family; got != test.want {
			t.Errorf("%+v: got %s", test, got)
		}
	}
}

// Helm 4 goes on as the release was installed, even if the change renames all objects.
func TestMergeOfDroppedObjects(t *testing.T) {
	for installed, want := range map[string]string{"helm Update ": "", "helm Apply ": "helm"} {
		step := stepOf(t, "helm4", managed(installed), "metadata: {name: web}", "metadata: {name: renamed}")
		if step.Live != nil || step.Manager != want {
			t.Errorf("after %q, the server-side manager is %q, want %q. The live object is %v", installed, step.Manager, want, step.Live)
		}
	}
}

// The new manifest has no replicas. They stay or go, depending on who has set them.
func TestDroppedField(t *testing.T) {
	const six, own = ", spec: {replicas: 6}", "'f:replicas': {}"
	const applied = `metadata: {name: web, annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"spec":{"replicas":6}}'}}`
	for name, test := range map[string]struct {
		tool           Family
		live, previous string
		stays, isKnown bool
	}{
		"kubectl has applied them":            {Kubectl, applied + six, "", false, true},
		"kubectl has not":                     {Kubectl, "metadata: {name: web}" + six, "", true, true},
		"Helm does not read the annotation":   {Helm, applied + six, "metadata: {name: web}, spec: {}", true, true},
		"the last release had them":           {Helm, managed("helm Update ", "kube-controller-manager Update "+own) + six, "metadata: {name: web}" + six, false, true},
		"the last release is not known":       {Helm, managed("helm Update ", "kube-controller-manager Update "+own) + six, "", true, false},
		"Helm owns them":                      {Helm, managed("helm Update "+own) + six, "", false, false},
		"only the server-side manager":        {Flux, managed("kustomize-controller Apply "+own) + six, "", false, true},
		"an autoscaler has taken them over":   {Helm, managed("helm Apply ", "kube-controller-manager Update "+own) + six, "metadata: {name: web}" + six, true, true},
		"two server-side managers share them": {ServerSide, managed("kubectl Apply "+own, "other Apply "+own) + six, "", true, true},
	} {
		step := stepOf(t, test.tool, test.live, test.previous, "metadata: {name: web}, spec: {}")
		merged, err := step.Merged()
		if err != nil {
			t.Fatal(name, err)
		}
		if stays := merged.(*appsv1.Deployment).Spec.Replicas != nil; stays != test.stays || step.KnowsDroppedFields() != test.isKnown {
			t.Errorf("%s: the replicas stay: %t, and that is known: %t", name, stays, step.KnowsDroppedFields())
		}
	}
}

// A manager loses the items of a list that it drops, and a webhook keeps its own.
func TestDroppedItems(t *testing.T) {
	const owned = `'f:template': {'f:spec': {'f:containers': {'k:{"name":"app"}': {'f:ports': {
		'k:{"containerPort":80,"protocol":"TCP"}': {'.': {}}, 'k:{"containerPort":81,"protocol":"TCP"}': {'.': {}}}}, 'k:{"name":"old"}': {'.': {}}}}}`
	const live = ", spec: {template: {spec: {containers: [{name: app, ports: [{containerPort: 80, protocol: TCP}, {containerPort: 81, protocol: TCP}]}, {name: old}, {name: proxy}]}}}"
	merged, err := stepOf(t, Helm, managed("helm Apply "+strings.ReplaceAll(owned, "\t", " "))+live, "",
		"metadata: {name: web}, spec: {template: {spec: {containers: [{name: app, ports: [{containerPort: 80}]}]}}}").Merged()
	if err != nil {
		t.Fatal(err)
	}
	if c := merged.(*appsv1.Deployment).Spec.Template.Spec.Containers; len(c) != 2 || c[1].Name != "proxy" || len(c[0].Ports) != 1 || c[0].Ports[0].ContainerPort != 80 {
		t.Errorf("%+v", c)
	}
}

// A manifest without annotations removes only those that the last manifest had.
func TestAnnotationsOfOthersStay(t *testing.T) {
	const lastApplied = `kubectl.kubernetes.io/last-applied-configuration: '{"metadata":{"annotations":{"own":"a"}}}'`
	for _, tool := range []Family{Kubectl, Helm} {
		live := "metadata: {name: web, annotations: {own: a, foreign: b, " + lastApplied + "}}"
		merged, err := stepOf(t, tool, live, "metadata: {name: web, annotations: {own: a}}", "metadata: {name: web}").Merged()
		if err != nil {
			t.Fatal(err)
		}
		if got := merged.GetAnnotations(); got["own"] != "" || got["foreign"] != "b" {
			t.Errorf("%s leaves the annotations %v", tool, got)
		}
	}
}
