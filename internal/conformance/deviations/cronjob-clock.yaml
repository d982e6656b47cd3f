title: A finished Job exceeds the history limit before the status records its run
kubernetes: The controller deletes the Job, so the run is due again. The run starts a second time, or an event says that another Job is still active.
ours: The Job stays until status.lastScheduleTime records the run.
why: Each run must start only once.
explains:
  '- .*|[+] (?:CronJob \S+ status|event ).*': ['Kubernetes deletes a Job, and starts its run again']
  '- event Normal JobAlreadyActive: .*':
    - 'delete Job \S+(\n.*)*\nevent Normal JobAlreadyActive: .*'
    - 'Job \S+ is of a run that the status does not tell'
  '- (?:delete Job|event Normal SuccessfulDelete: Deleted job) (\S+)':
    - 'Job ${1} is of a run that the status does not tell'
    - 'the planner keeps the finished Job ${1}'
difference: |
  - delete Job tick-29539445
  - event Normal SuccessfulDelete: Deleted job tick-29539445
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: tick, uid: uid-of-tick, creationTimestamp: "2026-03-01T11:59:30Z"}
spec:
  schedule: "* * * * *"
  concurrencyPolicy: Allow
  suspend: false
  successfulJobsHistoryLimit: 3
  failedJobsHistoryLimit: 0
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: tick}]}}}}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: tick-29539445
  uid: uid-of-tick-29539445
  annotations: {batch.kubernetes.io/cronjob-scheduled-timestamp: "2026-03-01T12:05:00Z"}
  ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: tick, uid: uid-of-tick, controller: true}]
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: tick}]}}}
status: {conditions: [{type: Failed, status: "True"}]}
