# The container has started late, and its probe uses a port that it need not declare.
# why: deploy/web
# state: on its way
# first: 0 of 1
# never: fails; port
apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, namespace: shop, uid: deploy-web, creationTimestamp: 2026-09-14T02:28:36Z}
  spec:
    replicas: 1
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec: &spec
        containers:
        - name: web
          image: registry.example.com/shop/web:1.9.2
          ports: [{containerPort: 6443}]
          readinessProbe: {httpGet: {path: /, port: 6060}}
  status: {replicas: 1, updatedReplicas: 1, unavailableReplicas: 1}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    name: web-6d8f9c7b5d
    namespace: shop
    uid: web-6d8f9c7b5d
    creationTimestamp: 2026-09-14T02:28:36Z
    labels: {app: web, pod-template-hash: 6d8f9c7b5d}
    ownerReferences:
    - {apiVersion: apps/v1, kind: Deployment, name: web, uid: deploy-web, controller: true}
  spec:
    replicas: 1
    selector: {matchLabels: {app: web, pod-template-hash: 6d8f9c7b5d}}
    template: {metadata: {labels: {app: web, pod-template-hash: 6d8f9c7b5d}}, spec: *spec}
  status: {replicas: 1}
- apiVersion: v1
  kind: Pod
  metadata:
    name: web-6d8f9c7b5d-x2k4p
    namespace: shop
    uid: web-6d8f9c7b5d-x2k4p
    creationTimestamp: 2026-09-14T02:28:36Z
    labels: {app: web, pod-template-hash: 6d8f9c7b5d}
    ownerReferences:
    - apiVersion: apps/v1
      kind: ReplicaSet
      name: web-6d8f9c7b5d
      uid: web-6d8f9c7b5d
      controller: true
  spec: {<<: *spec, nodeName: node-1}
  status:
    phase: Running
    conditions:
    - {type: PodScheduled, status: 'True', lastTransitionTime: 2026-09-14T02:28:36Z}
    - {type: Ready, status: 'False', lastTransitionTime: 2026-09-14T02:28:36Z}
    containerStatuses:
    - name: web
      image: registry.example.com/shop/web:1.9.2
      ready: false
      restartCount: 0
      state: {running: {startedAt: 2026-09-14T02:29:56Z}}
      started: true
- apiVersion: v1
  kind: Node
  metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1, kubernetes.io/arch: amd64}}
  status:
    allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
    conditions:
    - type: Ready
      status: 'True'
      reason: KubeletReady
      lastHeartbeatTime: 2026-09-14T02:30:00Z
      lastTransitionTime: 2026-06-16T02:30:00Z
