title: A running Job is missing from status.active
kubernetes: The controller records the event UnexpectedJob, and never adds the Job to status.active. With concurrencyPolicy Forbid, the next run starts while this Job is still running.
ours: The planner adds the Job to status.active, if the CronJob has created the Job.
why: Forbid means that no two Jobs run at the same time.
explains:
  '- .*|[+] (?:(?:create|delete) Job |create Pod |CronJob \S+ status|event ).*': ['event Warning UnexpectedJob: .* \S+-\d{8}']
difference: |
  + CronJob tick status.active[tick-29539430].apiVersion: batch/v1
  + CronJob tick status.active[tick-29539430].kind: Job
  + CronJob tick status.active[tick-29539430].name: tick-29539430
  + CronJob tick status.active[tick-29539430].namespace: default
  + CronJob tick status.active[tick-29539430].uid: uid-of-tick-29539430
  - CronJob tick status.active[tick-29539440].apiVersion: batch/v1
  - CronJob tick status.active[tick-29539440].kind: Job
  - CronJob tick status.active[tick-29539440].name: tick-29539440
  - CronJob tick status.active[tick-29539440].namespace: default
  - CronJob tick status.active[tick-29539440].uid: *
  - CronJob tick status.lastScheduleTime: 2026-03-01T12:00:00Z
  - breaks a rule: guarantee Concurrency: tick-29539440 starts beside another Job, and concurrencyPolicy is Forbid
  - breaks a rule: guarantee Schedule: the run of 2026-03-01 12:00:00 +0000 UTC starts, although it is not due, is too late, is suspended, or is forbidden
  - create Job tick-29539440
  - create Pod tick-29539440-*
  + event Normal JobAlreadyActive: Not starting job because prior execution is running and concurrency policy is Forbid
  - event Normal SuccessfulCreate: Created job tick-29539440
  - event Warning UnexpectedJob: Saw a job that the controller did not create or forgot: tick-29539430
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: tick, uid: uid-of-tick, creationTimestamp: "2026-03-01T11:59:30Z"}
spec:
  schedule: "* * * * *"
  concurrencyPolicy: Forbid
  suspend: false
  successfulJobsHistoryLimit: 3
  failedJobsHistoryLimit: 1
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: tick}]}}}}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: tick-29539430
  uid: uid-of-tick-29539430
  annotations: {batch.kubernetes.io/cronjob-scheduled-timestamp: "2026-03-01T11:50:00Z"}
  ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: tick, uid: uid-of-tick, controller: true}]
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: tick}]}}}
