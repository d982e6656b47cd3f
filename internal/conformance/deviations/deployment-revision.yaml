title: The revision annotation is not a number
kubernetes: The ReplicaSet keeps the annotation, even if it is the new ReplicaSet, and the Deployment gets the same value. The other annotations of the Deployment are not copied to it. The age of the ReplicaSet decides when it is deleted from the history.
ours: The annotation counts as revision 0. The new ReplicaSet gets the next number. An old ReplicaSet with such an annotation is deleted first.
why: The history has a clear order only if all revisions are numbers.
explains:
  '[-+] Deployment \S+ status.conditions\[Progressing\].last(Transition|Update)Time: .*|[-+] (Deployment|ReplicaSet) \S+ metadata.annotations.deployment.kubernetes.io/revision.*|[-+] delete ReplicaSet .*': ['ReplicaSet \S+ metadata.annotations.deployment.kubernetes.io/revision: \D.*']
  '[+] event Warning ReplicaSetCreateError: .*': ['ReplicaSet \S+ metadata.annotations.deployment.kubernetes.io/revision: \D.*', 'ReplicaSet \S+ metadata.deletionTimestamp: .*', 'delete ReplicaSet .*']
  '. ReplicaSet (\S+) metadata.annotations.*': ['ReplicaSet ${1} metadata.annotations.deployment.kubernetes.io/revision: \D.*']
difference: |
  + Deployment web metadata.annotations.deployment.kubernetes.io/revision: 1
  - Deployment web metadata.annotations.deployment.kubernetes.io/revision: x
  + ReplicaSet web-1 metadata.annotations.deployment.kubernetes.io/revision-history: x
  + ReplicaSet web-1 metadata.annotations.deployment.kubernetes.io/revision: 1
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, uid: uid-of-web}
spec:
  replicas: 0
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
  annotations: {deployment.kubernetes.io/revision: "x"}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: uid-of-web, controller: true}]
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:2"}]}
status: {replicas: 0}
