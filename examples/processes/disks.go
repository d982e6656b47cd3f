package main

import (
	"errors"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
)

func (m *machine) disksFolder() string { return m.file + ".disks" }

// prepareDisks refuses a state file that was moved without its disks. Its pods would start empty.
func (m *machine) prepareDisks() error {
	if _, err := os.Stat(m.disksFolder()); err != nil && len(m.host.Store.List("PersistentVolumeClaim", "")) > 0 {
		return fmt.Errorf("%w: move the disks of this state file there, or create that folder to start without data", err)
	}
	return os.MkdirAll(m.disksFolder(), 0o700)
}

// directory returns the disk of a volume. It does not depend on the hostPath, so no typing error
// can make two volumes share a disk, or let a wipe reach other files.
func (m *machine) directory(volume *corev1.PersistentVolume) string {
	return filepath.Join(m.disksFolder(), volume.Name) // the store accepts only DNS names
}

// disksOf returns the directories of a pod. An error says why the pod must wait.
func (m *machine) disksOf(pod *corev1.Pod) (disks []string, err error) {
	volumes, err := m.host.Volumes(pod)
	if err != nil {
		return nil, err
	}
	for _, volume := range volumes {
		if err := os.MkdirAll(m.directory(volume), 0o700); err != nil {
			return nil, err
		}
		disks = append(disks, m.directory(volume))
	}
	slices.Sort(disks)
	for _, disk := range disks {
		log.Printf("%s has the disk %s", plan.RefTo(pod), disk)
	}
	return disks, nil
}

// wipe keeps the directory itself, which may be a mount point or a link.
func (m *machine) wipe(volume *corev1.PersistentVolume) error {
	isItsManifest := func(obj plan.Object) bool {
		return plan.KindOf(obj) == volume.TypeMeta && obj.GetName() == volume.Name
	}
	if !slices.ContainsFunc(m.manifests, isItsManifest) { // a misnamed file may say Retain
		return errors.New("no file has this volume, so its data is kept: to wipe it, add its manifest again")
	}
	disk := m.directory(volume)
	if _, err := os.Lstat(disk); errors.Is(err, os.ErrNotExist) {
		return nil // no pod has used it
	}
	entries, err := os.ReadDir(disk)
	for _, entry := range entries {
		err = errors.Join(err, os.RemoveAll(filepath.Join(disk, entry.Name())))
	}
	if err != nil {
		return err
	}
	log.Printf("the disk %s is wiped", disk)
	return syncFolder(disk) // or a power failure could bring the data back
}
