title: A Job is being deleted
kubernetes: The controller removes the finalizers of the pods. If the Job also finishes, the controller deletes the pods, even if the deletion of the Job should orphan them.
ours: The planner removes the finalizers, and leaves the pods to the garbage collector.
why: The garbage collector follows the propagation policy of the deletion.
explains:
  '- .*|[+] (?:Job \S+ status|Pod \S+ metadata.finalizers|event ).*': ['Job \S+ metadata.deletionTimestamp: .*']
  # A terminating pod disappears with its finalizer.
  '[+] delete Pod (\S+)': ['Job \S+ metadata.deletionTimestamp: .*', 'Pod ${1} metadata.deletionTimestamp: .*']
difference: |
  + Job train status.active: 1
  - Job train status.conditions[Failed].lastProbeTime: 2026-03-01T12:00:00Z
  - Job train status.conditions[Failed].lastTransitionTime: 2026-03-01T12:00:00Z
  - Job train status.conditions[Failed].message: Job was active longer than specified deadline
  - Job train status.conditions[Failed].reason: DeadlineExceeded
  - Job train status.conditions[Failed].status: True
  - Job train status.conditions[Failed].type: Failed
  - breaks a rule: guarantee CountsOnce: 0 pods have succeeded and 1 have failed, and were 0 and 0
  - delete Pod train-0
  - event Normal SuccessfulDelete: Deleted pod: train-0
  - event Warning DeadlineExceeded: Job was active longer than specified deadline
---
apiVersion: batch/v1
kind: Job
metadata: {name: train, uid: uid-of-train, deletionTimestamp: "2026-03-01T12:00:00Z", finalizers: [orphan]}
spec:
  completions: 2
  parallelism: 1
  backoffLimit: 6
  completionMode: NonIndexed
  podReplacementPolicy: TerminatingOrFailed
  suspend: false
  manualSelector: true
  selector: {matchLabels: {app: train}}
  template:
    metadata: {labels: {app: train}}
    spec: {restartPolicy: Never, containers: [{name: main, image: train}]}
  activeDeadlineSeconds: 0
---
apiVersion: v1
kind: Pod
metadata:
  name: train-0
  labels: {app: train}
  finalizers: [batch.kubernetes.io/job-tracking]
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: train, uid: uid-of-train, controller: true}]
