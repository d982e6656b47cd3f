# The ServiceAccount was created after 25 seconds, and the rollout ended after 50.
# why: deploy/app
# state: on its way
# reason: ServiceAccountNotFound
# blames: serviceaccount/app
# first: ServiceAccount app does not exist
# offer: create serviceaccount app
apiVersion: apps/v1
kind: Deployment
metadata:
  name: app
  namespace: app
  uid: 8faf68ec-2940-4561-8319-487b540e043e
  generation: 1
  creationTimestamp: '2026-12-29T14:36:28Z'
  annotations: {deployment.kubernetes.io/revision: '1'}
spec:
  replicas: 1
  selector:
    matchLabels: {app: app}
  template:
    metadata:
      labels: {app: app}
    spec:
      containers:
      - name: app
        image: busybox:2
        command: [sh, -c, 'echo listening on :8080; trap ''exit 0'' TERM; httpd -f -p 8080 -h /bin & wait']
        ports:
        - {containerPort: 8080, protocol: TCP}
        readinessProbe:
          tcpSocket: {port: 8080}
          timeoutSeconds: 3
          periodSeconds: 5
          successThreshold: 1
          failureThreshold: 3
        imagePullPolicy: IfNotPresent
      restartPolicy: Always
      terminationGracePeriodSeconds: 30
      serviceAccountName: app
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 25%, maxSurge: 25%}
  progressDeadlineSeconds: 600
status:
  observedGeneration: 1
  unavailableReplicas: 1
  conditions:
  - {type: Progressing, status: 'True', lastUpdateTime: '2026-12-29T14:36:29Z', lastTransitionTime: '2026-12-29T14:36:29Z', reason: NewReplicaSetCreated, message: Created new replica set "app-5bc6ff5469"}
  - {type: Available, status: 'False', lastUpdateTime: '2026-12-29T14:36:29Z', lastTransitionTime: '2026-12-29T14:36:29Z', reason: MinimumReplicasUnavailable, message: Deployment does not have minimum availability.}
  - {type: ReplicaFailure, status: 'True', lastUpdateTime: '2026-12-29T14:36:29Z', lastTransitionTime: '2026-12-29T14:36:29Z', reason: FailedCreate, message: 'pods "app-5bc6ff5469-" is forbidden: error
      looking up service account app/app: serviceaccount "app" not found'}
---
apiVersion: v1
kind: Event
metadata: {name: app-5bc6ff5469.18f5c03be9bc46ab, namespace: app, uid: 3e6f7919-326f-4a72-906a-d27b455b9f07, creationTimestamp: '2026-12-29T14:36:29Z'}
involvedObject: {kind: ReplicaSet, namespace: app, name: app-5bc6ff5469, uid: 05d52d7a-cf2c-4d8e-aeec-4a948a5155d0, apiVersion: apps/v1}
reason: FailedCreate
message: 'Error creating: pods "app-5bc6ff5469-" is forbidden: error looking up service account app/app: serviceaccount "app" not found'
source: {component: replicaset-controller}
firstTimestamp: '2026-12-29T14:36:29Z'
lastTimestamp: '2026-12-29T14:36:36Z'
count: 11
type: Warning
---
apiVersion: v1
kind: Node
metadata:
  name: n1
  uid: 8f22222f-4e60-4d8b-8832-adb962d554c8
  creationTimestamp: '2026-12-29T14:28:02Z'
  labels: {kubernetes.io/hostname: n1}
status:
  allocatable: {cpu: '2', memory: 8Gi, pods: '110'}
  conditions:
  - {type: Ready, lastHeartbeatTime: '2026-12-29T14:36:39Z', status: 'True', lastTransitionTime: '2026-12-29T14:28:02Z', reason: KubeletReady, message: kubelet is posting ready status}
---
apiVersion: v1
kind: Node
metadata:
  name: n2
  uid: faa844ab-fd5d-4e6e-9fca-9b1430fdcaf3
  creationTimestamp: '2026-12-29T14:28:01Z'
  labels: {kubernetes.io/hostname: n2}
status:
  allocatable: {cpu: '2', memory: 8Gi, pods: '110'}
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-29T14:28:02Z', reason: KubeletReady, message: kubelet is posting ready status}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: app-5bc6ff5469
  namespace: app
  uid: 05d52d7a-cf2c-4d8e-aeec-4a948a5155d0
  generation: 1
  creationTimestamp: '2026-12-29T14:36:29Z'
  labels: {app: app, pod-template-hash: 5bc6ff5469}
  annotations: {deployment.kubernetes.io/revision: '1'}
  ownerReferences:
  - {apiVersion: apps/v1, kind: Deployment, name: app, uid: 8faf68ec-2940-4561-8319-487b540e043e, controller: true}
spec:
  replicas: 1
  selector:
    matchLabels: {app: app, pod-template-hash: 5bc6ff5469}
  template:
    metadata:
      labels: {app: app, pod-template-hash: 5bc6ff5469}
    spec:
      containers:
      - name: app
        image: busybox:2
        command: [sh, -c, 'echo listening on :8080; trap ''exit 0'' TERM; httpd -f -p 8080 -h /bin & wait']
        ports:
        - {containerPort: 8080, protocol: TCP}
        readinessProbe:
          tcpSocket: {port: 8080}
          timeoutSeconds: 3
          periodSeconds: 5
          successThreshold: 1
          failureThreshold: 3
        imagePullPolicy: IfNotPresent
      restartPolicy: Always
      terminationGracePeriodSeconds: 30
      serviceAccountName: app
status:
  replicas: 0
  observedGeneration: 1
  conditions:
  - {type: ReplicaFailure, status: 'True', lastTransitionTime: '2026-12-29T14:36:29Z', reason: FailedCreate, message: 'pods "app-5bc6ff5469-" is forbidden: error looking up service account app/app: serviceaccount
      "app" not found'}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: app, uid: 95127d79-5467-4d20-b5ec-f5199b3d8a7a, creationTimestamp: '2026-12-29T14:36:02Z'}
