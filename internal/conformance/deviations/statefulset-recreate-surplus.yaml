title: Recreate deletes a surplus pod, and whenScaled is Delete
kubernetes: The controller deletes the old pods before it applies the retention policy. So the claims of the surplus pod stay.
ours: The claims are deleted with the surplus pod, before any new pod is created.
why: The retention policy asks for that, and no later plan could delete the claims.
ourRisk: data is lost
advice: With Recreate, let an update finish before you move the ordinals or scale down. Change the template only when no surplus pod is left.
explains:
  '[+] PersistentVolumeClaim \S+ metadata.ownerReferences\[(web-\d+)\].*':
    - 'StatefulSet \S+ spec.updateStrategy.type: Recreate'
    - 'Pod ${1} is surplus'
difference: |
  + PersistentVolumeClaim data-web-0 metadata.ownerReferences[web-0].apiVersion: v1
  + PersistentVolumeClaim data-web-0 metadata.ownerReferences[web-0].blockOwnerDeletion: true
  + PersistentVolumeClaim data-web-0 metadata.ownerReferences[web-0].controller: true
  + PersistentVolumeClaim data-web-0 metadata.ownerReferences[web-0].kind: Pod
  + PersistentVolumeClaim data-web-0 metadata.ownerReferences[web-0].name: web-0
  + PersistentVolumeClaim data-web-0 metadata.ownerReferences[web-0].uid: uid-of-web-0
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web, uid: uid-of-web, generation: 1}
spec:
  replicas: 0
  podManagementPolicy: Parallel
  revisionHistoryLimit: 10
  updateStrategy: {type: Recreate}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Delete}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: web}]}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-web-0, labels: {app: web}}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-0
  uid: uid-of-web-0
  labels: {app: web, controller-revision-hash: old, statefulset.kubernetes.io/pod-name: web-0, apps.kubernetes.io/pod-index: "0"}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: uid-of-web, controller: true}]
spec: {nodeName: node-1}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
