title: The name of the next Job is taken
kubernetes: Each sync tries to create the Job. With concurrencyPolicy Replace, it first deletes the running Jobs. If the API server refuses for a reason other than the name, an event reports the error.
ours: The planner does not try to create the Job, so it replaces no running Job. A Wait action names the existing Job.
why: The cache already shows that the creation would fail.
refuses: create Job
explains:
  '- event Warning FailedCreate: Error creating job: jobs.batch "(\S+)" .*': ['Job ${1} metadata.name: .*']
  # Only Kubernetes replaces the running Job. So only with the planner does that Job get its pod.
  '(?:- delete Job |- event Normal SuccessfulDelete: Deleted job |. CronJob \S+ status.active\[|[+] create Pod )([\w-]*\w).*':
    - 'CronJob \S+ spec.concurrencyPolicy: Replace'
    - 'CronJob \S+ status.active\[${1}\].*'
    - 'delete Job ${1}'
    - 'Kubernetes tries to create a Job whose name is taken'
difference: |
  - event Warning FailedCreate: Error creating job: jobs.batch "tick-29539440" is forbidden: exceeded quota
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
metadata: {name: tick-29539440, uid: uid-of-another-job}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: tick}]}}}
status: {conditions: [{type: Complete, status: "True"}], completionTime: "2026-03-01T12:00:00Z"}
