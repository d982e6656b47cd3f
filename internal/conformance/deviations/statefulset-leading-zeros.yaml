title: The ordinal in a pod name has leading zeros
risk: the workload is stuck
kubernetes: The controller treats a pod web-01 as ordinal 1. So web-1 is never created, or web-01 is adopted or deleted as a surplus pod.
ours: Only web-1 has ordinal 1. The planner ignores web-01.
why: Each ordinal must have exactly one pod name.
explains:
  '- .*|[+] (?:(?:create|delete) Pod |create PersistentVolumeClaim |Pod \S+ metadata.ownerReferences|StatefulSet \S+ status|event ).*': ['Pod \S+-0\d+ .*']
  # An ignored pod does not keep its revision in the history.
  '[+] delete ControllerRevision (\S+)': ['Pod \S+-0\d+ metadata.labels.controller-revision-hash: ${1}']
difference: |
  + StatefulSet web status.availableReplicas: 1
  - StatefulSet web status.availableReplicas: 2
  + StatefulSet web status.readyReplicas: 1
  - StatefulSet web status.readyReplicas: 2
  + StatefulSet web status.replicas: 1
  - StatefulSet web status.replicas: 2
  - delete Pod web-01
  - event Normal SuccessfulDelete: Delete Pod web-01 in StatefulSet web successful
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web, uid: uid-of-web, generation: 1}
spec:
  replicas: 1
  podManagementPolicy: OrderedReady
  revisionHistoryLimit: 10
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0, maxUnavailable: 1}}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:1"}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-0
  uid: uid-of-web-0
  labels: {app: web, controller-revision-hash: web-7586645d4c, statefulset.kubernetes.io/pod-name: web-0, apps.kubernetes.io/pod-index: "0"}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: uid-of-web, controller: true}]
spec: {nodeName: node-1, hostname: web-0}
status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-03-01T11:00:00Z"}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-01
  uid: uid-of-web-01
  labels: {app: web, controller-revision-hash: web-7586645d4c, statefulset.kubernetes.io/pod-name: web-01, apps.kubernetes.io/pod-index: "01"}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: uid-of-web, controller: true}]
spec: {nodeName: node-1, hostname: web-01}
status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-03-01T11:00:00Z"}]}
