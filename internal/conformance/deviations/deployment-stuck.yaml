title: The annotation desired-replicas is wrong, but the number of replicas is correct
risk: the workload is stuck
kubernetes: Each sync treats the Deployment as just scaled, so the rollout never starts. With the strategy Recreate, the same happens if spec.replicas changes while several ReplicaSets have pods.
ours: The planner corrects the annotation, and the rollout starts.
why: A rollout must not be stuck forever.
explains:
  '[+] (?:(?:create |delete )?ReplicaSet |Deployment \S+ (?:status|metadata.annotations)|event ).*|- (Deployment|ReplicaSet) \S+ status.*': ['Kubernetes still counts the Deployment as scaled']
  # Kubernetes goes on once a terminating ReplicaSet is gone. Only the planner has scaled that one
  # down, so only there has the condition changed in between.
  '[+] Deployment \S+ status.conditions\[Available\].message: Deployment has minimum availability\.':
    - 'Deployment \S+ spec.strategy.type: Recreate'
    - 'spec.replicas has changed while several ReplicaSets have pods'
    - 'ReplicaSet \S+ metadata.deletionTimestamp: .*'
difference: |
  + Deployment web metadata.annotations.deployment.kubernetes.io/revision: 1
  + Deployment web status.conditions[Progressing].lastTransitionTime: 2026-03-01T12:00:00Z
  + Deployment web status.conditions[Progressing].lastUpdateTime: 2026-03-01T12:00:00Z
  + Deployment web status.conditions[Progressing].message: ReplicaSet "web-776cfcd5c5" has successfully progressed.
  + Deployment web status.conditions[Progressing].reason: NewReplicaSetAvailable
  + Deployment web status.conditions[Progressing].status: True
  + Deployment web status.conditions[Progressing].type: Progressing
  + Deployment web status.updatedReplicas: 1
  + ReplicaSet web-1 metadata.annotations.deployment.kubernetes.io/desired-replicas: 1
  + ReplicaSet web-1 metadata.annotations.deployment.kubernetes.io/max-replicas: 2
  + ReplicaSet web-1 spec.replicas: 0
  - ReplicaSet web-1 status.availableReplicas: 1
  - ReplicaSet web-1 status.readyReplicas: 1
  + ReplicaSet web-1 status.replicas: 0
  + create ReplicaSet web-776cfcd5c5
  + event Normal ScalingReplicaSet: Scaled down replica set web-1 from 1 to 0
  + event Normal ScalingReplicaSet: Scaled up replica set web-776cfcd5c5 from 0 to 1
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, uid: uid-of-web}
spec:
  replicas: 1
  revisionHistoryLimit: 10
  progressDeadlineSeconds: 600
  selector: {matchLabels: {app: web}}
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:2"}]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-1
  labels: {app: web}
  annotations: {deployment.kubernetes.io/desired-replicas: "3"}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: uid-of-web, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:1"}]}
status: {replicas: 1}
