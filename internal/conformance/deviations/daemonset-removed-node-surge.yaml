title: An old pod belongs to a deleted node, with maxSurge
risk: the workload is stuck
kubernetes: Each sync fails before it updates a pod or cleans up the history, until the old pod is deleted. A deleted node with several pods can count against maxSurge instead.
ours: The planner updates the other nodes.
why: The loss of one node must not stop an update.
explains:
  '[+] (?:(?:create|delete) Pod |delete ControllerRevision |Pod web-\* |DaemonSet \S+ status|event ).*|- \S+ \S+ status.*': ["error: couldn't get node for nodeName .*"]
  '[+] (?:create Pod|event \w+ (?:Successful|Failed)Create:) .*':
    - 'DaemonSet \S+ spec.updateStrategy.rollingUpdate.maxSurge: [1-9].*'
    - 'the deleted node \S+ has several pods'
difference: |
  + create Pod web-*
  + delete Pod web-1
  + event Normal SuccessfulCreate: Created pod: web-*
  + event Normal SuccessfulDelete: Deleted pod: web-1
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: web, uid: uid-of-web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: web}]}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  revisionHistoryLimit: 10
---
apiVersion: v1
kind: Node
metadata: {name: node-1}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-0
  labels: {app: web}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: web, uid: uid-of-web, controller: true}]
spec: {nodeName: removed}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-1
  labels: {app: web}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: web, uid: uid-of-web, controller: true}]
spec: {nodeName: node-1}
