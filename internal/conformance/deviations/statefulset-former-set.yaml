title: A claim is owned by an earlier StatefulSet of the same name
risk: data is lost
kubernetes: The controller creates the pod. The pod uses a claim that the garbage collector is about to delete.
ours: >-
  The planner creates the pod after the old claim is gone, or after its owner reference is removed.
  Until then, surplus and unavailable pods stay as if the pod were refused.
why: Otherwise the data that the pod writes would be lost.
explains:
  '- (?:create Pod|event \w+ (?:SuccessfulCreate|FailedCreate): Create Pod) (web-\d+)\b.*': ['PersistentVolumeClaim \S+-${1} belongs to an earlier workload of the same name']
  '. StatefulSet \S+ status.*': ['PersistentVolumeClaim \S+ belongs to an earlier workload of the same name', 'create Pod \S+']
  '- (?:delete Pod|event Normal SuccessfulDelete:|PersistentVolumeClaim \S+ metadata.ownerReferences).*|. StatefulSet \S+ status.*':
    - 'PersistentVolumeClaim \S+ belongs to an earlier workload of the same name'
    - 'the planner leaves a pod missing'
  # An unavailable pod that stays is not created again.
  '- (?:create Pod|event Normal SuccessfulCreate: Create Pod) (\S+).*':
    - 'delete Pod ${1}'
    - 'the planner keeps Pod ${1}'
    - 'PersistentVolumeClaim \S+ belongs to an earlier workload of the same name'
    - 'the planner leaves a pod missing'
difference: |
  - StatefulSet web status.currentReplicas: 1
  - StatefulSet web status.replicas: 1
  - StatefulSet web status.updatedReplicas: 1
  - create Pod web-0
  - event Normal SuccessfulCreate: Create Pod web-0 in StatefulSet web successful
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
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-web-0, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: uid-of-a-former-set, controller: true}]}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
