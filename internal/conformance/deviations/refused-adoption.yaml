title: A pod cannot be adopted
risk: the workload is stuck
kubernetes: A sync ends at the first refused write. While a webhook denies the adoption of one pod, the ReplicaSet creates no pods, deletes no pods, and does not write its status.
ours: >-
  The other actions are still carried out. The pod does not count as a replica, so a second pod
  starts, except in a StatefulSet. The index of a Job can run twice. A Deployment does not count the
  pods of a ReplicaSet that it cannot adopt, but Recreate waits for them. The same holds for one
  plan after any other refused write to the orphan.
why: One object that the API server always refuses must not block the other objects. This applies to all workload kinds.
ourRisk: too many pods run
advice: Remove the cause of the refusal, or delete the orphan.
allKinds: true
explains:
  # Random clusters refuse only creations. Further attempts, the status and the history follow them.
  '. \S+ \S+ (?:status|revision).*|[+] (?:delete (?:ControllerRevision|ReplicaSet)|event Warning FailedCreate:) .*': ['error: .* is forbidden: .*']
  '. delete ControllerRevision .*': ['update Pod \S+: pods "\S+" not found']
refuses: update Pod orphan
difference: |
  + ReplicaSet web status.fullyLabeledReplicas: 1
  + ReplicaSet web status.replicas: 1
  + ReplicaSet web status.terminatingReplicas: 0
  + create Pod web-*
  + event Normal SuccessfulCreate: Created pod: web-*
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web, uid: uid-of-web}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: web}]}
---
apiVersion: v1
kind: Pod
metadata: {name: orphan, labels: {app: web}}
