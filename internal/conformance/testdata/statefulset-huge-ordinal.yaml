title: A pod whose ordinal is too large keeps its revision in the history
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web, uid: uid-of-web, generation: 2}
spec:
  replicas: 0
  podManagementPolicy: Parallel
  revisionHistoryLimit: 0
  updateStrategy: {type: OnDelete}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:1"}]}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata:
  name: web-old
  labels: {app: web, controller.kubernetes.io/hash: web-old}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: uid-of-web, controller: true}]
revision: 1
data: {spec: {template: {$patch: replace, metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "web:0", resources: {}}]}}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-2147483648
  labels: {app: web, controller-revision-hash: web-old}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: uid-of-web, controller: true}]
status: {phase: Running}
