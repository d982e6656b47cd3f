title: A pod has lost its labels or a claim, or a pod owns its claims
risk: data is lost
kubernetes: The controller corrects this only when it reaches that pod. With OrderedReady, all pods with a lower ordinal must be available first. With Recreate, all old pods must be gone first. A finished pod is deleted before the correction, together with the claims that it owns.
ours: The planner corrects this at once.
why: Replacing a pod must not delete its data.
explains:
  '[+] (?:Pod \S+ metadata.labels|PersistentVolumeClaim \S+ metadata.ownerReferences\[(?:web\S*|\d)\]\S+: none|create PersistentVolumeClaim|event Normal Successful(?:Create: Create Claim|Update:)).*|- breaks a rule: guarantee ClaimsStay: pod \S+ is deleted, and takes .*': []
  '. (?:StatefulSet \S+ status|create Pod|event .* Pod).*': ['breaks a rule: guarantee ClaimsStay: pod \S+ is deleted, and takes .*']
  '[+] PersistentVolumeClaim \S+ metadata.ownerReferences\[web\].*': ['StatefulSet \S+ \S+whenDeleted: Delete']
difference: |
  + PersistentVolumeClaim data-web-0 metadata.ownerReferences[web-0].apiVersion: none
  + PersistentVolumeClaim data-web-0 metadata.ownerReferences[web-0].controller: none
  + PersistentVolumeClaim data-web-0 metadata.ownerReferences[web-0].kind: none
  + PersistentVolumeClaim data-web-0 metadata.ownerReferences[web-0].name: none
  + PersistentVolumeClaim data-web-0 metadata.ownerReferences[web-0].uid: none
  + StatefulSet web status.currentReplicas: 1
  + StatefulSet web status.replicas: 1
  + StatefulSet web status.updatedReplicas: 1
  - breaks a rule: guarantee ClaimsStay: pod web-0 is deleted, and takes its claims along
  + create Pod web-0
  + event Normal SuccessfulCreate: Create Pod web-0 in StatefulSet web successful
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web, uid: uid-of-web, generation: 1}
spec:
  replicas: 1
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
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Delete}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-0
  uid: uid-of-web-0
  labels: {app: web, controller-revision-hash: web-7586645d4c, statefulset.kubernetes.io/pod-name: web-0, apps.kubernetes.io/pod-index: "0"}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: uid-of-web, controller: true}]
spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-web-0}}], nodeName: node-1, hostname: web-0}
status: {phase: Failed}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-web-0, ownerReferences: [{apiVersion: v1, kind: Pod, name: web-0, uid: uid-of-web-0, controller: true}]}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
