title: A Recreate without pods renews the time of the condition Progressing
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web, uid: uid-of-web, generation: 2}
spec:
  replicas: 0
  podManagementPolicy: Parallel
  revisionHistoryLimit: 10
  updateStrategy: {type: Recreate}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:1"}]}
status:
  observedGeneration: 1
  currentRevision: web-old
  updateRevision: web-old
  conditions:
  - {type: Progressing, status: "False", reason: RecreateCompleted, message: All pods recreated successfully, lastTransitionTime: "2026-03-01T11:00:00Z"}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata:
  name: web-old
  labels: {app: web, controller.kubernetes.io/hash: web-old}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: uid-of-web, controller: true}]
revision: 1
data: {spec: {template: {$patch: replace, metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "web:0", resources: {}}]}}}}
