title: A finished pod has no finalizer
kubernetes: If the pod is an orphan, the controller adopts and counts it, even if the pod was already counted. The pod can also match a rule of podFailurePolicy that fails the Job.
ours: The pod is not counted.
why: Each pod must be counted once.
ourRisk: extra work runs
advice: Do not rely on a new Job to count the pods of an earlier one. Make the work safe to repeat.
explains:
  '- Pod (\S+) metadata.finalizers.*: batch.kubernetes.io/job-tracking': ['Pod ${1} has no controller']
  '- event Warning TooManySucceededPods.*': ['breaks a rule: .* pods have succeeded.*']
  '- .*|[+] (?:create Pod |Job \S+ status|Pod \S+ metadata.finalizers|event ).*': ['Pod (\S+) has no finalizer of Jobs', 'Pod \S+ status.phase: Failed', 'Job \S+ spec.podFailurePolicy.rules.\d+..action: FailJob']
  '- .*|[+] (?:(?:create|delete) Pod |Pod \S+\* |Job \S+ status|Pod \S+ metadata.finalizers|event ).*': ['breaks a rule: .* pods have succeeded.*', 'Pod \S+ has no controller']
difference: |
  - Job train status.succeeded: 1
  - breaks a rule: guarantee CountsOnce: 1 pods have succeeded, and were 0
---
apiVersion: batch/v1
kind: Job
metadata: {name: train, uid: uid-of-train}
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
---
apiVersion: v1
kind: Pod
metadata: {name: train-0, labels: {app: train}}
status:
  phase: Succeeded
  containerStatuses: [{name: main, state: {terminated: {exitCode: 0, finishedAt: "2026-03-01T12:00:00Z"}}}]
