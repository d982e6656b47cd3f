# The container is ready, and ends every 20 minutes.
# why: rs/web
# state: done
# reason: ContainerRestarts
# blames: pod/web-a
# first: exited with code 2; restarted 4 times
apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: web, namespace: shop, uid: u-web, creationTimestamp: '2026-11-03T09:00:00Z'}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        containers:
        - {name: app, image: 'shop:1'}
  status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
- apiVersion: v1
  kind: Pod
  metadata:
    name: web-a
    namespace: shop
    uid: u-web-a
    creationTimestamp: '2026-11-03T09:00:00Z'
    labels: {app: web}
    ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: u-web, controller: true}
  spec:
    containers:
    - {name: app, image: 'shop:1'}
    nodeName: n1
  status:
    phase: Running
    conditions:
    - {type: Ready, status: 'True'}
    containerStatuses:
    - name: app
      ready: true
      restartCount: 4
      state:
        running: {startedAt: '2026-11-03T09:28:00Z'}
      lastState:
        terminated: {exitCode: 2, reason: Error, startedAt: '2026-11-03T09:08:00Z', finishedAt: '2026-11-03T09:28:00Z'}
- apiVersion: v1
  kind: Node
  metadata:
    name: n1
    uid: u-n1
    creationTimestamp: '2026-11-03T09:00:00Z'
    labels: {kubernetes.io/hostname: n1}
  status:
    allocatable: {cpu: 4, memory: 8Gi, pods: 110}
    conditions:
    - {type: Ready, status: 'True', lastHeartbeatTime: '2026-11-03T09:30:00Z'}
