title: A Deployment with 0 replicas and revisionHistoryLimit 0 gets a new template
kubernetes: The controller creates the new ReplicaSet with the next revision, and then deletes the old ones.
ours: >-
  The rollout can count as complete before the new ReplicaSet exists, for example while Recreate
  waits for a terminating pod. Old ReplicaSets are then deleted first, so the new one can get a
  revision number that was used before.
why: This is a defect. It changes only the number, since no old revision is left on either side.
explains:
  '. (?:Deployment|ReplicaSet) \S+ metadata.annotations.deployment.kubernetes.io/revision: \d+':
    - 'Deployment \S+ spec.replicas: 0'
    - 'Deployment \S+ spec.revisionHistoryLimit: 0'
    - 'create ReplicaSet \S+(\n.*)*\ndelete ReplicaSet \S+'
difference: |
  + Deployment web metadata.annotations.deployment.kubernetes.io/revision: 2
  - Deployment web metadata.annotations.deployment.kubernetes.io/revision: 3
  + ReplicaSet web-5c58dcd76d metadata.annotations.deployment.kubernetes.io/revision: 2
  - ReplicaSet web-5c58dcd76d metadata.annotations.deployment.kubernetes.io/revision: 3
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, uid: uid-of-web, generation: 2}
spec:
  replicas: 0
  revisionHistoryLimit: 0
  progressDeadlineSeconds: 600
  selector: {matchLabels: {app: web}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:3"}]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-1
  uid: uid-of-web-1
  labels: {app: web}
  annotations: {deployment.kubernetes.io/revision: "1"}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: uid-of-web, controller: true}]
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:1"}]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-2
  uid: uid-of-web-2
  labels: {app: web}
  annotations: {deployment.kubernetes.io/revision: "2"}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: uid-of-web, controller: true}]
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:2"}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-1-a
  labels: {app: web}
  deletionTimestamp: "2026-03-01T12:00:00Z"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: uid-of-web-1, controller: true}]
spec: {nodeName: node-1}
status: {phase: Running}
