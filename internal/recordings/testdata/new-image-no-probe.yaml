scene: The server gets a new image, and has no probe.
kubelet: v1.34.3
recovers: false
pod:
  metadata: {name: app, namespace: new-image-no-probe, uid: c3d23e5b-411b-43b4-9f35-c64964d7fa6f, creationTimestamp: "2026-03-01T12:00:00Z"}
  spec:
    volumes: [{name: pipes, hostPath: {path: /shared/new-image-no-probe}}]
    containers:
    - name: app
      image: busybox:2
      command: [sh, -c]
      args: [exec 3>/pipes/app; trap exit TERM; sleep 3; httpd -p 80; sleep infinity & wait]
      volumeMounts: [{name: pipes, mountPath: /pipes}]
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      imagePullPolicy: IfNotPresent
    restartPolicy: Always
    terminationGracePeriodSeconds: 30
    dnsPolicy: ClusterFirst
    nodeSelector: {kubernetes.io/hostname: node-1}
    serviceAccountName: default
    serviceAccount: default
    automountServiceAccountToken: false
    nodeName: node-1
    schedulerName: default-scheduler
    tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 300}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}]
    priority: 0
    enableServiceLinks: true
    preemptionPolicy: PreemptLowerPriority
changes:
- at: "2026-03-01T12:00:00Z"
  status:
    phase: Pending
  node: {ready: {type: Ready, status: "True", lastHeartbeatTime: "2026-03-01T11:59:57Z", lastTransitionTime: "2026-03-01T11:59:57Z", reason: KubeletReady, message: kubelet is posting ready status}}
- at: "2026-03-01T12:00:00Z"
  status:
    phase: Pending
    conditions:
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
- at: "2026-03-01T12:00:00Z"
  event: {metadata: {name: app.18f5edd4558f27b1}, reason: Scheduled, message: Successfully assigned new-image-no-probe/app to node-1, type: Normal, eventTime: "2026-03-01T12:00:00.428671Z", action: Binding}
- at: "2026-03-01T12:00:00Z"
  status:
    phase: Pending
    conditions:
    - {type: PodReadyToStartContainers, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    - {type: Ready, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: ContainersReady, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    containerStatuses:
    - name: app
      state: {waiting: {reason: ContainerCreating}}
      ready: false
      restartCount: 0
      image: busybox:1
      started: false
- at: "2026-03-01T12:00:01Z"
  event: {metadata: {name: app.18f5edd4a8a2f981}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Pulled, message: 'Container image "busybox:1" already present on machine', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:01Z", lastTimestamp: "2026-03-01T12:00:01Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:01Z"
  event: {metadata: {name: app.18f5edd4aee3adcf}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Created, message: 'Created container: app', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:01Z", lastTimestamp: "2026-03-01T12:00:01Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:02Z"
  starts: app
- at: "2026-03-01T12:00:02Z"
  event: {metadata: {name: app.18f5edd4d2245dd1}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Started, message: Started container app, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:02Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:02Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:02Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    - {type: Ready, status: "True", lastTransitionTime: "2026-03-01T12:00:02Z"}
    - {type: ContainersReady, status: "True", lastTransitionTime: "2026-03-01T12:00:02Z"}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    containerStatuses:
    - name: app
      state: {running: {startedAt: "2026-03-01T12:00:02Z"}}
      ready: true
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://0dc89b47
      started: true
- at: "2026-03-01T12:00:02Z"
  action: set image app=busybox:2
- at: "2026-03-01T12:00:03Z"
  event: {metadata: {name: app.18f5edd521372107}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Killing, message: 'Container app definition changed, will be restarted', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:03Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:05Z"
  stops: app
- at: "2026-03-01T12:00:05Z"
  event: {metadata: {name: app.18f5edd58d0f8146}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Pulled, message: 'Container image "busybox:2" already present on machine', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:05Z", lastTimestamp: "2026-03-01T12:00:05Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:05Z"
  event: {metadata: {name: app.18f5edd4aee3adcf}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Created, message: 'Created container: app', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:01Z", lastTimestamp: "2026-03-01T12:00:05Z", count: 2, type: Normal}
- at: "2026-03-01T12:00:05Z"
  starts: app
- at: "2026-03-01T12:00:06Z"
  event: {metadata: {name: app.18f5edd4d2245dd1}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Started, message: Started container app, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:06Z", count: 2, type: Normal}
- at: "2026-03-01T12:00:06Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:02Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    - {type: Ready, status: "True", lastTransitionTime: "2026-03-01T12:00:02Z"}
    - {type: ContainersReady, status: "True", lastTransitionTime: "2026-03-01T12:00:02Z"}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    containerStatuses:
    - name: app
      state: {running: {startedAt: "2026-03-01T12:00:06Z"}}
      lastState: {terminated: {exitCode: 0, reason: Completed, startedAt: "2026-03-01T12:00:02Z", finishedAt: "2026-03-01T12:00:05Z", containerID: 'containerd://0dc89b47'}}
      ready: true
      restartCount: 1
      image: docker.io/library/busybox:2
      imageID: sha256:3b55e7d8
      containerID: containerd://322d667b
      started: true
- at: "2026-03-01T12:00:09Z"
  action: the scene ends
  leaseRenewed: "2026-03-01T12:00:07Z"
