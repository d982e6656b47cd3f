title: The controller restarts after it has created a ReplicaSet
kubernetes: The condition Progressing does not mention the new ReplicaSet, or says that the ReplicaSet was found. After a conflict, the condition may also miss the end of a rollout.
ours: >-
  The condition says that the ReplicaSet was created, and the progress deadline starts at that time.
  A ReplicaSet counts as reported only if the condition names it and its revision equals that of
  the Deployment.
why: A restart of the controller should not change the result.
explains:
  '[-+] Deployment \S+ status.conditions\[Progressing\].*': ['Progressing does not tell of \S+ yet']
  '[+] Deployment \S+ status.conditions\[Progressing\].message: .* has successfully progressed\.': ['error: Operation cannot be fulfilled on deployments.apps .*']
difference: |
  + Deployment web status.conditions[Progressing].lastUpdateTime: 2026-03-01T12:00:00Z
  + Deployment web status.conditions[Progressing].message: ReplicaSet "web-2" has successfully progressed.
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
status:
  conditions: [{type: Progressing, status: "True", reason: NewReplicaSetAvailable, message: 'ReplicaSet "web-1" has successfully progressed.', lastUpdateTime: "2026-03-01T11:00:00Z", lastTransitionTime: "2026-03-01T11:00:00Z"}]
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-2
  labels: {app: web}
  creationTimestamp: "2026-03-01T11:59:59Z"
  annotations: {deployment.kubernetes.io/revision: "1"}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: uid-of-web, controller: true}]
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:2"}]}
status: {replicas: 0}
