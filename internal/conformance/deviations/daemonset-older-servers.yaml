title: An API server before 1.34 wrote the ControllerRevision of a DaemonSet
kubernetes: The revision contains "creationTimestamp null", so it counts as a different template. The controller creates a new revision, and replaces all pods.
ours: The revision counts as the same template.
why: A different encoding of the same template is no reason to replace pods.
explains:
  '- .*|[+] (?:Pod web-\* |ControllerRevision \S+ revision|DaemonSet \S+ status).*': ['ControllerRevision \S+ data.spec.template.metadata.creationTimestamp: .*']
difference: |
  + DaemonSet web status.updatedNumberScheduled: 1
  - create ControllerRevision web-67784c46c
  - delete Pod web-1
  - event Normal SuccessfulDelete: Deleted pod: web-1
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: web, uid: uid-of-web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: web}]}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1, maxSurge: 0}}
  revisionHistoryLimit: 10
---
apiVersion: apps/v1
kind: ControllerRevision
metadata:
  name: web-1
  labels: {app: web, controller-revision-hash: "1"}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: web, uid: uid-of-web, controller: true}]
revision: 1
data: {spec: {template: {$patch: replace, metadata: {creationTimestamp: null, labels: {app: web}}, spec: {containers: [{name: main, image: web, resources: {}}]}}}}
---
apiVersion: v1
kind: Node
metadata: {name: node-1}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-1
  labels: {app: web, controller-revision-hash: "1"}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: web, uid: uid-of-web, controller: true}]
spec: {nodeName: node-1}
status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-03-01T11:00:00Z"}]}
