title: The status of a Job has ready, and lacks terminating
kubernetes: The controller writes status.terminating.
ours: The planner writes that field only together with another change.
why: An older API server does not store the field, so the write would be repeated endlessly.
explains:
  '- Job \S+ status.terminating: \d+': ['Job \S+ status.ready: \d+', 'the Job has no status.terminating']
difference: |
  - Job train status.terminating: 0
---
apiVersion: batch/v1
kind: Job
metadata: {name: train, uid: uid-of-train}
spec:
  completions: 2
  parallelism: 0
  backoffLimit: 6
  completionMode: NonIndexed
  podReplacementPolicy: TerminatingOrFailed
  suspend: false
  manualSelector: true
  selector: {matchLabels: {app: train}}
  template:
    metadata: {labels: {app: train}}
    spec: {restartPolicy: Never, containers: [{name: main, image: train}]}
status: {ready: 0, startTime: "2026-03-01T11:00:00Z"}
