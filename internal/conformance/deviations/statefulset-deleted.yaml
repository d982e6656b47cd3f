title: A StatefulSet is being deleted
kubernetes: The controller still creates new ControllerRevisions and deletes old ones. If a revision has to be adopted, the sync ends early, and the status is not written.
ours: The planner writes only the status.
why: The garbage collector would have to delete each new object.
explains:
  '- .*|[+] StatefulSet \S+ status.*': ['StatefulSet \S+ metadata.deletionTimestamp: .*']
difference: |
  - StatefulSet web status.collisionCount: 0
  - StatefulSet web status.currentRevision: web-7586645d4c
  - StatefulSet web status.observedGeneration: current
  - StatefulSet web status.updateRevision: web-7586645d4c
  - create ControllerRevision web-7586645d4c
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web, uid: uid-of-web, generation: 1, deletionTimestamp: "2026-03-01T12:00:00Z", finalizers: [foregroundDeletion]}
spec:
  replicas: 0
  podManagementPolicy: Parallel
  revisionHistoryLimit: 10
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0, maxUnavailable: 1}}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:1"}]}
