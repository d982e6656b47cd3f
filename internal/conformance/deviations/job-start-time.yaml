title: A Job finishes while it is suspended
risk: the workload is stuck
kubernetes: The controller marks the Job as finished without a startTime. The API server refuses this status, so the Job never finishes.
ours: The planner writes startTime together with the final condition.
why: The Job must finish.
explains:
  '[+] (?:delete Job |Job \S+ status|Pod \S+ metadata.finalizers|event ).*': ['error: .* startTime is required for finished job']
  '[+] Job \S+ status.startTime: .*': []
difference: |
  + Job train status.completionTime: 2026-03-01T12:00:00Z
  + Job train status.conditions[Complete].lastProbeTime: 2026-03-01T12:00:00Z
  + Job train status.conditions[Complete].lastTransitionTime: 2026-03-01T12:00:00Z
  + Job train status.conditions[Complete].message: Reached expected number of succeeded pods
  + Job train status.conditions[Complete].reason: CompletionsReached
  + Job train status.conditions[Complete].status: True
  + Job train status.conditions[Complete].type: Complete
  + Job train status.startTime: 2026-03-01T12:00:00Z
  + event Normal Completed: Job completed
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
  suspend: true
  manualSelector: true
  selector: {matchLabels: {app: train}}
  template:
    metadata: {labels: {app: train}}
    spec: {restartPolicy: Never, containers: [{name: main, image: train}]}
status: {succeeded: 2}
