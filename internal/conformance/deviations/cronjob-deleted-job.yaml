title: With concurrencyPolicy Replace, the running Job is already being deleted
kubernetes: The controller deletes the Job again, records an event, and removes the Job from status.active.
ours: The Job is not deleted again, and stays in status.active until it is gone.
why: status.active should list every Job whose pods may still run.
explains:
  '- .*|[+] (?:(?:create|delete) Job |create Pod |CronJob \S+ status|event ).*': ['delete Job \S+ \(again\)']
  '- breaks a rule: .*': ['delete Job \S+', 'CronJob \S+ spec.concurrencyPolicy: Replace']
  # A finalizer keeps the Job that both sides have deleted.
  '- (?:CronJob \S+ status.active\[|event Warning UnexpectedJob: .*: )([\w-]+).*':
    - 'CronJob \S+ spec.concurrencyPolicy: Replace'
    - 'delete Job ${1}'
    - 'Job ${1} metadata.finalizers.*'
difference: |
  - CronJob tick status.active[tick-29539430].apiVersion: none
  - CronJob tick status.active[tick-29539430].kind: none
  - CronJob tick status.active[tick-29539430].name: none
  - CronJob tick status.active[tick-29539430].namespace: none
  - CronJob tick status.active[tick-29539430].uid: none
  - delete Job tick-29539430
  - event Normal SuccessfulDelete: Deleted job tick-29539430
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
  active: [{apiVersion: batch/v1, kind: Job, namespace: default, name: tick-29539430, uid: uid-of-tick-29539430}]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: tick-29539430
  uid: uid-of-tick-29539430
  deletionTimestamp: '2026-03-01T12:00:00Z'
  finalizers: [foregroundDeletion]
  annotations: {batch.kubernetes.io/cronjob-scheduled-timestamp: "2026-03-01T11:50:00Z"}
  ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: tick, uid: uid-of-tick, controller: true}]
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: tick}]}}}
