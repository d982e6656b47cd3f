title: The controller restarts after it has created a Job
kubernetes: The controller tries to create the Job again, and the API server refuses. The controller then adds the Job to status.active, even if the Job has finished. With concurrencyPolicy Forbid, an event may say that another Job is still active.
ours: The planner sees the Job, and creates nothing.
why: The Job already exists.
explains:
  '. event Normal SawCompletedJob: .*': ['create Job .* already exists']
  '[+] CronJob \S+ status.lastScheduleTime: .*': ['Job \S+ is of a run that the status does not tell']
  '- event Normal JobAlreadyActive: .*': ['Job \S+ is of a run that the status does not tell']
difference: |
  - event Normal SawCompletedJob: Saw completed job: tick-29539440, condition: Complete
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: tick, uid: uid-of-tick, creationTimestamp: "2026-03-01T11:59:30Z"}
spec:
  schedule: "* * * * *"
  concurrencyPolicy: Allow
  suspend: false
  successfulJobsHistoryLimit: 3
  failedJobsHistoryLimit: 1
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: tick}]}}}}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: tick-29539440
  uid: uid-of-tick-29539440
  annotations: {batch.kubernetes.io/cronjob-scheduled-timestamp: "2026-03-01T12:00:00Z"}
  ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: tick, uid: uid-of-tick, controller: true}]
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: tick}]}}}
status: {conditions: [{type: Complete, status: "True"}], completionTime: "2026-03-01T12:00:00Z"}
