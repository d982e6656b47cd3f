title: A pod is adopted on a node that has an outdated pod
kubernetes: The controller adopts the pod first. Then it keeps the older of the two pods, even if that pod is not ready and the update deletes it next.
ours: >-
  If it is the turn of the outdated pod, the planner deletes that pod at once, even if the adopted
  pod does not work. The adopted pod then stays until the update replaces it.
why: A ready pod must not be deleted in favor of a pod that is about to be deleted.
ourRisk: too few pods run
advice: Delete an orphan that does not work before you update the DaemonSet.
explains:
  '- (?:delete Pod|event Normal SuccessfulDelete: Deleted pod:) (\S+)': ['Pod ${1} has no controller', 'update Pod ${1}(\n.*)*\ndelete Pod ${1}']
difference: |
  - delete Pod orphan
  - event Normal SuccessfulDelete: Deleted pod: orphan
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: web, uid: uid-of-web}
spec:
  revisionHistoryLimit: 10
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: web}]}
---
apiVersion: v1
kind: Node
metadata: {name: node-1}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-0
  uid: uid-of-web-0
  creationTimestamp: "2026-03-01T11:00:00Z"
  labels: {app: web, controller-revision-hash: old}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: web, uid: uid-of-web, controller: true}]
spec: {nodeName: node-1}
status: {phase: Pending}
---
apiVersion: v1
kind: Pod
metadata: {name: orphan, uid: uid-of-orphan, creationTimestamp: "2026-03-01T11:30:00Z", labels: {app: web, controller-revision-hash: old}}
spec: {nodeName: node-1}
status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-03-01T11:30:00Z"}]}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata:
  name: web-1
  labels: {app: web, controller-revision-hash: "1"}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: web, uid: uid-of-web, controller: true}]
revision: 1
data:
  spec:
    template:
      $patch: replace
      metadata: {labels: {app: web}}
      spec: {containers: [{name: main, image: web, resources: {}}]}
---
apiVersion: v1
kind: Node
metadata: {name: node-2}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-1
  uid: uid-of-web-1
  creationTimestamp: "2026-03-01T11:00:00Z"
  labels: {app: web, controller-revision-hash: old}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: web, uid: uid-of-web, controller: true}]
spec: {nodeName: node-2}
status: {phase: Pending}
