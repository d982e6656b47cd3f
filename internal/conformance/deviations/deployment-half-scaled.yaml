title: A scale-up has reached only some ReplicaSets
kubernetes: The replicas that remain after rounding go to the largest ReplicaSet, even if that one is scaled already.
ours: They go to a ReplicaSet that is not scaled yet, if its share is at least as large.
why: The API server may have refused to scale the largest ReplicaSet. A smaller one, whose pods may be broken, must not get its replicas.
explains:
  '.*ReplicaSet.*|[-+] Deployment \S+ status.*': ['only some ReplicaSets are scaled already', 'event Normal ScalingReplicaSet: Scaled up .*']
difference: |
  + event Normal ScalingReplicaSet: Scaled down replica set web-1 from 3 to 2
  - event Normal ScalingReplicaSet: Scaled up replica set web-1 from 1 to 2
  + event Normal ScalingReplicaSet: Scaled up replica set web-1 from 1 to 3
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, uid: uid-of-web, annotations: {deployment.kubernetes.io/revision: "2"}}
spec:
  replicas: 3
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
  creationTimestamp: "2026-03-01T01:00:00Z"
  labels: {app: web}
  annotations: {deployment.kubernetes.io/revision: "1", deployment.kubernetes.io/desired-replicas: "1", deployment.kubernetes.io/max-replicas: "2"}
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
  creationTimestamp: "2026-03-01T02:00:00Z"
  labels: {app: web}
  annotations: {deployment.kubernetes.io/revision: "2", deployment.kubernetes.io/desired-replicas: "3", deployment.kubernetes.io/max-replicas: "4"}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: uid-of-web, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:2"}]}
status: {replicas: 1}
