package check

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// keyMount is a key of a ConfigMap or a Secret that a container mounts with a subPath.
type keyMount struct {
	world.Need
	path string // in the container
	// isLeftOut says that the volume lists its items, and that the file is none of them.
	isLeftOut bool
}

// keysOf returns how a volume turns the keys of one ConfigMap or Secret into files.
func keysOf(v corev1.Volume) (items []corev1.KeyToPath, defaultMode *int32, isKeyed bool) {
	switch {
	case v.ConfigMap != nil:
		return v.ConfigMap.Items, v.ConfigMap.DefaultMode, true
	case v.Secret != nil:
		return v.Secret.Items, v.Secret.DefaultMode, true
	}
	return nil, nil, false
}

// keyMountsOf returns the single files that a workload mounts, unless they are optional. The
// workload may be nil.
func keyMountsOf(workload plan.Object) (found []keyMount) {
	template := workloads.Template(workload)
	if template == nil {
		return nil
	}
	for _, c := range pods.Containers(&template.Spec) {
		for _, mount := range c.VolumeMounts {
			volume, file := objects.Volume(&template.Spec, mount.Name), path.Clean(mount.SubPath)
			items, _, isKeyed := keysOf(volume)
			if file == "." || !isKeyed {
				continue
			}
			source := pods.VolumeSources(volume)[0]
			isItem := func(item corev1.KeyToPath) bool { return strings.HasPrefix(item.Path+"/", file+"/") }
			if source.IsOptional || slices.ContainsFunc(items, isItem) { // no pod starts without the key of an item
				continue
			}
			need := world.Need{Ref: kinds.Ref(source.Kind, workload.GetNamespace(), source.Name), Key: file}
			found = append(found, keyMount{Need: need, path: mount.MountPath, isLeftOut: len(items) > 0})
		}
	}
	return found
}

// checkSubPaths finds a subPath that loses its file. The kubelet then mounts an empty directory,
// and only the image decides whether the container starts.
func checkSubPaths(p *change) (found finding.List) {
	for _, workload := range p.after.workloads() {
		ref := plan.RefTo(workload)
		earlier := keyMountsOf(p.before.find(ref))
		for _, mount := range keyMountsOf(workload) {
			isNew := !slices.Contains(earlier, mount)
			_, hadKey := objects.DataOf(p.FindObserved(mount.Ref))[mount.Key]
			if !isNew && (!hadKey || mount.isLeftOut) || !p.IsMet(world.Need{Ref: mount.Ref}) {
				continue // it was broken before, or the missing object has its own finding
			}
			switch hasKey, doubt := p.LookUp(mount.Need); {
			case !hasKey || mount.isLeftOut:
				f := found.Add(finding.Warning, reasons.ReferenceBroken, ref,
					"the volume of %s has no file %s, so a new container gets an empty directory at %s. "+
						"If the image has a file there, the container does not start", mount.Ref, mount.Key, mount.path)
				f.Fix = "Keep the key, or correct the subPath of the mount."
				found.Names(mount.Ref, mount.Key)
			case doubt != "" && isNew:
				found.NotChecked("whether %s has the key %s (%s). The forecast assumes that the key exists", mount.Ref, mount.Key, doubt)
			}
		}
	}
	return found
}
