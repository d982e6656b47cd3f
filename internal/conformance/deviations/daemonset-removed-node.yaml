title: An old pod belongs to a deleted node
kubernetes: An update deletes the pod.
ours: The planner leaves the pod to the pod garbage collector, which deletes the pods of deleted nodes.
why: Such a pod does not run, so it does not count against maxUnavailable.
explains:
  '- delete Pod (\S+)|- event Normal SuccessfulDelete: Deleted pod: (\S+)': ['Pod ${1}${2} is on a node that does not exist']
  '. (?:delete ControllerRevision |DaemonSet \S+ status).*': ['Pod \S+ is on a node that does not exist']
  # That pod does not use up maxUnavailable, so the update goes on.
  '[+] (?:delete Pod|event Normal SuccessfulDelete:) .*':
    - 'Pod \S+ is on a node that does not exist'
    - 'the planner leaves desired - maxUnavailable pods'
difference: |
  - delete Pod web-0
  - event Normal SuccessfulDelete: Deleted pod: web-0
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
apiVersion: v1
kind: Pod
metadata:
  name: web-0
  labels: {app: web}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: web, uid: uid-of-web, controller: true}]
spec: {nodeName: removed}
