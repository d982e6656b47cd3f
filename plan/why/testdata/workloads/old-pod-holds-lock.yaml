# The old pod holds a lock in the same claim, and stays until the new pod is ready.
# why: deploy/web
# state: stuck
# reason: OldPodBlocksNewPod
# blames: pod/web-1-aaaaa
# first: exits with code 1; old pod web-1-aaaaa mounts the same volume
# offer: "maxSurge":0
# never: rollout undo
apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, namespace: shop, uid: web, generation: 2, creationTimestamp: '2026-11-03T09:00:00Z'}
  spec:
    replicas: 1
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec: &new
        hostNetwork: false
        containers: [{name: app, image: 'shop:2', volumeMounts: [{name: data, mountPath: /data}]}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  status: {observedGeneration: 2, replicas: 2, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1, unavailableReplicas: 1}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    name: web-1
    namespace: shop
    uid: web-1
    creationTimestamp: '2026-11-03T09:00:00Z'
    labels: &oldLabels {app: web, pod-template-hash: '1'}
    annotations: {deployment.kubernetes.io/revision: '1'}
    ownerReferences: &deployment [{apiVersion: apps/v1, kind: Deployment, name: web, uid: web, controller: true}]
  spec:
    replicas: 1
    selector: {matchLabels: *oldLabels}
    template:
      metadata: {labels: *oldLabels}
      spec: &old
        hostNetwork: false
        containers: [{name: app, image: 'shop:1', volumeMounts: [{name: data, mountPath: /data}]}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    name: web-2
    namespace: shop
    uid: web-2
    creationTimestamp: '2026-11-03T09:30:00Z'
    labels: &newLabels {app: web, pod-template-hash: '2'}
    annotations: {deployment.kubernetes.io/revision: '2'}
    ownerReferences: *deployment
  spec:
    replicas: 1
    selector: {matchLabels: *newLabels}
    template: {metadata: {labels: *newLabels}, spec: *new}
  status: {replicas: 1}
- apiVersion: v1
  kind: Pod
  metadata:
    name: web-1-aaaaa
    namespace: shop
    uid: web-1-aaaaa
    creationTimestamp: '2026-11-03T09:00:00Z'
    labels: *oldLabels
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: web-1, controller: true}]
  spec: {<<: *old, nodeName: n1}
  status:
    phase: Running
    conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-11-03T09:00:10Z'}]
    containerStatuses: [{name: app, ready: true, state: {running: {startedAt: '2026-11-03T09:00:05Z'}}}]
- apiVersion: v1
  kind: Pod
  metadata:
    name: web-2-bbbbb
    namespace: shop
    uid: web-2-bbbbb
    creationTimestamp: '2026-11-03T09:30:00Z'
    labels: *newLabels
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-2, uid: web-2, controller: true}]
  spec: {<<: *new, nodeName: n1}
  status:
    phase: Running
    conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-11-03T09:30:00Z'}]
    containerStatuses:
    - name: app
      restartCount: 5
      state: {waiting: {reason: CrashLoopBackOff}}
      lastState:
        terminated:
          exitCode: 1
          message: 'Error: /data/LOCK is locked by another process'
          startedAt: '2026-11-03T09:33:00Z'
          finishedAt: '2026-11-03T09:33:00Z'
