title: status.active lists a deleted Job, and another Job has its name
risk: the workload is stuck
kubernetes: The controller finds a Job of that name, and keeps the entry. With concurrencyPolicy Forbid, the entry blocks all runs.
ours: >-
  The planner compares the UIDs, and removes the entry. So the next run can start beside the other
  Job, even with Forbid.
why: The Job of the entry is gone.
ourRisk: extra work runs
advice: Suspend the CronJob until that Job has finished.
explains:
  '- .*|[+] (?:(?:create|delete) Job |create Pod |CronJob \S+ status|event ).*': ['status.active lists an earlier Job of the name \S+']
difference: |
  + CronJob tick status.active[by-hand].apiVersion: none
  + CronJob tick status.active[by-hand].kind: none
  + CronJob tick status.active[by-hand].name: none
  + CronJob tick status.active[by-hand].namespace: none
  + CronJob tick status.active[by-hand].uid: none
  + CronJob tick status.active[tick-29539440].apiVersion: batch/v1
  + CronJob tick status.active[tick-29539440].kind: Job
  + CronJob tick status.active[tick-29539440].name: tick-29539440
  + CronJob tick status.active[tick-29539440].namespace: default
  + CronJob tick status.active[tick-29539440].uid: *
  + CronJob tick status.lastScheduleTime: 2026-03-01T12:00:00Z
  + create Job tick-29539440
  + create Pod tick-29539440-*
  - event Normal JobAlreadyActive: Not starting job because prior execution is running and concurrency policy is Forbid
  + event Normal MissingJob: Active job went missing: by-hand
  + event Normal SuccessfulCreate: Created job tick-29539440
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
status:
  active: [{apiVersion: batch/v1, kind: Job, namespace: default, name: by-hand, uid: uid-of-an-earlier-job}]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: by-hand
  uid: uid-of-by-hand
  ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: tick, uid: uid-of-tick, controller: true}]
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: tick}]}}}
status: {conditions: [{type: Failed, status: "True"}]}
