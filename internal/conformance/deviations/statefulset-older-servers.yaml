title: An API server before 1.34 wrote a ControllerRevision of a StatefulSet
kubernetes: The revision contains "creationTimestamp null". Unless it is the newest revision, it counts as a different template. So a rollback to that template creates a new revision.
ours: The revision counts as the same template.
why: A different encoding of the same template is no reason to replace pods.
explains:
  '- .*|[+] (?:(?:delete )?ControllerRevision |Pod \S+ metadata.labels|StatefulSet \S+ status).*': ['ControllerRevision \S+ data.spec.template.metadata.creationTimestamp: .*']
difference: |
  + ControllerRevision web-1 revision: 3
  + StatefulSet web status.currentRevision: web-1
  - StatefulSet web status.currentRevision: web-7586645d4c
  + StatefulSet web status.updateRevision: web-1
  - StatefulSet web status.updateRevision: web-7586645d4c
  - create ControllerRevision web-7586645d4c
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web, uid: uid-of-web, generation: 1}
spec:
  replicas: 0
  podManagementPolicy: Parallel
  revisionHistoryLimit: 10
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0, maxUnavailable: 1}}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:1"}]}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata:
  name: web-1
  labels: {app: web, controller.kubernetes.io/hash: web-1}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: uid-of-web, controller: true}]
revision: 1
data: {spec: {template: {$patch: replace, metadata: {creationTimestamp: null, labels: {app: web}}, spec: {containers: [{name: main, image: "web:1", resources: {}}]}}}}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata:
  name: web-2
  labels: {app: web, controller.kubernetes.io/hash: web-2}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: uid-of-web, controller: true}]
revision: 2
data: {spec: {template: {$patch: replace, metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "other", resources: {}}]}}}}
