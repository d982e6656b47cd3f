package local

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
)

// noteEdit gets a volume before and after Apply. Either may be nil.
func (h *Host) noteEdit(before, after *corev1.PersistentVolume) {
	if after == nil || before != nil && before.ResourceVersion == after.ResourceVersion {
		return
	}
	h.hasCheckedVolumes = false
	if before == nil || !hasData(before) {
		return
	}
	if from, to := directoryOf(before).path, directoryOf(after).path; from != to && from != "" && to != "" {
		h.record(plan.RefTo(after), plan.Warning("MovedVolume",
			"the path has changed from %q to %q, but the host moves no data: check that the new path is the disk of the claim %q",
			from, to, claimOf(before)))
	}
}

// duplicate is a Warning about two volumes. Their UIDs tell a repeated mistake from a lasting one.
type duplicate struct {
	volume, other plan.Ref
	warning       plan.Event
}

func newDuplicate(volume, other *corev1.PersistentVolume, format string, args ...any) duplicate {
	return duplicate{volume: plan.RefTo(volume), other: plan.RefTo(other), warning: plan.Warning("DuplicateVolume", format, args...)}
}

// warnOfDuplicates records each duplicate once. Apply cannot do that: two volumes that swap their
// paths collide until both are applied.
func (h *Host) warnOfDuplicates() {
	if h.hasCheckedVolumes || h.Record == nil {
		return
	}
	h.hasCheckedVolumes = true
	known := h.duplicates
	h.duplicates = map[duplicate]bool{}
	volumes := objects.List[*corev1.PersistentVolume](&h.Store, "")
	for _, d := range slices.Concat(duplicatesIn(volumes), riskyPlaceholder(volumes)) {
		h.duplicates[d] = true
		if !known[d] {
			h.record(d.volume, d.warning)
		}
	}
}

const afterRename = "After a rename, delete the volume that no claim uses, and name the other in your files"

func duplicatesIn(volumes []*corev1.PersistentVolume) (found []duplicate) {
	directories := directoriesOf(volumes)
	byDirectory := map[directory]*corev1.PersistentVolume{}
	byClaim := map[types.NamespacedName]*corev1.PersistentVolume{}
	for _, volume := range volumes {
		dir, claim := directories[volume.Name], claimOf(volume)
		if other := byDirectory[dir]; other != nil && dir.path != "" {
			found = append(found, newDuplicate(volume, other,
				"the stored volume %s has the directory %q, too: correct a path. %s", other.Name, dir.path, afterRename))
		} else if other := byClaim[claim]; other != nil && namesItsClaim(volume) {
			found = append(found, newDuplicate(volume, other,
				"the stored volume %s names the claim %q, too, which may get the wrong disk: correct a claimRef", other.Name, claim))
		}
		byDirectory[dir] = volume
		if namesItsClaim(volume) {
			byClaim[claim] = volume
		}
	}
	return found
}

// riskyPlaceholder returns one duplicate for a path that all volumes have, if Reclaim may wipe it.
// A copied manifest looks just like a placeholder.
func riskyPlaceholder(volumes []*corev1.PersistentVolume) []duplicate {
	volumes = withPlaceholder(volumes)
	if !slices.ContainsFunc(volumes, saysDelete) {
		return nil
	}
	// The store assigns UIDs in ascending order, so a further volume does not repeat the Warning.
	slices.SortFunc(volumes, func(a, b *corev1.PersistentVolume) int { return cmp.Compare(a.UID, b.UID) })
	first := volumes[0]
	for _, volume := range volumes[1:] {
		isProtected := namesItsClaim(first) && namesItsClaim(volume) && claimOf(first) == claimOf(volume)
		if !isProtected {
			return []duplicate{newDuplicate(volume, first,
				"all stored volumes with a path, such as %s, have the directory %q, so a wipe of one can erase the others: "+
					"correct the paths, or remove them if your program ignores them. %s", first.Name, directoryOf(first).path, afterRename)}
		}
	}
	return nil
}
