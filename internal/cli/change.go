package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/kubeplan/kubeplan/internal/cli/kubectl"
	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// change is a change, the cluster to which it is applied, and what reading them has shown.
type change struct {
	forecast.Change
	cluster *snapshot.Cluster
	items   []manifest.Item // the manifests, with their files

	notChecked []string
	// missing are the namespaces that the cluster does not have yet.
	missing []string
}

// readChange returns the manifests, or the workload that is named and edited by flags.
func (p program) readChange(o previewOptions) (*change, error) {
	if len(o.manifests) == 0 {
		return p.editedWorkload(o)
	}
	c := &change{Change: forecast.Change{ApplyWith: o.applyWith, Refused: map[plan.Ref]string{}}}
	var previous []manifest.Item
	var err, errPrevious error
	kubectl.InParallel(
		func() { c.items, err = p.readManifests(o, o.manifests) },
		func() {
			previous, errPrevious = p.readManifests(o, existing(slices.Concat(o.base, o.lastRelease)))
		},
	)
	if err = errors.Join(err, errPrevious); err != nil {
		return nil, err
	}
	if len(c.items) == 0 {
		return nil, fmt.Errorf("%s contains no objects: check whether the command that renders the manifests has failed", strings.Join(o.manifests, ", "))
	}
	namespace := o.Namespace
	switch {
	case o.asksServer():
		namespace = p.kubectl.Namespace(o.Flags)
	case len(o.base) > 0:
		namespace = cmp.Or(namespace, namedNamespace(previous))
	default:
		if c.cluster, err = p.observe(o.commonOptions); err != nil {
			return nil, err
		}
		namespace = cmp.Or(namespace, manifest.OnlyNamespace(c.cluster.List("", "")))
	}
	c.Manifests = manifest.Objects(c.items, namespace)
	if len(o.base)+len(o.lastRelease) > 0 {
		c.Previous = append([]plan.Object{}, manifest.Objects(previous, namespace)...) // known, even if empty
	}
	c.Origins = release.Origins(c.items, previous)
	if err := c.checkNamespace(o.Namespace); err != nil {
		return nil, err
	}
	switch {
	case o.asksServer():
		err = p.askServer(o, c)
	case len(o.base) > 0:
		_, done := p.busy("simulating the base", "")
		defer done()
		err = c.runBase(p.now())
	}
	return c, err
}

// namedNamespace returns the only namespace that manifests name. A chart often names the namespace
// of the release in some objects, and leaves it out in others.
func namedNamespace(items []manifest.Item) string {
	var named []plan.Object
	for _, item := range items {
		if item.HasNamespace() {
			named = append(named, item.Object)
		}
	}
	return manifest.OnlyNamespace(named)
}

// checkNamespace finds the objects that kubectl refuses because they are not in the namespace of
// -n. If the tool is only assumed, the manifests may be those of a chart that spans namespaces.
func (c *change) checkNamespace(namespace string) error {
	isThere := func(i manifest.Item) bool { return i.Ref.Namespace == namespace }
	isElsewhere := func(i manifest.Item) bool { return i.Ref.Namespace != "" && !isThere(i) }
	first := slices.IndexFunc(c.items, isElsewhere)
	if namespace == "" || first < 0 {
		return nil
	}
	r, err := c.release(func(plan.Ref) plan.Object { return nil })
	switch {
	case err != nil || !r.Tool.RefusesOtherNamespaces:
		return err
	case !slices.ContainsFunc(c.items, isThere):
		return c.items[first].MoveTo(namespace)
	case !r.IsCertain:
		const note = "whether the change is applied with kubectl -n %s, which refuses %s"
		c.notChecked = append(c.notChecked, fmt.Sprintf(note, namespace, c.items[first].Ref))
		return nil
	}
	for _, item := range c.items {
		if isElsewhere(item) {
			c.Refused[item.Ref] = "with -n " + namespace + ", kubectl refuses an object of another namespace"
		}
	}
	return nil
}

// release returns what the tool does with the manifests.
func (c *change) release(find func(plan.Ref) plan.Object) (*release.Release, error) {
	return release.Of(release.Input{
		ApplyWith: c.ApplyWith, Manifests: c.Manifests, Previous: c.Previous, Origins: c.Origins, Find: find,
	})
}

// asksServer reports whether there is an API server that knows more than the simulation.
func (o previewOptions) asksServer() bool { return len(o.from) == 0 && len(o.base) == 0 }

