title: The runs of a schedule are not evenly spaced
kubernetes: The controller estimates the most recent run from the interval between the first two runs. If it finds no run after the estimated time, it starts no Job.
ours: The most recent run starts.
why: The Kubernetes documentation describes this behavior.
now: 2026-03-01T13:00:00.251Z
explains:
  '- .*|[+] (?:(?:create|delete) Job |create Pod |CronJob \S+ status|event ).*':
    - 'CronJob \S+ spec.schedule: .*[-,].*'
    - 'Kubernetes tries to start no run'
difference: |
  + CronJob tick status.active[tick-29539499].apiVersion: batch/v1
  + CronJob tick status.active[tick-29539499].kind: Job
  + CronJob tick status.active[tick-29539499].name: tick-29539499
  + CronJob tick status.active[tick-29539499].namespace: default
  + CronJob tick status.active[tick-29539499].uid: *
  + CronJob tick status.lastScheduleTime: 2026-03-01T12:59:00Z
  + create Job tick-29539499
  + create Pod tick-29539499-*
  + event Normal SuccessfulCreate: Created job tick-29539499
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: tick, uid: uid-of-tick, creationTimestamp: "2026-03-01T11:59:30Z"}
spec:
  schedule: "58,59 * * * *"
  concurrencyPolicy: Allow
  suspend: false
  successfulJobsHistoryLimit: 3
  failedJobsHistoryLimit: 1
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: tick}]}}}}
