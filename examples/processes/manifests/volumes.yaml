# Each volume names its claim, so each pod finds its data even if the state file is lost.
# With the policy Retain, no disk is ever wiped.
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: disk-0
spec:
  persistentVolumeReclaimPolicy: Retain
  claimRef: {namespace: default, name: data-db-0}
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: disk-1
spec:
  persistentVolumeReclaimPolicy: Retain
  claimRef: {namespace: default, name: data-db-1}
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: disk-2
spec:
  persistentVolumeReclaimPolicy: Retain
  claimRef: {namespace: default, name: data-db-2}
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