// state returns the cluster before a change that is no set of manifests.
func (p program) state(o previewOptions) (*snapshot.Cluster, error) {
	if len(o.base) == 0 {
		return p.observe(o.commonOptions)
	}
	items, err := p.readManifests(o, o.base)
	if err != nil {
		return nil, err
	}
	cluster, err := forecast.Running(p.now(), manifest.Objects(items, cmp.Or(o.Namespace, namedNamespace(items)))...)
	if err != nil {
		return nil, fmt.Errorf("--base: %w", err)
	}
	return cluster, nil
}

// runBase sets the cluster to one in which the base runs. A change may correct an invalid object of
// its base, so such an object is no error.
func (c *change) runBase(now time.Time) (err error) {
	c.cluster, err = forecast.Running(now, c.Previous...)
	if c.cluster == nil {
		return fmt.Errorf("--base: %w", err)
	}
	if err != nil {
		for refusal := range strings.Lines(err.Error()) {
			c.notChecked = append(c.notChecked,
				"an object of the base is invalid, so the forecast assumes that it does not exist: "+strings.TrimSpace(refusal))
		}
	}
	return nil
}

// existing leaves out the folders without manifests: before the first deployment, the base is
// empty.
func existing(names []string) []string {
	return slices.DeleteFunc(names, func(name string) bool { return isFolder(name) && len(manifest.Files(name, true)) == 0 })
}

// findFile returns the first file at or below a path whose name passes a test, or "".
func findFile(root string, isRecursive bool, test func(name string) bool) (found string) {
	if info, err := os.Stat(root); err == nil && info.IsDir() {
		root = filepath.Clean(root) + string(filepath.Separator) // so the walk follows a symbolic link
	}
	_ = filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error { // reading reports the errors
		switch {
		case err != nil || entry.IsDir() && path != root && !isRecursive:
			return filepath.SkipDir
		case !entry.IsDir() && test(entry.Name()):
			found = path
			return filepath.SkipAll
		}
		return nil
	})
	return found
}

// renderers are the files that mark a folder which must be rendered first, and the commands for
// that.
var renderers = map[string]string{
	"Chart.yaml":         "a Helm chart. Render it first: helm template RELEASE",
	"kustomization.yaml": "a Kustomize folder. Render it first: kubectl kustomize",
	"kustomization.yml":  "a Kustomize folder. Render it first: kubectl kustomize",
}

// readManifests reads files, folders and standard input.
func (p program) readManifests(o previewOptions, names []string) ([]manifest.Item, error) {
	for _, name := range names {
		if file := findFile(name, o.isRecursive, func(file string) bool { return renderers[file] != "" }); file != "" {
			folder := filepath.Dir(file)
			return nil, fmt.Errorf("%s is %s %s | %s preview -f -", folder, renderers[filepath.Base(file)], folder, p.name)
		}
		if err := p.checkSubfolders(name, o.isRecursive); err != nil {
			return nil, err
		}
	}
	inputs, invalid := p.readInputs(o.isRecursive, names...)
	items, err := manifest.Manifests(inputs...)
	return items, errors.Join(append(invalid, err)...)
}

// editedWorkload returns the workload that is named, as the flags change it.
func (p program) editedWorkload(o previewOptions) (*change, error) {
	cluster, err := p.state(o)
	if err != nil {
		return nil, err
	}
	workload, err := o.target.findIn(cluster)
	if err != nil {
		return nil, err
	}
	for _, change := range o.images {
		container, image, _ := strings.Cut(change, "=")
		if workload, err = workloads.SetImage(workload, container, image); err != nil {
			return nil, fmt.Errorf("--image %s: %s has no container %q. Choose from %s", change, plan.RefTo(workload), container, containerNames(workload))
		}
	}
	if o.replicas != nil {
		if workload, err = workloads.Scale(workload, *o.replicas); err != nil {
			return nil, fmt.Errorf("--replicas: %w", err)
		}
	}
	if o.restart {
		if workload, err = workloads.Restart(workload, cluster.Now()); err != nil {
			return nil, fmt.Errorf("--restart: %w", err)
		}
	}
	c := &change{Change: forecast.Change{Manifests: []plan.Object{workload}, ApplyWith: string(release.Kubectl)}, cluster: cluster}
	if o.asksServer() {
		c.Refused = map[plan.Ref]string{}
		err = c.record([]*attempt{{object: workload, args: []string{"replace"}}}, p.dryRunner(o))
	}
	return c, err
}

func containerNames(workload plan.Object) string {
	var names []string
	for _, container := range workloads.Template(workload).Spec.Containers {
		names = append(names, container.Name)
	}
	return strings.Join(names, ", ")
}
