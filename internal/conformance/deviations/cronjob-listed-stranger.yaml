title: status.active lists a Job that the CronJob does not control
risk: the workload is stuck
kubernetes: The Job stays in status.active. With concurrencyPolicy Forbid, this Job blocks all runs. With Replace, the controller deletes this Job.
ours: >-
  The planner removes the Job from status.active, and does not change the Job. So the next run can
  start beside it, even with Forbid.
why: A CronJob must delete only its own Jobs.
ourRisk: extra work runs
advice: Suspend the CronJob until that Job has finished.
explains:
  '- .*|[+] (?:(?:create|delete) Job |create Pod |CronJob \S+ status|event ).*': ['status.active lists the stranger \S+']
difference: |
  + create Pod by-hand-*
  - delete Job by-hand
  - event Normal SuccessfulDelete: Deleted job by-hand
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: tick, uid: uid-of-tick, creationTimestamp: "2026-03-01T11:59:30Z"}
spec:
  schedule: "* * * * *"
  concurrencyPolicy: Replace
  suspend: false
  successfulJobsHistoryLimit: 3
  failedJobsHistoryLimit: 1
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: tick}]}}}}
status:
  active: [{apiVersion: batch/v1, kind: Job, namespace: default, name: by-hand, uid: uid-of-by-hand}]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: by-hand
  uid: uid-of-by-hand
  annotations: {batch.kubernetes.io/cronjob-scheduled-timestamp: "2026-03-01T11:00:00Z"}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: tick}]}}}
