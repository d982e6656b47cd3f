scene: The server gets a new image, and its pod has the restartPolicy Never.
kubelet: v1.34.3
recovers: false
pod:
  metadata: {name: app, namespace: new-image-never-restarts, uid: 856ce519-438c-4650-86e3-27ea60eec227, creationTimestamp: "2026-03-01T12:00:00Z"}
  spec:
    volumes: [{name: pipes, hostPath: {path: /shared/new-image-never-restarts}}]
    containers:
    - name: app
      image: busybox:2
      command: [sh, -c]
      args: [exec 3>/pipes/app; trap exit TERM; sleep 3; httpd -p 80; sleep infinity & wait]
      volumeMounts: [{name: pipes, mountPath: /pipes}]
      readinessProbe: {tcpSocket: {port: 80}, timeoutSeconds: 1, periodSeconds: 5, successThreshold: 1, failureThreshold: 3}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      imagePullPolicy: IfNotPresent
    restartPolicy: Never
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
  node: {ready: {type: Ready, status: "True", lastHeartbeatTime: "2026-03-01T11:59:58Z", lastTransitionTime: "2026-03-01T11:59:58Z", reason: KubeletReady, message: kubelet is posting ready status}}
- at: "2026-03-01T12:00:00Z"
  status:
    phase: Pending
    conditions:
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
- at: "2026-03-01T12:00:01Z"
  event: {metadata: {name: app.18f5edd43a81db0c}, reason: Scheduled, message: Successfully assigned new-image-never-restarts/app to node-1, type: Normal, eventTime: "2026-03-01T12:00:00.974811Z", action: Binding}
- at: "2026-03-01T12:00:01Z"
  status:
    phase: Pending
    conditions:
    - {type: PodReadyToStartContainers, status: "False", lastTransitionTime: "2026-03-01T12:00:01Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:01Z"}
    - {type: Ready, status: "False", lastTransitionTime: "2026-03-01T12:00:01Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: ContainersReady, status: "False", lastTransitionTime: "2026-03-01T12:00:01Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:01Z"
    containerStatuses:
    - name: app
      state: {waiting: {reason: ContainerCreating}}
      ready: false
      restartCount: 0
      image: busybox:1
      started: false
- at: "2026-03-01T12:00:02Z"
  event: {metadata: {name: app.18f5edd498e62dee}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Pulled, message: 'Container image "busybox:1" already present on machine', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:02Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:02Z"
  event: {metadata: {name: app.18f5edd4a8a723b9}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Created, message: 'Created container: app', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:02Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:03Z"
  starts: app
- at: "2026-03-01T12:00:03Z"
  event: {metadata: {name: app.18f5edd4ce919f1f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Started, message: Started container app, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:03Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:03Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:01Z"}
    - {type: Ready, status: "False", lastTransitionTime: "2026-03-01T12:00:01Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: ContainersReady, status: "False", lastTransitionTime: "2026-03-01T12:00:01Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:01Z"
    containerStatuses:
    - name: app
      state: {running: {startedAt: "2026-03-01T12:00:03Z"}}
      ready: false
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://dd52a893
      started: true
- at: "2026-03-01T12:00:05Z"
  event: {metadata: {name: app.18f5edd55e5a2fe1}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.4:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:05Z", lastTimestamp: "2026-03-01T12:00:05Z", count: 1, type: Warning}
- at: "2026-03-01T12:00:05Z"
  event: {metadata: {name: app.18f5edd55e5a2fe1}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.4:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:05Z", lastTimestamp: "2026-03-01T12:00:05Z", count: 2, type: Warning}
- at: "2026-03-01T12:00:10Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:01Z"}
    - {type: Ready, status: "True", lastTransitionTime: "2026-03-01T12:00:10Z"}
    - {type: ContainersReady, status: "True", lastTransitionTime: "2026-03-01T12:00:10Z"}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:01Z"
    containerStatuses:
    - name: app
      state: {running: {startedAt: "2026-03-01T12:00:03Z"}}
      ready: true
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://dd52a893
      started: true
  leaseRenewed: "2026-03-01T12:00:08Z"
- at: "2026-03-01T12:00:10Z"
  action: set image app=busybox:2
- at: "2026-03-01T12:00:11Z"
  event: {metadata: {name: app.18f5edd6bbf349ba}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Killing, message: 'Container app definition changed, will be restarted', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:11Z", lastTimestamp: "2026-03-01T12:00:11Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:11Z"
  stops: app
- at: "2026-03-01T12:00:12Z"
  event: {metadata: {name: app.18f5edd6d58334b5}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Pulled, message: 'Container image "busybox:2" already present on machine', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:12Z", lastTimestamp: "2026-03-01T12:00:12Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:12Z"
  event: {metadata: {name: app.18f5edd4a8a723b9}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Created, message: 'Created container: app', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:12Z", count: 2, type: Normal}
- at: "2026-03-01T12:00:12Z"
  starts: app
- at: "2026-03-01T12:00:12Z"
  event: {metadata: {name: app.18f5edd4ce919f1f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Started, message: Started container app, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:12Z", count: 2, type: Normal}
- at: "2026-03-01T12:00:13Z"
  event: {metadata: {name: app.18f5edd55e5a2fe1}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.4:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:05Z", lastTimestamp: "2026-03-01T12:00:13Z", count: 3, type: Warning}
- at: "2026-03-01T12:00:13Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:01Z"}
    - {type: Ready, status: "False", lastTransitionTime: "2026-03-01T12:00:13Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: ContainersReady, status: "False", lastTransitionTime: "2026-03-01T12:00:13Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:01Z"
    containerStatuses:
    - name: app
      state: {running: {startedAt: "2026-03-01T12:00:12Z"}}
      lastState: {terminated: {exitCode: 143, reason: Error, startedAt: "2026-03-01T12:00:03Z", finishedAt: "2026-03-01T12:00:11Z", containerID: 'containerd://dd52a893'}}
      ready: false
      restartCount: 1
      image: docker.io/library/busybox:2
      imageID: sha256:3b55e7d8
      containerID: containerd://11d9e163
      started: true
- at: "2026-03-01T12:00:14Z"
  event: {metadata: {name: app.18f5edd55e5a2fe1}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.4:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:05Z", lastTimestamp: "2026-03-01T12:00:14Z", count: 4, type: Warning}
- at: "2026-03-01T12:00:19Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:01Z"}
    - {type: Ready, status: "True", lastTransitionTime: "2026-03-01T12:00:19Z"}
    - {type: ContainersReady, status: "True", lastTransitionTime: "2026-03-01T12:00:19Z"}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:01Z"
    containerStatuses:
    - name: app
      state: {running: {startedAt: "2026-03-01T12:00:12Z"}}
      lastState: {terminated: {exitCode: 143, reason: Error, startedAt: "2026-03-01T12:00:03Z", finishedAt: "2026-03-01T12:00:11Z", containerID: 'containerd://dd52a893'}}
      ready: true
      restartCount: 1
      image: docker.io/library/busybox:2
      imageID: sha256:3b55e7d8
      containerID: containerd://11d9e163
      started: true
  leaseRenewed: "2026-03-01T12:00:18Z"
- at: "2026-03-01T12:00:43Z"
  action: the scene ends
  leaseRenewed: "2026-03-01T12:00:39Z"
