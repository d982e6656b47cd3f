package local_test

import (
	"path"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
)

// This file has the part of TestDisksSurviveMistakes in which volumes get the same directory.

func pathOf(volume *corev1.PersistentVolume) string { return path.Clean(volume.Spec.HostPath.Path) }

func (s *site) record(_ plan.Ref, event plan.Event) {
	if event.Reason == "DuplicateVolume" {
		s.duplicates = append(s.duplicates, event.Message)
	}
}

func (s *site) rename() {
	if !s.isReloaded {
		return // the stored volume may not have the policy of its drive
	}
	s.file = s.saved()
	i := s.random.IntN(len(s.drives))
	old := s.drives[i]
	if _, err := s.Store.Get(plan.Ref{Kind: "PersistentVolume", Name: old.name}); err != nil {
		return
	}
	s.renamed = append(s.renamed, old)
	s.drives[i] = &drive{
		name:     oneOf(s.random, "a", "z") + old.name, // the order of the names decides which volume a claim gets
		policy:   old.policy,
		path:     old.path,
		home:     old.home,
		dataAt:   map[string]bool{},
		meantFor: old.meantFor,
	}
	s.write("volumes", s.volumes()...)
	s.reload()
}

func (s *site) removeRenamed() {
	for _, d := range s.renamed {
		s.remove(get[*corev1.PersistentVolume](s.machine, d.name), metav1.DeletePropagationBackground)
	}
	s.renamed = nil
}

func (s *site) editPath() {
	d, other := oneOf(s.random, s.drives...), oneOf(s.random, s.drives...)
	d.path = oneOf(s.random, d.home, d.home+"0", other.home, other.home+"/", path.Dir(d.home))
	if isPastedEverywhere := s.random.IntN(8) == 0; isPastedEverywhere {
		for _, each := range s.drives {
			each.path = d.path
		}
	}
	s.write("volumes", s.volumes()...)
	s.reload()
}

// wipeDirectory erases what the pods of other volumes have written in or below the path of a volume.
func (s *site) wipeDirectory(wiped *corev1.PersistentVolume) {
	for _, d := range slices.Concat(s.drives, s.renamed) {
		for dir := range d.dataAt {
			if d.name == wiped.Name || !strings.HasPrefix(dir+"/", pathOf(wiped)+"/") {
				continue
			}
			if objection := s.objection(d); objection != "" && !s.isListedLoss(d, dir) {
				s.t.Fatalf("the wipe of %s erases %s %s: %+v", wiped.Name, dir, objection, d)
			}
			delete(d.dataAt, dir)
		}
	}
}

// isListedLoss has the ways of "What can lose data" in docs/guarantees.md.
func (s *site) isListedLoss(victim *drive, dir string) bool {
	hasMovedAway := pathOf(get[*corev1.PersistentVolume](s.machine, victim.name)) != dir
	isPlaceholder := !slices.ContainsFunc(objects.List[*corev1.PersistentVolume](&s.Store, ""),
		func(v *corev1.PersistentVolume) bool { return pathOf(v) != dir })
	isWarned := slices.ContainsFunc(s.duplicates, func(message string) bool { return strings.Contains(message, strconv.Quote(dir)) })
	return hasMovedAway || isPlaceholder && isWarned || s.looksRenamed(victim)
}

// Known limitation: data that waits for its claim looks like the new name of another volume that an
// earlier claim of that name has released.
func (s *site) looksRenamed(d *drive) bool {
	isReleasedByItsName := func(v *corev1.PersistentVolume) bool {
		ref, earlier := v.Spec.ClaimRef, d.mark
		if ref == nil || ref.UID == "" || v.Name == d.name {
			return false
		}
		earlier.UID = ref.UID
		return ref.Namespace == earlier.Namespace && ref.Name == earlier.Name && !has(s.Host, earlier)
	}
	beforeWipes := objects.List[*corev1.PersistentVolume](&s.restored().Store, "")
	return d.policy == "Delete" && !d.isMarkedByPod && slices.ContainsFunc(beforeWipes, isReleasedByItsName)
}
