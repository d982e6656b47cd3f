package statefulset

import (
	"encoding/json"
	"maps"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
)

// warnOfSharedDirectories warns about volumes that keep their files in the same directory, if
// claims of the StatefulSet use or may use these volumes. The pods would overwrite each other's
// files.
func warnOfSharedDirectories(set statefulSet, found observedPods, volumes []*corev1.PersistentVolume) plan.Result {
	if volumes = inSharedDirectories(volumes); len(volumes) == 0 {
		return plan.Result{}
	}
	bound := map[string]bool{}
	for _, claim := range found.claims {
		if claim.Spec.VolumeName != "" && isClaimInRange(set, claim.Name) {
			bound[claim.Spec.VolumeName] = true
		}
	}
	needsMore := len(bound) < (set.end-set.start)*len(set.Spec.VolumeClaimTemplates)
	directories := map[string][]string{}
	for _, v := range volumes {
		isCandidate := func(template corev1.PersistentVolumeClaim) bool { return isFreeFor(v, &template) && fits(v, &template) }
		ref := v.Spec.ClaimRef
		isReserved := ref != nil && ref.Namespace == set.Namespace && isClaimInRange(set, ref.Name)
		if bound[v.Name] || isReserved || needsMore && slices.ContainsFunc(set.Spec.VolumeClaimTemplates, isCandidate) {
			where := directory(v)
			directories[where] = append(directories[where], v.Name)
		}
	}
	var result plan.Result
	for _, where := range slices.Sorted(maps.Keys(directories)) {
		if names := directories[where]; len(names) > 1 {
			slices.Sort(names)
			result.Events = append(result.Events, plan.Warning("SharedDirectory",
				"PersistentVolumes %s are the same directory, %s: their pods overwrite each other's files",
				strings.Join(names, " and "), where))
		}
	}
	return result
}

// inSharedDirectories returns the volumes that have the directory of another volume. Most clusters
// have none, and then nobody has to find out who uses the volumes.
func inSharedDirectories(volumes []*corev1.PersistentVolume) []*corev1.PersistentVolume {
	count, isAnyShared := make(map[string]int, len(volumes)), false
	for _, v := range volumes {
		if where := directory(v); where != "" {
			distinct := len(count)
			count[where]++
			isAnyShared = isAnyShared || len(count) == distinct
		}
	}
	if !isAnyShared {
		return nil
	}
	return generic.Filter(volumes, func(v *corev1.PersistentVolume) bool { return count[directory(v)] > 1 })
}

// isClaimInRange reports whether a claim of this name belongs to a pod in range.
func isClaimInRange(set statefulSet, name string) bool {
	template, ordinal := parseClaimName(set, name)
	return template != nil && set.inRange(ordinal)
}

// directory returns a string that identifies where a volume keeps its files. It returns "" unless
// the volume is of the type nfs, csi, hostPath or local.
func directory(v *corev1.PersistentVolume) string {
	onNodes := func(folder string) string { // the same path is another directory on another node
		if v.Spec.NodeAffinity == nil {
			return path.Clean(folder) + " on any node"
		}
		nodes, _ := json.Marshal(v.Spec.NodeAffinity)
		return path.Clean(folder) + " on " + string(nodes)
	}
	switch source := &v.Spec.PersistentVolumeSource; {
	case source.NFS != nil:
		return "nfs " + source.NFS.Server + ":" + path.Clean(source.NFS.Path)
	case source.CSI != nil:
		return "csi " + source.CSI.Driver + " " + source.CSI.VolumeHandle
	case source.HostPath != nil:
		return "hostPath " + onNodes(source.HostPath.Path)
	case source.Local != nil:
		return "local " + onNodes(source.Local.Path)
	}
	return ""
}
