title: A rollback needs an orphaned ControllerRevision
kubernetes: The controller adopts the revision, and then renumbers a stale copy of it. The second write has a conflict. After that, the controller may even delete the revision.
ours: One plan adopts the revision, and the next plan renumbers it.
why: The revision history is preserved.
explains:
  '- .*|[+] (?:(?:delete )?ControllerRevision |Pod \S+ metadata.labels|StatefulSet \S+ status).*|[+] (?:(?:create|delete) Pod|event Normal Successful).*': ['update ControllerRevision : .* not found']
difference: |
  + StatefulSet web status.currentRevision: web-1
  - StatefulSet web status.currentRevision: web-7586645d4c
  + StatefulSet web status.updateRevision: web-1
  - StatefulSet web status.updateRevision: web-7586645d4c
  - create ControllerRevision web-7586645d4c
  - delete ControllerRevision web-1
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web, uid: uid-of-web, generation: 1}
spec:
  replicas: 0
  podManagementPolicy: Parallel
  revisionHistoryLimit: 0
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
revision: 1
data: {spec: {template: {$patch: replace, metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "web:1", resources: {}}]}}}}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata:
  name: web-2
  labels: {app: web, controller.kubernetes.io/hash: web-2}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: uid-of-web, controller: true}]
revision: 2
data: {spec: {template: {$patch: replace, metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "other", resources: {}}]}}}}
