package local_test

import (
	"fmt"
	"log"
	"testing/fstest"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

const dbYAML = `
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk-0}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  hostPath: {path: /disks/0}
  claimRef: {namespace: default, name: data-db-0}
  persistentVolumeReclaimPolicy: Delete # the default, Retain, never wipes a disk
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
  annotations: {kubeplan.io/policy: "{bindClaims: true, replaceBrokenPods: true}"}
spec:
  replicas: %d
  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: "db:1"}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`

// A StatefulSet gets a disk. A scale-down then deletes its claim, and Reclaim wipes the disk.
func ExampleHost_Reclaim() {
	h := local.New(workloads.All()...)
	save := func() error {
		fmt.Println("save the store")
		return nil
	}
	wipe := func(volume *corev1.PersistentVolume) error {
		fmt.Println("wipe", volume.Name)
		return nil
	}
	for _, replicas := range []int{1, 0} {
		folder := fstest.MapFS{"db.yaml": {Data: fmt.Appendf(nil, dbYAML, replicas)}} // or os.DirFS
		manifests, err := local.Read(folder, "[^.]*.y*ml")                            // no hidden files
		if err != nil {
			log.Fatal(err)
		}
		for _, manifest := range manifests {
			if err := h.Apply(time.Now(), manifest); err != nil {
				log.Fatal(err) // a program that goes on must not call Reclaim
			}
		}
		h.Settle(time.Now())
		freed, err := h.Reclaim(save, wipe)
		if err != nil {
			log.Print(err) // the next call tries again
		}
		if freed > 0 {
			h.Settle(time.Now())
		}
		for _, pod := range h.Store.List("Pod", "") {
			volumes, err := h.Volumes(pod.(*corev1.Pod))
			if err != nil {
				log.Printf("%s must wait: %v", pod.GetName(), err)
				continue
			}
			fmt.Println(pod.GetName(), "may start with", volumes["data"].Name)
		}
	}
	// Output:
	// db-0 may start with disk-0
	// save the store
	// wipe disk-0
	// save the store
}
