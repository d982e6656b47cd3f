title: Two ReplicaSets of a paused Deployment have the same revision, and a third one is adopted
kubernetes: One sync adopts the ReplicaSet, gives the new ReplicaSet the next revision, and deletes the old one from the history.
ours: The plan of the adoption deletes the old ReplicaSet. The new one then has the highest revision, and keeps it.
why: The planner changes a revision only when it knows all ReplicaSets. The order of the history is the same.
explains:
  '- (?:Deployment|ReplicaSet) \S+ metadata.annotations.deployment.kubernetes.io/revision(-history)?: .*':
    - 'Deployment \S+ spec.paused: true'
    - 'ReplicaSet \S+ has no controller'
    - 'two ReplicaSets have the same revision'
    - 'delete ReplicaSet .*'
difference: |
  - Deployment web metadata.annotations.deployment.kubernetes.io/revision: 3
  - ReplicaSet web-3 metadata.annotations.deployment.kubernetes.io/revision-history: 2
  - ReplicaSet web-3 metadata.annotations.deployment.kubernetes.io/revision: 3
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, uid: uid-of-web, annotations: {deployment.kubernetes.io/revision: "2"}}
spec:
  replicas: 1
  revisionHistoryLimit: 0
  progressDeadlineSeconds: 600
  paused: true
  selector: {matchLabels: {app: web}}
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:3"}]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-1
  labels: {app: web}
  annotations: {deployment.kubernetes.io/revision: "1", deployment.kubernetes.io/desired-replicas: "1", deployment.kubernetes.io/max-replicas: "2"}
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
  labels: {app: web}
  annotations: {deployment.kubernetes.io/revision: "2", deployment.kubernetes.io/desired-replicas: "1", deployment.kubernetes.io/max-replicas: "2"}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: uid-of-web, controller: true}]
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:2"}]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-3
  labels: {app: web}
  annotations: {deployment.kubernetes.io/revision: "2", deployment.kubernetes.io/desired-replicas: "1", deployment.kubernetes.io/max-replicas: "2"}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: uid-of-web, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:3"}]}
