title: The claim of an existing pod has an earlier owner of the same name that is not its controller
kubernetes: The controller does not change a claim that an earlier StatefulSet or pod of the same name owns, unless the current one is listed first.
ours: >-
  The planner adds the owner that the retention policy requires, and keeps the earlier owner. If
  the policy requires none, and the current StatefulSet or pod is an owner, too, the planner
  removes both. It does not change a claim that has another controller.
why: >-
  The garbage collector deletes a claim after its last owner. So a further owner can only delay
  the deletion, and a claim without owners stays.
explains:
  '[+] PersistentVolumeClaim (\S+?-(web-\d+)) metadata.ownerReferences\[web-\d+\]\.\w+: (?:v1|Pod|true|\S*web-\d+|\*)':
    - 'PersistentVolumeClaim ${1} belongs to an earlier (workload of the same name|pod)'
    - 'PersistentVolumeClaim ${1} has no reference with controller: true'
    - 'StatefulSet \S+ \S+whenScaled: Delete'
    - 'Pod ${2} is surplus'
  # The second owner of one name goes by its index.
  '[+] PersistentVolumeClaim (\S+?-(web-\d+)) metadata.ownerReferences\[\d\]\.\w+: (?:v1|Pod|true|\S*web-\d+|\*)':
    - 'PersistentVolumeClaim ${1} belongs to an earlier pod'
    - 'PersistentVolumeClaim ${1} has no reference with controller: true'
    - 'StatefulSet \S+ \S+whenScaled: Delete'
    - 'Pod ${2} is surplus'
  '[+] PersistentVolumeClaim (\S+) metadata.ownerReferences\[\d\]\.\w+: (?:apps/v1|StatefulSet|true|\S*web|\*)':
    - 'PersistentVolumeClaim ${1} belongs to an earlier workload of the same name'
    - 'PersistentVolumeClaim ${1} has no reference with controller: true'
    - 'StatefulSet \S+ \S+whenDeleted: Delete'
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
kind: PersistentVolumeClaim
metadata: {name: data-web-0, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: uid-of-a-former-set}]}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-0
  uid: uid-of-web-0
  labels: {app: web, controller-revision-hash: web-7586645d4c, statefulset.kubernetes.io/pod-name: web-0, apps.kubernetes.io/pod-index: "0"}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: uid-of-web, controller: true}]
spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-web-0}}], nodeName: node-1, hostname: web-0}
status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-03-01T11:00:00Z"}]}
