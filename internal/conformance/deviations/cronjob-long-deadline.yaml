title: startingDeadlineSeconds is longer than 292 years
risk: the workload is stuck
kubernetes: The duration overflows, and no run is ever due.
ours: The run starts.
why: The API server accepts the value.
now: 2026-03-01T12:00:30Z
explains:
  '[+] (?:(?:create|delete) Job |create Pod |CronJob \S+ status|event ).*|- (?:(?:create |delete )?Pod |CronJob \S+ status|event Normal SawCompletedJob).*': ['CronJob \S+ spec.startingDeadlineSeconds: \d{15,}']
difference: |
  + CronJob tick status.active[tick-29539440].apiVersion: batch/v1
  + CronJob tick status.active[tick-29539440].kind: Job
  + CronJob tick status.active[tick-29539440].name: tick-29539440
  + CronJob tick status.active[tick-29539440].namespace: default
  + CronJob tick status.active[tick-29539440].uid: *
  + CronJob tick status.lastScheduleTime: 2026-03-01T12:00:00Z
  + create Job tick-29539440
  + create Pod tick-29539440-*
  + event Normal SuccessfulCreate: Created job tick-29539440
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: tick, uid: uid-of-tick, creationTimestamp: "2026-03-01T11:59:30Z"}
spec:
  schedule: "* * * * *"
  concurrencyPolicy: Allow
  suspend: false
  startingDeadlineSeconds: 1152921504606846977
  successfulJobsHistoryLimit: 3
  failedJobsHistoryLimit: 1
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: tick}]}}}}
