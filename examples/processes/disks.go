package main

import (
	"log"
	"os"
	"path/filepath"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
)

// directory returns the disk of a volume. It does not depend on the hostPath, so no typing error
// can make two volumes share a disk, or let a wipe reach other files.
func (m *machine) directory(volume *corev1.PersistentVolume) string {
	return filepath.Join(m.file+".disks", volume.Name) // the store accepts only DNS names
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

func (m *machine) wipe(volume *corev1.PersistentVolume) error {
	disk := m.directory(volume)
	if err := os.RemoveAll(disk); err != nil {
		return err
	}
	if err := os.MkdirAll(disk, 0o700); err != nil {
		return err
	}
	log.Printf("the disk %s is wiped", disk)
	return syncFolder(filepath.Dir(disk)) // or a power failure could bring the data back
}
