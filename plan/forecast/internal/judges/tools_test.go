package judges

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	"github.com/fluxcd/cli-utils/pkg/kstatus/polling"
	"github.com/fluxcd/pkg/ssa"
	"github.com/fluxcd/pkg/ssa/normalize"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// judge is a real deploy tool.
type judge struct {
	name    string // for --apply-with
	program string // that must be in the PATH, beside kubectl
	// options are flags of the tool that --apply-with knows too.
	options []string
	// apply installs or changes a release. It returns the error of the tool.
	apply applyFunc
	// installOtherwise installs a release as a user may have done before.
	installOtherwise func(t *trial) error
}

var judges = []judge{
	{name: "kubectl", apply: kubectl()},
	{name: "server-side", apply: kubectl("--server-side"), options: []string{"force-conflicts"}, installOtherwise: installWithKubectl},
	{name: "helm3", program: "helm3", apply: helm("helm3"), options: []string{"take-ownership"}},
	{
		name: "helm4", program: "helm", apply: helm("helm"), options: []string{"take-ownership", "force-conflicts"},
		installOtherwise: func(t *trial) error { return helm("helm")(t, nil, t.old, "--server-side=false") },
	},
	{name: "flux", apply: flux, installOtherwise: installWithKubectl},
}

type applyFunc = func(t *trial, previous, manifests []*unstructured.Unstructured, flags ...string) error

func kubectl(mode ...string) applyFunc {
	return func(t *trial, _, manifests []*unstructured.Unstructured, flags ...string) error {
		if t.isPreparing {
			flags = append(flags, "--validate=false")
		}
		file := t.write("applied.yaml", asYAML(manifests))
		return t.runTool("kubectl", "kubectl", slices.Concat([]string{"apply", "-f", file}, mode, flags)...)
	}
}

func installWithKubectl(t *trial) error { return kubectl()(t, nil, t.old) }

func helm(program string) applyFunc {
	return func(t *trial, previous, manifests []*unstructured.Unstructured, flags ...string) error {
		files := map[string]string{"shop/Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0}"}
		for i, manifest := range manifests {
			files[fileOf(manifest)] += asYAML(manifests[i : i+1])
		}
		t.check(os.RemoveAll(filepath.Join(t.folder, "shop")))
		for name, text := range files {
			t.write(name, text)
		}
		verb := "upgrade"
		if previous == nil {
			verb = "install"
		}
		if t.isPreparing {
			flags = append(flags, "--disable-openapi-validation")
		}
		args := []string{verb, "shop", filepath.Join(t.folder, "shop"), "--namespace", t.namespace, "--timeout=20s"}
		return t.runTool(program, "helm", append(args, flags...)...)
	}
}

// runTool runs a program under a name. Helm makes its name that of its field manager.
func (t *trial) runTool(program, name string, args ...string) error {
	command := exec.Command(program, append(args, "--kubeconfig", t.kubeconfig)...)
	command.Args[0] = name
	command.Env = append(os.Environ(), "HELM_CACHE_HOME="+t.folder, "HELM_CONFIG_HOME="+t.folder, "HELM_DATA_HOME="+t.folder)
	output, err := command.CombinedOutput()
	if t.toolOutput = string(output); err != nil {
		return fmt.Errorf("%w: %s", err, output)
	}
	return nil
}

// flux calls the library of Flux with the settings of its kustomize-controller.
func flux(t *trial, previous, manifests []*unstructured.Unstructured, _ ...string) error {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	poller := polling.NewStatusPoller(t.cluster.Client, t.cluster.RESTMapper(), polling.Options{})
	manager := ssa.NewResourceManager(t.cluster.Client, poller, ssa.Owner{Field: "kustomize-controller", Group: "kustomize.toolkit.fluxcd.io"})
	var objects, stale []*unstructured.Unstructured
	for _, manifest := range manifests {
		objects = append(objects, manifest.DeepCopy())
	}
	for _, manifest := range previous {
		if find(manifests, nameOf(manifest)) == nil {
			stale = append(stale, manifest.DeepCopy())
		}
	}
	manager.SetOwnerLabels(objects, "shop", t.namespace)
	if err := normalize.UnstructuredList(objects); err != nil {
		return err
	}
	options := ssa.DefaultApplyOptions()
	options.WaitInterval, options.WaitTimeout = 50*time.Millisecond, 15*time.Second
	options.ExclusionSelector = map[string]string{toFlux + "reconcile": "disabled", toFlux + "ssa": "ignore"}
	options.IfNotPresentSelector = map[string]string{toFlux + "ssa": "IfNotPresent"}
	options.ForceSelector = map[string]string{toFlux + "force": "enabled"}
	options.Cleanup = ssa.ApplyCleanupOptions{
		Annotations: []string{corev1.LastAppliedConfigAnnotation},
		Exclusions:  map[string]string{toFlux + "ssa": "merge"},
		FieldManagers: []ssa.FieldManager{
			{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationApply},
			{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationUpdate},
			{Name: "before-first-apply", OperationType: metav1.ManagedFieldsOperationUpdate},
		},
	}
	_, err := manager.ApplyAllStaged(ctx, objects, options)
	// It may miss an object that it has just deleted itself. Then the controller tries again.
	for try := 0; apierrors.IsNotFound(err) && try < len(objects); try++ {
		_, err = manager.ApplyAllStaged(ctx, objects, options)
	}
	if err != nil {
		return err
	}
	options.ExclusionSelector[toFlux+"prune"] = "disabled"
	_, err = manager.DeleteAll(ctx, stale, ssa.DeleteOptions{
		PropagationPolicy: metav1.DeletePropagationBackground,
		Inclusions:        manager.GetOwnerLabels("shop", t.namespace),
		Exclusions:        options.ExclusionSelector,
	})
	return errors.Join(err, ctx.Err())
}
