title: A CronJob is being deleted
kubernetes: The controller still deletes Jobs that exceed the history limits.
ours: The planner writes only the status.
why: The garbage collector deletes the Jobs.
explains:
  '- (?:delete Job|event Normal SuccessfulDelete:) .*': ['CronJob \S+ metadata.deletionTimestamp: .*']
difference: |
  - delete Job tick-29539430
  - event Normal SuccessfulDelete: Deleted job tick-29539430
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: tick, uid: uid-of-tick, deletionTimestamp: "2026-03-01T12:00:00Z", finalizers: [foregroundDeletion], creationTimestamp: "2026-03-01T11:59:30Z"}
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
  name: tick-29539430
  uid: uid-of-tick-29539430
  annotations: {batch.kubernetes.io/cronjob-scheduled-timestamp: "2026-03-01T11:50:00Z"}
  ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: tick, uid: uid-of-tick, controller: true}]
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: tick}]}}}
status: {conditions: [{type: Failed, status: "True"}]}
