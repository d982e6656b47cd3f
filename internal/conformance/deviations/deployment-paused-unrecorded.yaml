title: The new ReplicaSet of a paused Deployment has all pods, and lacks the annotation desired-replicas
kubernetes: The controller writes the annotation. The next sync then finds the rollout complete, and scales the old ReplicaSets to 0.
ours: The old ReplicaSets stay until the Deployment is resumed or scaled.
why: The planner writes the annotation only when it scales. It is missing only if someone else made or changed the ReplicaSet.
explains:
  '. (?:ReplicaSet \S+ (?:spec.replicas|status)|Deployment \S+ status|event Normal ScalingReplicaSet: Scaled down).*':
    - 'Deployment \S+ spec.paused: true'
    - 'a ReplicaSet has as many pods as the Deployment, and does not record that'
    - 'event Normal ScalingReplicaSet: Scaled down replica set \S+ from \d+ to 0'
difference: |
  - Deployment web status.availableReplicas: 2
  + Deployment web status.availableReplicas: 3
  - Deployment web status.readyReplicas: 2
  + Deployment web status.readyReplicas: 3
  - Deployment web status.replicas: 2
  + Deployment web status.replicas: 3
  - ReplicaSet web-1 spec.replicas: 0
  + ReplicaSet web-1 status.availableReplicas: 1
  + ReplicaSet web-1 status.readyReplicas: 1
  - ReplicaSet web-1 status.replicas: 0
  - ReplicaSet web-2 metadata.annotations.deployment.kubernetes.io/desired-replicas: 2
  - ReplicaSet web-2 metadata.annotations.deployment.kubernetes.io/max-replicas: 3
  - event Normal ScalingReplicaSet: Scaled down replica set web-1 from 1 to 0
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, uid: uid-of-web, annotations: {deployment.kubernetes.io/revision: "3"}}
spec:
  replicas: 2
  revisionHistoryLimit: 10
  progressDeadlineSeconds: 600
  paused: true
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
  annotations: {deployment.kubernetes.io/revision: "2", deployment.kubernetes.io/desired-replicas: "2", deployment.kubernetes.io/max-replicas: "3"}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: uid-of-web, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:1"}]}
status: {replicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-2
  labels: {app: web}
  annotations: {deployment.kubernetes.io/revision: "3"}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: uid-of-web, controller: true}]
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:2"}]}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
