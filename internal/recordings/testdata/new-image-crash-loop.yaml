scene: The server gets a new image while it waits for its back-off.
kubelet: v1.34.3
recovers: false
pod:
  metadata: {name: app, namespace: new-image-crash-loop, uid: 2bf4499f-3a86-4cbc-aede-064dc5dd4a3d, creationTimestamp: "2026-03-01T12:00:00Z"}
  spec:
    volumes: [{name: pipes, hostPath: {path: /shared/new-image-crash-loop}}]
    containers:
    - name: app
      image: busybox:2
      command: [sh, -c]
      args: ['exec 3>/pipes/app; sleep 3; echo ''fatal: the configuration is invalid''; exit 1']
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
  node: {ready: {type: Ready, status: "True", lastHeartbeatTime: "2026-03-01T11:59:57Z", lastTransitionTime: "2026-03-01T11:59:57Z", reason: KubeletReady, message: kubelet is posting ready status}}
- at: "2026-03-01T12:00:00Z"
  status:
    phase: Pending
    conditions:
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
- at: "2026-03-01T12:00:00Z"
  event: {metadata: {name: app.18f5edd46156dce3}, reason: Scheduled, message: Successfully assigned new-image-crash-loop/app to node-1, type: Normal, eventTime: "2026-03-01T12:00:00.626303Z", action: Binding}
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
  event: {metadata: {name: app.18f5edd4bd44b713}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Pulled, message: 'Container image "busybox:1" already present on machine', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:02Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:02Z"
  event: {metadata: {name: app.18f5edd4c81db74f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Created, message: 'Created container: app', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:02Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:02Z"
  starts: app
- at: "2026-03-01T12:00:02Z"
  event: {metadata: {name: app.18f5edd4e484341d}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Started, message: Started container app, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:02Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:03Z"
  event: {metadata: {name: app.18f5edd51fd31c8f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.7:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:03Z", count: 1, type: Warning}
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
      state: {running: {startedAt: "2026-03-01T12:00:02Z"}}
      ready: false
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://f880d1c6
      started: true
- at: "2026-03-01T12:00:04Z"
  event: {metadata: {name: app.18f5edd51fd31c8f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.7:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:04Z", count: 2, type: Warning}
- at: "2026-03-01T12:00:05Z"
  stops: app
- at: "2026-03-01T12:00:06Z"
  event: {metadata: {name: app.18f5edd51fd31c8f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.7:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:05Z", count: 3, type: Warning}
- at: "2026-03-01T12:00:07Z"
  event: {metadata: {name: app.18f5edd4bd44b713}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Pulled, message: 'Container image "busybox:1" already present on machine', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:06Z", count: 2, type: Normal}
- at: "2026-03-01T12:00:07Z"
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
      state: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:00:02Z", finishedAt: "2026-03-01T12:00:05Z", containerID: 'containerd://f880d1c6'}}
      ready: false
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://f880d1c6
      started: false
- at: "2026-03-01T12:00:07Z"
  event: {metadata: {name: app.18f5edd4c81db74f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Created, message: 'Created container: app', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:07Z", count: 2, type: Normal}
- at: "2026-03-01T12:00:07Z"
  starts: app
- at: "2026-03-01T12:00:07Z"
  event: {metadata: {name: app.18f5edd4e484341d}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Started, message: Started container app, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:07Z", count: 2, type: Normal}
- at: "2026-03-01T12:00:08Z"
  event: {metadata: {name: app.18f5edd51fd31c8f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.7:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:08Z", count: 4, type: Warning}
  leaseRenewed: "2026-03-01T12:00:07Z"
- at: "2026-03-01T12:00:08Z"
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
      state: {running: {startedAt: "2026-03-01T12:00:07Z"}}
      lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:00:02Z", finishedAt: "2026-03-01T12:00:05Z", containerID: 'containerd://f880d1c6'}}
      ready: false
      restartCount: 1
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://b97bd8c1
      started: true
- at: "2026-03-01T12:00:09Z"
  event: {metadata: {name: app.18f5edd51fd31c8f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.7:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:09Z", count: 5, type: Warning}
- at: "2026-03-01T12:00:10Z"
  stops: app
- at: "2026-03-01T12:00:11Z"
  event: {metadata: {name: app.18f5edd6d15da26c}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: BackOff, message: Back-off restarting failed container app in pod app_new-image-crash-loop(2bf4499f-3a86-4cbc-aede-064dc5dd4a3d), source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:11Z", lastTimestamp: "2026-03-01T12:00:11Z", count: 1, type: Warning}
- at: "2026-03-01T12:00:11Z"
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
      state: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:00:07Z", finishedAt: "2026-03-01T12:00:10Z", containerID: 'containerd://b97bd8c1'}}
      lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:00:02Z", finishedAt: "2026-03-01T12:00:05Z", containerID: 'containerd://f880d1c6'}}
      ready: false
      restartCount: 1
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://b97bd8c1
      started: false
- at: "2026-03-01T12:00:24Z"
  event: {metadata: {name: app.18f5edd4bd44b713}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Pulled, message: 'Container image "busybox:1" already present on machine', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:24Z", count: 3, type: Normal}
  leaseRenewed: "2026-03-01T12:00:17Z"
- at: "2026-03-01T12:00:24Z"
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
      state: {waiting: {reason: CrashLoopBackOff, message: back-off 10s restarting failed container=app pod=app_new-image-crash-loop(2bf4499f-3a86-4cbc-aede-064dc5dd4a3d)}}
      lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:00:07Z", finishedAt: "2026-03-01T12:00:10Z", containerID: 'containerd://b97bd8c1'}}
      ready: false
      restartCount: 1
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://b97bd8c1
      started: false
- at: "2026-03-01T12:00:24Z"
  event: {metadata: {name: app.18f5edd4c81db74f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Created, message: 'Created container: app', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:24Z", count: 3, type: Normal}
- at: "2026-03-01T12:00:24Z"
  starts: app
- at: "2026-03-01T12:00:24Z"
  event: {metadata: {name: app.18f5edd4e484341d}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Started, message: Started container app, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:24Z", count: 3, type: Normal}
- at: "2026-03-01T12:00:25Z"
  event: {metadata: {name: app.18f5edd51fd31c8f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.7:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:25Z", count: 6, type: Warning}
- at: "2026-03-01T12:00:25Z"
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
      state: {running: {startedAt: "2026-03-01T12:00:24Z"}}
      lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:00:07Z", finishedAt: "2026-03-01T12:00:10Z", containerID: 'containerd://b97bd8c1'}}
      ready: false
      restartCount: 2
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://eb75ed79
      started: true
- at: "2026-03-01T12:00:26Z"
  event: {metadata: {name: app.18f5edd51fd31c8f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.7:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:26Z", count: 7, type: Warning}
- at: "2026-03-01T12:00:27Z"
  stops: app
- at: "2026-03-01T12:00:28Z"
  event: {metadata: {name: app.18f5edd6d15da26c}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: BackOff, message: Back-off restarting failed container app in pod app_new-image-crash-loop(2bf4499f-3a86-4cbc-aede-064dc5dd4a3d), source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:11Z", lastTimestamp: "2026-03-01T12:00:28Z", count: 2, type: Warning}
  leaseRenewed: "2026-03-01T12:00:27Z"
- at: "2026-03-01T12:00:28Z"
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
      state: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:00:24Z", finishedAt: "2026-03-01T12:00:27Z", containerID: 'containerd://eb75ed79'}}
      lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:00:07Z", finishedAt: "2026-03-01T12:00:10Z", containerID: 'containerd://b97bd8c1'}}
      ready: false
      restartCount: 2
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://eb75ed79
      started: false
- at: "2026-03-01T12:00:39Z"
  event: {metadata: {name: app.18f5edd6d15da26c}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: BackOff, message: Back-off restarting failed container app in pod app_new-image-crash-loop(2bf4499f-3a86-4cbc-aede-064dc5dd4a3d), source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:11Z", lastTimestamp: "2026-03-01T12:00:39Z", count: 3, type: Warning}
  leaseRenewed: "2026-03-01T12:00:38Z"
- at: "2026-03-01T12:00:39Z"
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
      state: {waiting: {reason: CrashLoopBackOff, message: back-off 20s restarting failed container=app pod=app_new-image-crash-loop(2bf4499f-3a86-4cbc-aede-064dc5dd4a3d)}}
      lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:00:24Z", finishedAt: "2026-03-01T12:00:27Z", containerID: 'containerd://eb75ed79'}}
      ready: false
      restartCount: 2
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://eb75ed79
      started: false
- at: "2026-03-01T12:00:51Z"
  event: {metadata: {name: app.18f5edd4bd44b713}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Pulled, message: 'Container image "busybox:1" already present on machine', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:51Z", count: 4, type: Normal}
  leaseRenewed: "2026-03-01T12:00:48Z"
- at: "2026-03-01T12:00:51Z"
  event: {metadata: {name: app.18f5edd4c81db74f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Created, message: 'Created container: app', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:51Z", count: 4, type: Normal}
- at: "2026-03-01T12:00:51Z"
  starts: app
- at: "2026-03-01T12:00:51Z"
  event: {metadata: {name: app.18f5edd4e484341d}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Started, message: Started container app, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:51Z", count: 4, type: Normal}
- at: "2026-03-01T12:00:52Z"
  event: {metadata: {name: app.18f5edd51fd31c8f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.7:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:52Z", count: 8, type: Warning}
- at: "2026-03-01T12:00:52Z"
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
      state: {running: {startedAt: "2026-03-01T12:00:51Z"}}
      lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:00:24Z", finishedAt: "2026-03-01T12:00:27Z", containerID: 'containerd://eb75ed79'}}
      ready: false
      restartCount: 3
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://d2e9b925
      started: true
- at: "2026-03-01T12:00:53Z"
  event: {metadata: {name: app.18f5edd51fd31c8f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.7:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:00:53Z", count: 9, type: Warning}
- at: "2026-03-01T12:00:54Z"
  stops: app
- at: "2026-03-01T12:00:55Z"
  event: {metadata: {name: app.18f5edd6d15da26c}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: BackOff, message: Back-off restarting failed container app in pod app_new-image-crash-loop(2bf4499f-3a86-4cbc-aede-064dc5dd4a3d), source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:11Z", lastTimestamp: "2026-03-01T12:00:55Z", count: 4, type: Warning}
- at: "2026-03-01T12:00:55Z"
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
      state: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:00:51Z", finishedAt: "2026-03-01T12:00:54Z", containerID: 'containerd://d2e9b925'}}
      lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:00:24Z", finishedAt: "2026-03-01T12:00:27Z", containerID: 'containerd://eb75ed79'}}
      ready: false
      restartCount: 3
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://d2e9b925
      started: false
- at: "2026-03-01T12:01:09Z"
  event: {metadata: {name: app.18f5edd6d15da26c}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: BackOff, message: Back-off restarting failed container app in pod app_new-image-crash-loop(2bf4499f-3a86-4cbc-aede-064dc5dd4a3d), source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:11Z", lastTimestamp: "2026-03-01T12:01:09Z", count: 5, type: Warning}
  leaseRenewed: "2026-03-01T12:01:08Z"
- at: "2026-03-01T12:01:09Z"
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
      state: {waiting: {reason: CrashLoopBackOff, message: back-off 40s restarting failed container=app pod=app_new-image-crash-loop(2bf4499f-3a86-4cbc-aede-064dc5dd4a3d)}}
      lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:00:51Z", finishedAt: "2026-03-01T12:00:54Z", containerID: 'containerd://d2e9b925'}}
      ready: false
      restartCount: 3
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://d2e9b925
      started: false
- at: "2026-03-01T12:01:09Z"
  action: set image app=busybox:2
- at: "2026-03-01T12:01:10Z"
  event: {metadata: {name: app.18f5ede48aec61a2}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Pulled, message: 'Container image "busybox:2" already present on machine', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:01:10Z", lastTimestamp: "2026-03-01T12:01:10Z", count: 1, type: Normal}
- at: "2026-03-01T12:01:10Z"
  event: {metadata: {name: app.18f5edd4c81db74f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Created, message: 'Created container: app', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:01:10Z", count: 5, type: Normal}
- at: "2026-03-01T12:01:10Z"
  starts: app
- at: "2026-03-01T12:01:10Z"
  event: {metadata: {name: app.18f5edd4e484341d}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Started, message: Started container app, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:01:10Z", count: 5, type: Normal}
- at: "2026-03-01T12:01:10Z"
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
      state: {running: {startedAt: "2026-03-01T12:01:10Z"}}
      lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:00:51Z", finishedAt: "2026-03-01T12:00:54Z", containerID: 'containerd://d2e9b925'}}
      ready: false
      restartCount: 4
      image: docker.io/library/busybox:2
      imageID: sha256:3b55e7d8
      containerID: containerd://42f91139
      started: true
- at: "2026-03-01T12:01:10Z"
  event: {metadata: {name: app.18f5edd51fd31c8f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.7:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:01:10Z", count: 10, type: Warning}
- at: "2026-03-01T12:01:11Z"
  event: {metadata: {name: app.18f5edd51fd31c8f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.7:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:01:11Z", count: 11, type: Warning}
- at: "2026-03-01T12:01:13Z"
  stops: app
- at: "2026-03-01T12:01:14Z"
  event: {metadata: {name: app.18f5edd6d15da26c}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: BackOff, message: Back-off restarting failed container app in pod app_new-image-crash-loop(2bf4499f-3a86-4cbc-aede-064dc5dd4a3d), source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:11Z", lastTimestamp: "2026-03-01T12:01:14Z", count: 6, type: Warning}
- at: "2026-03-01T12:01:14Z"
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
      state: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:01:10Z", finishedAt: "2026-03-01T12:01:13Z", containerID: 'containerd://42f91139'}}
      lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:00:51Z", finishedAt: "2026-03-01T12:00:54Z", containerID: 'containerd://d2e9b925'}}
      ready: false
      restartCount: 4
      image: docker.io/library/busybox:2
      imageID: sha256:3b55e7d8
      containerID: containerd://42f91139
      started: false
- at: "2026-03-01T12:01:26Z"
  event: {metadata: {name: app.18f5ede48aec61a2}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Pulled, message: 'Container image "busybox:2" already present on machine', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:01:10Z", lastTimestamp: "2026-03-01T12:01:26Z", count: 2, type: Normal}
  leaseRenewed: "2026-03-01T12:01:19Z"
- at: "2026-03-01T12:01:26Z"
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
      state: {waiting: {reason: CrashLoopBackOff, message: back-off 10s restarting failed container=app pod=app_new-image-crash-loop(2bf4499f-3a86-4cbc-aede-064dc5dd4a3d)}}
      lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:01:10Z", finishedAt: "2026-03-01T12:01:13Z", containerID: 'containerd://42f91139'}}
      ready: false
      restartCount: 4
      image: docker.io/library/busybox:2
      imageID: sha256:3b55e7d8
      containerID: containerd://42f91139
      started: false
- at: "2026-03-01T12:01:26Z"
  event: {metadata: {name: app.18f5edd4c81db74f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Created, message: 'Created container: app', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:01:26Z", count: 6, type: Normal}
- at: "2026-03-01T12:01:26Z"
  starts: app
- at: "2026-03-01T12:01:26Z"
  event: {metadata: {name: app.18f5edd4e484341d}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Started, message: Started container app, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:01:26Z", count: 6, type: Normal}
- at: "2026-03-01T12:01:26Z"
  event: {metadata: {name: app.18f5edd51fd31c8f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.7:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:01:26Z", count: 12, type: Warning}
- at: "2026-03-01T12:01:26Z"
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
      state: {running: {startedAt: "2026-03-01T12:01:26Z"}}
      lastState: {terminated: {exitCode: 1, reason: Error, startedAt: "2026-03-01T12:01:10Z", finishedAt: "2026-03-01T12:01:13Z", containerID: 'containerd://42f91139'}}
      ready: false
      restartCount: 5
      image: docker.io/library/busybox:2
      imageID: sha256:3b55e7d8
      containerID: containerd://300775d4
      started: true
- at: "2026-03-01T12:01:27Z"
  event: {metadata: {name: app.18f5edd51fd31c8f}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.7:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:03Z", lastTimestamp: "2026-03-01T12:01:27Z", count: 13, type: Warning}
- at: "2026-03-01T12:01:29Z"
  action: the scene ends
