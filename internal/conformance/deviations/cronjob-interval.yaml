title: The schedule is an interval, and the last run is older than startingDeadlineSeconds
risk: the workload is stuck
kubernetes: The controller counts the interval of "@every" from the start of the deadline, which moves with the clock. If the deadline is shorter than the interval, no run is ever due.
ours: The interval counts from the last run.
why: A deadline says how late a run may start. It does not change the schedule.
now: 2026-03-01T12:00:10Z
explains:
  '- .*|[+] (?:(?:create|delete) Job |create Pod |CronJob \S+ status|event ).*': ['CronJob \S+ spec.schedule: @every .*', 'the last run is older than startingDeadlineSeconds']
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
metadata: {name: tick, uid: uid-of-tick, creationTimestamp: "2026-03-01T11:00:00Z"}
spec:
  schedule: "@every 1h"
  concurrencyPolicy: Allow
  suspend: false
  startingDeadlineSeconds: 60
  successfulJobsHistoryLimit: 3
  failedJobsHistoryLimit: 1
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: tick}]}}}}
