title: A terminating pod of an Indexed Job succeeds
kubernetes: The pod counts as failed when it is deleted. Its index also counts as completed when the pod succeeds.
ours: The pod counts as failed, and the index runs again.
why: Each pod must be counted once.
ourRisk: extra work runs
advice: Set podReplacementPolicy to Failed, so that a pod counts only when it has finished.
explains:
  '- Job \S+ status.failedIndexes.*': ['Job \S+ status.uncountedTerminatedPods.failed.*']
  '- .*|[+] (?:(?:create|delete) Pod |Pod \S+\* |Job \S+ status|Pod \S+ metadata.finalizers|event ).*': ['breaks a rule: .* pods have succeeded.*', 'Job \S+ status.uncountedTerminatedPods.failed.*']
difference: |
  - Job train status.completedIndexes: 0
  - Job train status.succeeded: 1
  - breaks a rule: guarantee CountsOnce: 1 pods have succeeded, and were 0
  + create Pod train-0-*
  - create Pod train-1-*
  + event Normal SuccessfulCreate: Created pod: train-0-*
  - event Normal SuccessfulCreate: Created pod: train-1-*
---
apiVersion: batch/v1
kind: Job
metadata: {name: train, uid: uid-of-train}
spec:
  completions: 2
  parallelism: 1
  backoffLimit: 6
  completionMode: Indexed
  podReplacementPolicy: TerminatingOrFailed
  suspend: false
  manualSelector: true
  selector: {matchLabels: {app: train}}
  template:
    metadata: {labels: {app: train}}
    spec: {restartPolicy: Never, containers: [{name: main, image: train}]}
status: {uncountedTerminatedPods: {failed: [uid-of-train-0]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: train-0
  uid: uid-of-train-0
  labels: {app: train}
  annotations: {batch.kubernetes.io/job-completion-index: "0"}
  finalizers: [batch.kubernetes.io/job-tracking]
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: train, uid: uid-of-train, controller: true}]
status:
  phase: Succeeded
  containerStatuses: [{name: main, state: {terminated: {exitCode: 0, finishedAt: "2026-03-01T11:00:00Z"}}}]
