# While the postStart hook runs, kubectl logs fails with "is waiting to start".
# why: deploy/app
# state: stuck
# reason: PodNotReady
# blames: pod/app-899447788-2pmpz
# first: postStart hook of container proxy
# never: logs
apiVersion: apps/v1
kind: Deployment
metadata:
  name: app
  namespace: app
  uid: c570c830-2ba8-4327-a821-159b53c8f282
  generation: 1
  creationTimestamp: '2026-12-29T14:36:54Z'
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
      - name: proxy
        image: busybox:2
        command: [sh, -c, 'while :; do echo ''WARN failed to get an identity''; sleep 10; done']
        lifecycle:
          postStart:
            exec:
              command: [sh, -c, 'until [ -e /tmp/ready ]; do sleep 5; done']
        imagePullPolicy: IfNotPresent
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
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 25%, maxSurge: 25%}
  progressDeadlineSeconds: 600
status:
  observedGeneration: 1
  replicas: 1
  updatedReplicas: 1
  unavailableReplicas: 1
  conditions:
  - {type: Available, status: 'False', lastUpdateTime: '2026-12-29T14:36:54Z', lastTransitionTime: '2026-12-29T14:36:54Z', reason: MinimumReplicasUnavailable, message: Deployment does not have minimum availability.}
  - {type: Progressing, status: 'True', lastUpdateTime: '2026-12-29T14:36:54Z', lastTransitionTime: '2026-12-29T14:36:54Z', reason: ReplicaSetUpdated, message: ReplicaSet "app-899447788" is progressing.}
---
apiVersion: v1
kind: Event
metadata: {name: app-899447788-2pmpz.18f5c04222451294, namespace: app, uid: 2cbf9fab-78b2-49f2-b9b0-f048f1f46879, creationTimestamp: '2026-12-29T14:36:56Z'}
involvedObject: {kind: Pod, namespace: app, name: app-899447788-2pmpz, uid: fda764d8-03bb-4de8-82c6-e05289b45c98, apiVersion: v1, fieldPath: 'spec.containers{proxy}'}
reason: Started
message: Started container proxy
source: {component: kubelet, host: n2}
firstTimestamp: '2026-12-29T14:36:56Z'
lastTimestamp: '2026-12-29T14:36:56Z'
count: 1
type: Normal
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
  - {type: Ready, lastHeartbeatTime: '2026-12-29T14:42:19Z', status: 'True', lastTransitionTime: '2026-12-29T14:28:02Z', reason: KubeletReady, message: kubelet is posting ready status}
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
apiVersion: v1
kind: Node
metadata:
  name: n3
  uid: f5b29444-0e9b-415d-827c-bd37a2e31ffb
  creationTimestamp: '2026-12-29T14:37:35Z'
  labels: {kubernetes.io/hostname: n3}
status:
  allocatable: {cpu: '2', memory: 8Gi, pods: '110'}
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-12-29T14:37:35Z', reason: KubeletReady, message: kubelet is posting ready status}
---
apiVersion: v1
kind: Pod
metadata:
  name: app-899447788-2pmpz
  namespace: app
  uid: fda764d8-03bb-4de8-82c6-e05289b45c98
  generation: 1
  creationTimestamp: '2026-12-29T14:36:54Z'
  labels: {app: app, pod-template-hash: '899447788'}
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: app-899447788, uid: 015468c8-16aa-40af-845f-4561557d2223, controller: true}
spec:
  containers:
  - name: proxy
    image: busybox:2
    command: [sh, -c, 'while :; do echo ''WARN failed to get an identity''; sleep 10; done']
    lifecycle:
      postStart:
        exec:
          command: [sh, -c, 'until [ -e /tmp/ready ]; do sleep 5; done']
    imagePullPolicy: IfNotPresent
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
  serviceAccountName: default
  nodeName: n2
  tolerations:
  - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 300}
  - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}
status:
  observedGeneration: 1
  phase: Pending
  conditions:
  - {type: PodReadyToStartContainers, observedGeneration: 1, status: 'False', lastTransitionTime: '2026-12-29T14:36:54Z'}
  - {type: Initialized, observedGeneration: 1, status: 'True', lastTransitionTime: '2026-12-29T14:36:54Z'}
  - {type: Ready, observedGeneration: 1, status: 'False', lastTransitionTime: '2026-12-29T14:36:54Z', reason: ContainersNotReady, message: 'containers with unready status: [proxy app]'}
  - {type: ContainersReady, observedGeneration: 1, status: 'False', lastTransitionTime: '2026-12-29T14:36:54Z', reason: ContainersNotReady, message: 'containers with unready status: [proxy app]'}
  - {type: PodScheduled, observedGeneration: 1, status: 'True', lastTransitionTime: '2026-12-29T14:36:54Z'}
  startTime: '2026-12-29T14:36:54Z'
  containerStatuses:
  - name: app
    state:
      waiting: {reason: ContainerCreating}
    ready: false
    restartCount: 0
    image: busybox:2
    started: false
  - name: proxy
    state:
      waiting: {reason: ContainerCreating}
    ready: false
    restartCount: 0
    image: busybox:2
    started: false
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: app-899447788
  namespace: app
  uid: 015468c8-16aa-40af-845f-4561557d2223
  generation: 1
  creationTimestamp: '2026-12-29T14:36:54Z'
  labels: {app: app, pod-template-hash: '899447788'}
  annotations: {deployment.kubernetes.io/revision: '1'}
  ownerReferences:
  - {apiVersion: apps/v1, kind: Deployment, name: app, uid: c570c830-2ba8-4327-a821-159b53c8f282, controller: true}
spec:
  replicas: 1
  selector:
    matchLabels: {app: app, pod-template-hash: '899447788'}
  template:
    metadata:
      labels: {app: app, pod-template-hash: '899447788'}
    spec:
      containers:
      - name: proxy
        image: busybox:2
        command: [sh, -c, 'while :; do echo ''WARN failed to get an identity''; sleep 10; done']
        lifecycle:
          postStart:
            exec:
              command: [sh, -c, 'until [ -e /tmp/ready ]; do sleep 5; done']
        imagePullPolicy: IfNotPresent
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
status: {replicas: 1, fullyLabeledReplicas: 1, observedGeneration: 1}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: app, uid: 843b054f-fc59-4d56-8339-52cd5a3b8ed1, creationTimestamp: '2026-12-29T14:35:48Z'}
