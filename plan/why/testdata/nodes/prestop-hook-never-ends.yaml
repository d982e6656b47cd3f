# The preStop hook waits, and the grace period is a week.
# why: pod/queue-0
# state: stuck
# reason: PodTerminating
# blames: pod/queue-0
# first: terminating for 35m; preStop hook of container app started 35m ago
# offer: logs queue-0
# never: --grace-period
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Pod
  metadata: {name: queue-0, namespace: shop, uid: u-pod-queue-0, creationTimestamp: '2026-11-03T09:00:00Z', deletionTimestamp: '2026-11-10T09:05:00Z',
    deletionGracePeriodSeconds: 604800}
  spec:
    nodeName: n1
    containers:
    - name: app
      image: shop:1
      lifecycle:
        preStop:
          exec:
            command: [await-quorum]
    terminationGracePeriodSeconds: 604800
  status:
    phase: Running
    conditions:
    - {type: Ready, status: 'True'}
    containerStatuses:
    - name: app
      ready: true
      state:
        running: {startedAt: '2026-11-03T09:00:00Z'}
- apiVersion: v1
  kind: Node
  metadata: {name: n1, uid: u-node-n1, creationTimestamp: '2026-11-03T09:00:00Z'}
  status:
    allocatable: {cpu: 4, memory: 8Gi, pods: 110}
    conditions:
    - {type: Ready, status: 'True', lastHeartbeatTime: '2026-11-03T09:40:00Z', lastTransitionTime: '2026-11-03T09:05:00Z'}
