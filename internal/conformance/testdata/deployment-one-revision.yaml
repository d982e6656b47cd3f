title: A Deployment with 0 replicas keeps one revision, and so repeats no number
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, uid: uid-of-web, generation: 2}
spec:
  replicas: 0
  revisionHistoryLimit: 1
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
