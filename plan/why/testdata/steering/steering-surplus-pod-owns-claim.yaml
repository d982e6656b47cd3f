# Two surplus pods are down, so the scale-down stops. Their claims are meant to be deleted.
# why: sts/db-b
# state: stuck
# reason: ManualActionRequired
# blames: pod/db-b-2
# first: delete pod db-b-2
# never: edit pvc
# needs: pods
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db-b
  namespace: shop
  uid: db-b
  creationTimestamp: '2026-11-03T08:00:00Z'
  annotations: {kubeplan.io/steer: '{updateLast: role=leader}'}
spec:
  replicas: 1
  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
  updateStrategy: {type: OnDelete}
  selector: {matchLabels: {app: db-b}}
  template: {metadata: {labels: {app: db-b}}, spec: {containers: [{name: db, image: 'db:2'}]}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
status: {replicas: 3, readyReplicas: 1, updatedReplicas: 0, currentRevision: old, updateRevision: new}
---
apiVersion: v1
kind: Pod
metadata:
  name: db-b-0
  namespace: shop
  uid: db-b-0
  creationTimestamp: '2026-11-03T08:00:00Z'
  labels: {app: db-b, controller-revision-hash: old}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db-b, uid: db-b, controller: true}]
spec: {nodeName: n1, containers: [{name: db, image: 'db:1'}]}
status:
  phase: Running
  conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-11-03T08:01:00Z'}]
---
apiVersion: v1
kind: Pod
metadata:
  name: db-b-1
  namespace: shop
  uid: db-b-1
  creationTimestamp: '2026-11-03T08:00:00Z'
  labels: {app: db-b, controller-revision-hash: old}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db-b, uid: db-b, controller: true}]
spec: {nodeName: n1, containers: [{name: db, image: 'db:1'}]}
status:
  phase: Running
  conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-11-03T08:01:00Z'}]
---
apiVersion: v1
kind: Pod
metadata:
  name: db-b-2
  namespace: shop
  uid: db-b-2
  creationTimestamp: '2026-11-03T08:00:00Z'
  labels: {app: db-b, controller-revision-hash: old}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db-b, uid: db-b, controller: true}]
spec: {nodeName: n1, containers: [{name: db, image: 'db:1'}]}
status:
  phase: Running
  conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-11-03T08:01:00Z'}]
---
apiVersion: v1
kind: Namespace
metadata: {name: other, creationTimestamp: '2026-11-03T09:00:00Z'}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-db-b-2
  namespace: shop
  ownerReferences: [{apiVersion: v1, kind: Pod, name: db-b-2, uid: db-b-2, controller: true}]
status: {phase: Bound}
