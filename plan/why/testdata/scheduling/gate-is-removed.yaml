# A controller removed the gate after 45 seconds, and the rollout ended after 60.
# why: deploy/app
# state: on its way
# reason: SchedulingGated
# blames: pod/app-8c5657d5d-rjjmq
# first: Blocked for 16s: the scheduling gate
apiVersion: apps/v1
kind: Deployment
metadata:
  name: app
  namespace: app
  uid: 8e488264-4271-4801-8ecc-15c6f0750ce2
  generation: 1
  creationTimestamp: '2026-12-29T14:40:57Z'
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
      schedulingGates:
      - {name: example.com/admission}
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
  - {type: Available, status: 'False', lastUpdateTime: '2026-12-29T14:40:58Z', lastTransitionTime: '2026-12-29T14:40:58Z', reason: MinimumReplicasUnavailable, message: Deployment does not have minimum availability.}
  - {type: Progressing, status: 'True', lastUpdateTime: '2026-12-29T14:40:58Z', lastTransitionTime: '2026-12-29T14:40:58Z', reason: ReplicaSetUpdated, message: ReplicaSet "app-8c5657d5d" is progressing.}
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
  - {type: Ready, lastHeartbeatTime: '2026-12-29T14:41:14Z', status: 'True', lastTransitionTime: '2026-12-29T14:28:02Z', reason: KubeletReady, message: kubelet is posting ready status}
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
  name: app-8c5657d5d-rjjmq
  namespace: app
  uid: b83949fe-880f-4acf-ad90-3f2f1aa51748
  generation: 1
  creationTimestamp: '2026-12-29T14:40:58Z'
  labels: {app: app, pod-template-hash: 8c5657d5d}
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: app-8c5657d5d, uid: 76a90753-3190-4c3e-bb73-8f6a019e476e, controller: true}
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
  serviceAccountName: default
  tolerations:
  - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 300}
  - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}
  schedulingGates:
  - {name: example.com/admission}
status:
  phase: Pending
  conditions:
  - {type: PodScheduled, status: 'False', lastTransitionTime: '2026-12-29T14:40:58Z', reason: SchedulingGated, message: Scheduling is blocked due to non-empty scheduling gates}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: app-8c5657d5d
  namespace: app
  uid: 76a90753-3190-4c3e-bb73-8f6a019e476e
  generation: 1
  creationTimestamp: '2026-12-29T14:40:58Z'
  labels: {app: app, pod-template-hash: 8c5657d5d}
  annotations: {deployment.kubernetes.io/revision: '1'}
  ownerReferences:
  - {apiVersion: apps/v1, kind: Deployment, name: app, uid: 8e488264-4271-4801-8ecc-15c6f0750ce2, controller: true}
spec:
  replicas: 1
  selector:
    matchLabels: {app: app, pod-template-hash: 8c5657d5d}
  template:
    metadata:
      labels: {app: app, pod-template-hash: 8c5657d5d}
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
      schedulingGates:
      - {name: example.com/admission}
status: {replicas: 1, fullyLabeledReplicas: 1, observedGeneration: 1}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: app, uid: fb508ad9-4508-4fcd-b3ac-4a4acb4c4431, creationTimestamp: '2026-12-29T14:29:21Z'}
