title: The strategy RollingUpdate has no rollingUpdate field, and a pod is missing
kubernetes: The controller uses the previous status to decide how many recreated pods keep the old revision. That status may count pods that no longer exist.
ours: >-
  With OrderedReady, the planner counts the pods that exist. With Parallel, each lost pod gets the
  new template, even with the policy ignoreMaxUnavailable. So evictions can spread a broken
  template.
why: Otherwise a pod is created and then replaced at once.
ourRisk: too few pods run
advice: Set rollingUpdate.partition above 0, so that lost pods below it keep the old template.
explains:
  '. (?:Pod \S+ (?:metadata.labels|spec.containers)|StatefulSet \S+ status.\S+(?:Replicas|Revision)|event .* Pod).*': ['.* spec.template..*\nStatefulSet \S+ spec.updateStrategy.type: RollingUpdate']
  # The two templates differ in more than the image, and Kubernetes may replace its pod at once.
  '. Pod (\S+) (?:metadata.annotations|spec.volumes).*|- Pod (\S+) metadata.deletion.*':
    - '.* spec.template..*\nStatefulSet \S+ spec.updateStrategy.type: RollingUpdate'
    - 'the two sides give Pod ${1}${2} different revisions'
difference: |
  - event Normal SuccessfulDelete: Delete Pod web-0 in StatefulSet web successful
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web, uid: uid-of-web, generation: 1}
spec:
  replicas: 1
  podManagementPolicy: Parallel
  revisionHistoryLimit: 10
  updateStrategy: {type: RollingUpdate}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:1"}]}
status: {observedGeneration: 1, currentRevision: web-1, updateRevision: web-7586645d4c, replicas: 1, currentReplicas: 1}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata:
  name: web-1
  labels: {app: web, controller.kubernetes.io/hash: web-1}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: uid-of-web, controller: true}]
revision: 1
data: {spec: {template: {$patch: replace, metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "other", resources: {}}]}}}}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata:
  name: web-7586645d4c
  labels: {app: web, controller.kubernetes.io/hash: web-7586645d4c}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: uid-of-web, controller: true}]
revision: 2
data: {spec: {template: {$patch: replace, metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "web:1", resources: {}}]}}}}
