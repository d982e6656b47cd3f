title: One pod of an index succeeds, and another pod of that index fails
risk: the workload is stuck
kubernetes: The controller records the index as both completed and failed. The API server refuses this status, so the Job never finishes.
ours: The index is completed.
why: The Job must finish.
explains:
  '- .*|[+] (?:(?:create|delete) Pod |delete Job |Job \S+ status|Pod \S+ metadata.finalizers|event ).*': ['error: .* failedIndexes and completedIndexes overlap']
difference: |
  + Job train status.active: 1
  + Job train status.completedIndexes: 0
  + Job train status.failed: 1
  + Job train status.ready: 0
  + Job train status.startTime: 2026-03-01T12:00:00Z
  + Job train status.succeeded: 1
  + Job train status.terminating: 0
  + Pod train-0-fails metadata.finalizers[batch.kubernetes.io/job-tracking]: none
  + Pod train-0-succeeds metadata.finalizers[batch.kubernetes.io/job-tracking]: none
  + create Pod train-1-*
  + event Normal SuccessfulCreate: Created pod: train-1-*
---
apiVersion: batch/v1
kind: Job
metadata: {name: train, uid: uid-of-train}
spec:
  completions: 2
  parallelism: 1
  backoffLimit: 6
  backoffLimitPerIndex: 0
  completionMode: Indexed
  podReplacementPolicy: TerminatingOrFailed
  suspend: false
  manualSelector: true
  selector: {matchLabels: {app: train}}
  template:
    metadata: {labels: {app: train}}
    spec: {restartPolicy: Never, containers: [{name: main, image: train}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: train-0-succeeds
  labels: {app: train}
  annotations: {batch.kubernetes.io/job-completion-index: "0"}
  finalizers: [batch.kubernetes.io/job-tracking]
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: train, uid: uid-of-train, controller: true}]
status:
  phase: Succeeded
  containerStatuses: [{name: main, state: {terminated: {exitCode: 0, finishedAt: "2026-03-01T12:00:00Z"}}}]
---
apiVersion: v1
kind: Pod
metadata:
  name: train-0-fails
  labels: {app: train}
  annotations: {batch.kubernetes.io/job-completion-index: "0"}
  finalizers: [batch.kubernetes.io/job-tracking]
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: train, uid: uid-of-train, controller: true}]
status:
  phase: Failed
  containerStatuses: [{name: main, state: {terminated: {exitCode: 1, finishedAt: "2026-03-01T12:00:00Z"}}}]
