# The liveness probe killed the first start. The second run has been ready for over a minute.
# why: deploy/app
# state: on its way
# reason: LivenessProbeFailed
# blames: pod/app-777dd875d8-nndxp
# first: the liveness probe restarted container app; connection refused
# never: keeps; nothing listens
apiVersion: apps/v1
kind: Deployment
metadata:
  name: app
  namespace: app
  uid: 416acf92-736e-43da-b632-f71109720294
  generation: 1
  creationTimestamp: '2026-12-29T14:40:47Z'
  annotations: {deployment.kubernetes.io/revision: '1'}
spec:
  replicas: 1
  selector:
    matchLabels: {app: app}
  template:
    metadata:
      labels: {app: app}
    spec:
      volumes:
      - name: data
        emptyDir: {}
      containers:
      - name: app
        image: busybox:2
        command: [sh, -c, 'trap ''exit 143'' TERM; [ -e /data/x ] || { touch /data/x; echo building the cache; sleep 70 & wait; }; sleep 8; echo listening on :8080; trap ''exit 0'' TERM; httpd -f -p 8080
            -h /bin & wait']
        ports:
        - {containerPort: 8080, protocol: TCP}
        volumeMounts:
        - {name: data, mountPath: /data}
        livenessProbe:
          tcpSocket: {port: 8080}
          initialDelaySeconds: 15
          timeoutSeconds: 3
          periodSeconds: 10
          successThreshold: 1
          failureThreshold: 3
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
  readyReplicas: 1
  availableReplicas: 1
  conditions:
  - {type: Available, status: 'True', lastUpdateTime: '2026-12-29T14:41:40Z', lastTransitionTime: '2026-12-29T14:41:40Z', reason: MinimumReplicasAvailable, message: Deployment has minimum availability.}
  - {type: Progressing, status: 'True', lastUpdateTime: '2026-12-29T14:41:40Z', lastTransitionTime: '2026-12-29T14:40:47Z', reason: NewReplicaSetAvailable, message: ReplicaSet "app-777dd875d8" has successfully
      progressed.}
---
apiVersion: v1
kind: Event
metadata: {name: app-777dd875d8-nndxp.18f5c07866a561c7, namespace: app, uid: 3620be64-1718-4479-a821-26a0eef2b424, creationTimestamp: '2026-12-29T14:40:49Z'}
involvedObject: {kind: Pod, namespace: app, name: app-777dd875d8-nndxp, uid: f1a05679-38d5-4ee0-9c47-82bdebb62566, apiVersion: v1, fieldPath: 'spec.containers{app}'}
reason: Started
message: Started container app
source: {component: kubelet, host: n3}
firstTimestamp: '2026-12-29T14:40:49Z'
lastTimestamp: '2026-12-29T14:41:29Z'
count: 2
type: Normal
---
apiVersion: v1
kind: Event
metadata: {name: app-777dd875d8-nndxp.18f5c07884589699, namespace: app, uid: 3841757d-0a83-49ed-b44f-0a0dcf7f34e0, creationTimestamp: '2026-12-29T14:40:50Z'}
involvedObject: {kind: Pod, namespace: app, name: app-777dd875d8-nndxp, uid: f1a05679-38d5-4ee0-9c47-82bdebb62566, apiVersion: v1, fieldPath: 'spec.containers{app}'}
reason: Unhealthy
message: 'Readiness probe failed: dial tcp 10.244.3.20:8080: connect: connection refused'
source: {component: kubelet, host: n3}
firstTimestamp: '2026-12-29T14:40:50Z'
lastTimestamp: '2026-12-29T14:41:35Z'
count: 14
type: Warning
---
apiVersion: v1
kind: Event
metadata: {name: app-777dd875d8-nndxp.18f5c07cb39d797e, namespace: app, uid: 8572c462-ba25-4166-9963-cfc26640254f, creationTimestamp: '2026-12-29T14:41:08Z'}
involvedObject: {kind: Pod, namespace: app, name: app-777dd875d8-nndxp, uid: f1a05679-38d5-4ee0-9c47-82bdebb62566, apiVersion: v1, fieldPath: 'spec.containers{app}'}
reason: Unhealthy
message: 'Liveness probe failed: dial tcp 10.244.3.20:8080: connect: connection refused'
source: {component: kubelet, host: n3}
firstTimestamp: '2026-12-29T14:41:08Z'
lastTimestamp: '2026-12-29T14:41:28Z'
count: 3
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
  - {type: Ready, lastHeartbeatTime: '2026-12-29T14:42:49Z', status: 'True', lastTransitionTime: '2026-12-29T14:28:02Z', reason: KubeletReady, message: kubelet is posting ready status}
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
  name: app-777dd875d8-nndxp
  namespace: app
  uid: f1a05679-38d5-4ee0-9c47-82bdebb62566
  generation: 1
  creationTimestamp: '2026-12-29T14:40:47Z'
  labels: {app: app, pod-template-hash: 777dd875d8}
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: app-777dd875d8, uid: 27aa5f84-1d66-4450-8f6a-0881ab287549, controller: true}
spec:
  volumes:
  - name: data
    emptyDir: {}
  containers:
  - name: app
    image: busybox:2
    command: [sh, -c, 'trap ''exit 143'' TERM; [ -e /data/x ] || { touch /data/x; echo building the cache; sleep 70 & wait; }; sleep 8; echo listening on :8080; trap ''exit 0'' TERM; httpd -f -p 8080 -h
        /bin & wait']
    ports:
    - {containerPort: 8080, protocol: TCP}
    volumeMounts:
    - {name: data, mountPath: /data}
    livenessProbe:
      tcpSocket: {port: 8080}
      initialDelaySeconds: 15
      timeoutSeconds: 3
      periodSeconds: 10
      successThreshold: 1
      failureThreshold: 3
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
  nodeName: n3
  tolerations:
  - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 300}
  - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}
