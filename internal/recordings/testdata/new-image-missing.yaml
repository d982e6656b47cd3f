scene: The server gets an image that the registry does not have, and then one that exists.
kubelet: v1.34.3
recovers: false
pod:
  metadata: {name: app, namespace: new-image-missing, uid: cb92fed3-d1a3-4eb9-882b-a6adf7aeceb8, creationTimestamp: "2026-03-01T12:00:00Z"}
  spec:
    volumes: [{name: pipes, hostPath: {path: /shared/new-image-missing}}]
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
  node: {ready: {type: Ready, status: "True", lastHeartbeatTime: "2026-03-01T11:59:58Z", lastTransitionTime: "2026-03-01T11:59:58Z", reason: KubeletReady, message: kubelet is posting ready status}}
- at: "2026-03-01T12:00:00Z"
  status:
    phase: Pending
    conditions:
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
- at: "2026-03-01T12:00:00Z"
  event: {metadata: {name: app.18f5edd4332f25bc}, reason: Scheduled, message: Successfully assigned new-image-missing/app to node-1, type: Normal, eventTime: "2026-03-01T12:00:00.851897Z", action: Binding}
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
- at: "2026-03-01T12:00:02Z"
  event: {metadata: {name: app.18f5edd48e65e27d}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Pulled, message: 'Container image "busybox:1" already present on machine', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:02Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:02Z"
  event: {metadata: {name: app.18f5edd4a739581f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Created, message: 'Created container: app', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:02Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:03Z"
  starts: app
- at: "2026-03-01T12:00:03Z"
  event: {metadata: {name: app.18f5edd4cbc6f8a5}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Started, message: Started container app, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:03Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:03Z"
  event: {metadata: {name: app.18f5edd4e3bf8ca7}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.2:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:03Z", count: 1, type: Warning}
- at: "2026-03-01T12:00:03Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    - {type: Ready, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: ContainersReady, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    containerStatuses:
    - name: app
      state: {running: {startedAt: "2026-03-01T12:00:03Z"}}
      ready: false
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://b01d7309
      started: true
- at: "2026-03-01T12:00:05Z"
  event: {metadata: {name: app.18f5edd4e3bf8ca7}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.2:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:04Z", count: 2, type: Warning}
- at: "2026-03-01T12:00:05Z"
  event: {metadata: {name: app.18f5edd4e3bf8ca7}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.2:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:05Z", count: 3, type: Warning}
- at: "2026-03-01T12:00:10Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    - {type: Ready, status: "True", lastTransitionTime: "2026-03-01T12:00:10Z"}
    - {type: ContainersReady, status: "True", lastTransitionTime: "2026-03-01T12:00:10Z"}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    containerStatuses:
    - name: app
      state: {running: {startedAt: "2026-03-01T12:00:03Z"}}
      ready: true
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://b01d7309
      started: true
  leaseRenewed: "2026-03-01T12:00:08Z"
- at: "2026-03-01T12:00:11Z"
  action: set image app=localhost:5000/app:2
- at: "2026-03-01T12:00:12Z"
  event: {metadata: {name: app.18f5edd6e791b0cf}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Killing, message: 'Container app definition changed, will be restarted', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:12Z", lastTimestamp: "2026-03-01T12:00:12Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:12Z"
  stops: app
- at: "2026-03-01T12:00:12Z"
  event: {metadata: {name: app.18f5edd6f963399f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Pulling, message: 'Pulling image "localhost:5000/app:2"', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:12Z", lastTimestamp: "2026-03-01T12:00:12Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:12Z"
  event: {metadata: {name: app.18f5edd6fa0d14c3}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Failed, message: 'Failed to pull image "localhost:5000/app:2": rpc error: code = NotFound desc = failed to pull and unpack image "localhost:5000/app:2": failed to resolve reference "localhost:5000/app:2": localhost:5000/app:2: not found', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:12Z", lastTimestamp: "2026-03-01T12:00:12Z", count: 1, type: Warning}
- at: "2026-03-01T12:00:12Z"
  event: {metadata: {name: app.18f5edd6fa0dc68e}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Failed, message: 'Error: ErrImagePull', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:12Z", lastTimestamp: "2026-03-01T12:00:12Z", count: 1, type: Warning}
- at: "2026-03-01T12:00:13Z"
  event: {metadata: {name: app.18f5edd70dda3995}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: BackOff, message: 'Back-off pulling image "localhost:5000/app:2"', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:13Z", lastTimestamp: "2026-03-01T12:00:13Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:13Z"
  event: {metadata: {name: app.18f5edd70ddaa7a2}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Failed, message: 'Error: ImagePullBackOff', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:13Z", lastTimestamp: "2026-03-01T12:00:13Z", count: 1, type: Warning}
- at: "2026-03-01T12:00:13Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    - {type: Ready, status: "False", lastTransitionTime: "2026-03-01T12:00:13Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: ContainersReady, status: "False", lastTransitionTime: "2026-03-01T12:00:13Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    containerStatuses:
    - name: app
      state: {waiting: {reason: ErrImagePull, message: 'rpc error: code = NotFound desc = failed to pull and unpack image "localhost:5000/app:2": failed to resolve reference "localhost:5000/app:2": localhost:5000/app:2: not found'}}
      lastState: {terminated: {exitCode: 143, reason: Error, startedAt: "2026-03-01T12:00:03Z", finishedAt: "2026-03-01T12:00:12Z", containerID: 'containerd://b01d7309'}}
      ready: false
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://b01d7309
      started: false
- at: "2026-03-01T12:00:15Z"
  event: {metadata: {name: app.18f5edd7b1d91450}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: BackOff, message: Back-off restarting failed container app in pod app_new-image-missing(cb92fed3-d1a3-4eb9-882b-a6adf7aeceb8), source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:15Z", lastTimestamp: "2026-03-01T12:00:15Z", count: 1, type: Warning}
- at: "2026-03-01T12:00:15Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    - {type: Ready, status: "False", lastTransitionTime: "2026-03-01T12:00:13Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: ContainersReady, status: "False", lastTransitionTime: "2026-03-01T12:00:13Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    containerStatuses:
    - name: app
      state: {waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image "localhost:5000/app:2": ErrImagePull: rpc error: code = NotFound desc = failed to pull and unpack image "localhost:5000/app:2": failed to resolve reference "localhost:5000/app:2": localhost:5000/app:2: not found'}}
      lastState: {terminated: {exitCode: 143, reason: Error, startedAt: "2026-03-01T12:00:03Z", finishedAt: "2026-03-01T12:00:12Z", containerID: 'containerd://b01d7309'}}
      ready: false
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://b01d7309
      started: false
- at: "2026-03-01T12:00:15Z"
  action: set image app=busybox:2
- at: "2026-03-01T12:00:16Z"
  event: {metadata: {name: app.18f5edd7c9f9d961}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Pulled, message: 'Container image "busybox:2" already present on machine', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:16Z", lastTimestamp: "2026-03-01T12:00:16Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:16Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    - {type: Ready, status: "False", lastTransitionTime: "2026-03-01T12:00:13Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: ContainersReady, status: "False", lastTransitionTime: "2026-03-01T12:00:13Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    containerStatuses:
    - name: app
      state: {waiting: {reason: CrashLoopBackOff, message: back-off 10s restarting failed container=app pod=app_new-image-missing(cb92fed3-d1a3-4eb9-882b-a6adf7aeceb8)}}
      lastState: {terminated: {exitCode: 143, reason: Error, startedAt: "2026-03-01T12:00:03Z", finishedAt: "2026-03-01T12:00:12Z", containerID: 'containerd://b01d7309'}}
      ready: false
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://b01d7309
      started: false
- at: "2026-03-01T12:00:16Z"
  event: {metadata: {name: app.18f5edd4a739581f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Created, message: 'Created container: app', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:16Z", count: 2, type: Normal}
- at: "2026-03-01T12:00:16Z"
  starts: app
- at: "2026-03-01T12:00:16Z"
  event: {metadata: {name: app.18f5edd4cbc6f8a5}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Started, message: Started container app, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:16Z", count: 2, type: Normal}
- at: "2026-03-01T12:00:17Z"
  event: {metadata: {name: app.18f5edd4e3bf8ca7}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.2:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:17Z", count: 4, type: Warning}
- at: "2026-03-01T12:00:17Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    - {type: Ready, status: "False", lastTransitionTime: "2026-03-01T12:00:13Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: ContainersReady, status: "False", lastTransitionTime: "2026-03-01T12:00:13Z", reason: ContainersNotReady, message: 'containers with unready status: [app]'}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    containerStatuses:
    - name: app
      state: {running: {startedAt: "2026-03-01T12:00:16Z"}}
      lastState: {terminated: {exitCode: 143, reason: Error, startedAt: "2026-03-01T12:00:03Z", finishedAt: "2026-03-01T12:00:12Z", containerID: 'containerd://b01d7309'}}
      ready: false
      restartCount: 1
      image: docker.io/library/busybox:2
      imageID: sha256:3b55e7d8
      containerID: containerd://2b32597c
      started: true
- at: "2026-03-01T12:00:18Z"
  event: {metadata: {name: app.18f5edd4e3bf8ca7}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.2:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:18Z", count: 5, type: Warning}
- at: "2026-03-01T12:00:23Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    - {type: Ready, status: "True", lastTransitionTime: "2026-03-01T12:00:23Z"}
    - {type: ContainersReady, status: "True", lastTransitionTime: "2026-03-01T12:00:23Z"}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    containerStatuses:
    - name: app
      state: {running: {startedAt: "2026-03-01T12:00:16Z"}}
      lastState: {terminated: {exitCode: 143, reason: Error, startedAt: "2026-03-01T12:00:03Z", finishedAt: "2026-03-01T12:00:12Z", containerID: 'containerd://b01d7309'}}
      ready: true
      restartCount: 1
      image: docker.io/library/busybox:2
      imageID: sha256:3b55e7d8
      containerID: containerd://2b32597c
      started: true
  leaseRenewed: "2026-03-01T12:00:18Z"
- at: "2026-03-01T12:00:25Z"
  action: the scene ends
