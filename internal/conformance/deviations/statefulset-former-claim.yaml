title: whenDeleted changes to Retain after a scale-down
risk: data is lost
kubernetes: The controller updates only the claims of existing pods. The claim of a pod that the scale-down removed is still deleted with the StatefulSet.
ours: The planner removes the owner reference of the StatefulSet from all claims.
why: Retain means that the claims outlive the StatefulSet. If whenDeleted changes to Delete instead, neither Kubernetes nor kubeplan changes such a claim, so no data is lost unexpectedly.
explains:
  '[+] PersistentVolumeClaim (\S+) metadata.ownerReferences\[(?:web\S*|\d)\]\S+: none': ['PersistentVolumeClaim ${1} metadata.ownerReferences\S+: StatefulSet']
difference: |
  + PersistentVolumeClaim data-web-0 metadata.ownerReferences[web].apiVersion: none
  + PersistentVolumeClaim data-web-0 metadata.ownerReferences[web].controller: none
  + PersistentVolumeClaim data-web-0 metadata.ownerReferences[web].kind: none
  + PersistentVolumeClaim data-web-0 metadata.ownerReferences[web].name: none
  + PersistentVolumeClaim data-web-0 metadata.ownerReferences[web].uid: none
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web, uid: uid-of-web, generation: 1}
spec:
  replicas: 0
  podManagementPolicy: OrderedReady
  revisionHistoryLimit: 10
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0, maxUnavailable: 1}}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:1"}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-web-0
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: uid-of-web, controller: true}]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