status:
  observedGeneration: 1
  phase: Running
  conditions:
  - {type: PodReadyToStartContainers, observedGeneration: 1, status: 'True', lastTransitionTime: '2026-12-29T14:40:50Z'}
  - {type: Initialized, observedGeneration: 1, status: 'True', lastTransitionTime: '2026-12-29T14:40:47Z'}
  - {type: Ready, observedGeneration: 1, status: 'True', lastTransitionTime: '2026-12-29T14:41:40Z'}
  - {type: ContainersReady, observedGeneration: 1, status: 'True', lastTransitionTime: '2026-12-29T14:41:40Z'}
  - {type: PodScheduled, observedGeneration: 1, status: 'True', lastTransitionTime: '2026-12-29T14:40:47Z'}
  podIP: 10.244.3.20
  startTime: '2026-12-29T14:40:47Z'
  containerStatuses:
  - name: app
    state:
      running: {startedAt: '2026-12-29T14:41:29Z'}
    lastState:
      terminated: {exitCode: 143, reason: Error, startedAt: '2026-12-29T14:40:49Z', finishedAt: '2026-12-29T14:41:28Z'}
    ready: true
    restartCount: 1
    image: docker.io/library/busybox:2
    started: true
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: app-777dd875d8
  namespace: app
  uid: 27aa5f84-1d66-4450-8f6a-0881ab287549
  generation: 1
  creationTimestamp: '2026-12-29T14:40:47Z'
  labels: {app: app, pod-template-hash: 777dd875d8}
  annotations: {deployment.kubernetes.io/revision: '1'}
  ownerReferences:
  - {apiVersion: apps/v1, kind: Deployment, name: app, uid: 416acf92-736e-43da-b632-f71109720294, controller: true}
spec:
  replicas: 1
  selector:
    matchLabels: {app: app, pod-template-hash: 777dd875d8}
  template:
    metadata:
      labels: {app: app, pod-template-hash: 777dd875d8}
    spec:
      volumes:
      - name: data
        emptyDir: {}
      containers:
      - name: app
        image: busybox:2
        command: [sh, -c, 'trap ''exit 143'' TERM; [ -e /data/x ] || { touch /data/x; echo building the cache; sleep 70 & wait; }; sleep 8; echo listening on :8080; trap ''exit 0'' TERM; httpd -f -p 8080
            -h /bin & wait']
        ports:
        - {containerPort: 8080, protocol: TCP}
        volumeMounts:
        - {name: data, mountPath: /data}
        livenessProbe:
          tcpSocket: {port: 8080}
          initialDelaySeconds: 15
          timeoutSeconds: 3
          periodSeconds: 10
          successThreshold: 1
          failureThreshold: 3
        readinessProbe:
          tcpSocket: {port: 8080}
          timeoutSeconds: 3
          periodSeconds: 5
          successThreshold: 1
          failureThreshold: 3
        imagePullPolicy: IfNotPresent
      restartPolicy: Always
      terminationGracePeriodSeconds: 30
status: {replicas: 1, fullyLabeledReplicas: 1, readyReplicas: 1, availableReplicas: 1, observedGeneration: 1}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: app, uid: 2a328853-c7ed-49ac-b58f-e071646f208a, creationTimestamp: '2026-12-29T14:29:19Z'}
