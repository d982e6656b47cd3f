title: Pods are about to be deleted
risk: too few pods run
kubernetes: These pods still count as available after an edit in the middle of a rollout, or while their ReplicaSet is being deleted. So too few pods may stay available. The controller also creates new pods before the old pods are gone, so there may be too many pods. The condition Progressing may name the ReplicaSet that is being deleted.
ours: maxUnavailable and maxSurge hold in every state.
why: Users rely on these limits.
explains:
  '- breaks a rule: .*': []
  '[-+] event Normal ScalingReplicaSet: .*|[-+] Deployment \S+ status.conditions\[Available\].last(Transition|Update)Time: .*|[-+] (?:Deployment|ReplicaSet) \S+ metadata.annotations.deployment.kubernetes.io/revision: .*': ['breaks a rule: .*|ReplicaSet \S+ metadata.deletionTimestamp: .*']
  '[-+] Deployment \S+ status.conditions\[Progressing\].message: ReplicaSet .* has successfully progressed\.': ['ReplicaSet \S+ metadata.deletionTimestamp: .*']
difference: |
  - breaks a rule: guarantee MaxUnavailable: the number of available pods falls from 3 to 1, and replicas - maxUnavailable is 2
  + event Normal ScalingReplicaSet: Scaled down replica set web-2 from 1 to 0
  - event Normal ScalingReplicaSet: Scaled down replica set web-2 from 2 to 0
  + event Normal ScalingReplicaSet: Scaled down replica set web-2 from 2 to 1
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, uid: uid-of-web, annotations: {deployment.kubernetes.io/revision: "3"}}
spec:
  replicas: 2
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
  annotations: {deployment.kubernetes.io/revision: "3", deployment.kubernetes.io/desired-replicas: "2", deployment.kubernetes.io/max-replicas: "3"}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: uid-of-web, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:2"}]}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-2
  labels: {app: web}
  annotations: {deployment.kubernetes.io/revision: "2", deployment.kubernetes.io/desired-replicas: "2", deployment.kubernetes.io/max-replicas: "3"}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: uid-of-web, controller: true}]
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:1"}]}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
