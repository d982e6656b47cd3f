title: A terminating pod belongs to a deleted node
kubernetes: The controller deletes the pod again, and records an event. Then it waits five minutes for the deletion, and does nothing else for this DaemonSet.
ours: The planner ignores the pod, and does not wait.
why: The pod is already being deleted.
explains:
  '- .*|[+] (?:(?:create|delete) Pod |delete ControllerRevision |Pod web-\* |DaemonSet \S+ status|event ).*': ['delete Pod \S+ \(again\)']
difference: |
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
  updateStrategy: {type: OnDelete}
  revisionHistoryLimit: 10
---
apiVersion: v1
kind: Pod
metadata:
  name: web-0
  labels: {app: web}
  finalizers: [example.com/keep]
  deletionTimestamp: "2026-03-01T12:00:00Z"
  deletionGracePeriodSeconds: 0
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: web, uid: uid-of-web, controller: true}]
spec:
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [removed]}]}]
