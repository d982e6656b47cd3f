title: A Job fails while pods are still running
kubernetes: The controller deletes the pods before it writes the failure into the status. If the controller crashes between these steps, the pods count as failed, and the Job continues.
ours: >-
  The planner first writes the condition FailureTarget. Then it removes the finalizers, and then it
  deletes the pods. So the pods keep running while the API server refuses the status, or the
  updates of these pods.
why: A crash must not change the result or the counters of a Job.
ourRisk: too many pods run
advice: >-
  Remove the cause of the refusal.
explains:
  '- breaks a rule: .* have failed, .*': ['delete Pod \S+']
difference: |
  - breaks a rule: guarantee CountsOnce: 0 pods have succeeded and 1 have failed, and were 0 and 0
---
apiVersion: batch/v1
kind: Job
metadata: {name: train, uid: uid-of-train}
spec:
  completions: 2
  parallelism: 1
  backoffLimit: 6
  activeDeadlineSeconds: 0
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
metadata:
  name: train-0
  labels: {app: train}
  finalizers: [batch.kubernetes.io/job-tracking]
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: train, uid: uid-of-train, controller: true}]
