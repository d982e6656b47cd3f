scene: A sidecar and an init container that has ended get a new image.
kubelet: v1.34.3
recovers: false
pod:
  metadata: {name: app, namespace: new-image-sidecar, uid: f5306aa8-248a-43e4-a989-d7a7d6217740, creationTimestamp: "2026-03-01T12:00:00Z"}
  spec:
    volumes: [{name: pipes, hostPath: {path: /shared/new-image-sidecar}}]
    initContainers:
    - name: init
      image: busybox:2
      command: [sh, -c]
      args: [exec 3>/pipes/init; sleep 1]
      volumeMounts: [{name: pipes, mountPath: /pipes}]
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      imagePullPolicy: IfNotPresent
    - name: sidecar
      image: busybox:2
      command: [sh, -c]
      args: [exec 3>/pipes/sidecar; trap exit TERM; sleep 3; httpd -p 80; sleep infinity & wait]
      restartPolicy: Always
      volumeMounts: [{name: pipes, mountPath: /pipes}]
      readinessProbe: {tcpSocket: {port: 80}, timeoutSeconds: 1, periodSeconds: 5, successThreshold: 1, failureThreshold: 3}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      imagePullPolicy: IfNotPresent
    containers:
    - name: app
      image: busybox:1
      command: [sh, -c]
      args: [exec 3>/pipes/app; sleep infinity]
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
  event: {metadata: {name: app.18f5edd460f397d8}, reason: Scheduled, message: Successfully assigned new-image-sidecar/app to node-1, type: Normal, eventTime: "2026-03-01T12:00:00.619794Z", action: Binding}
- at: "2026-03-01T12:00:00Z"
  status:
    phase: Pending
    conditions:
    - {type: PodReadyToStartContainers, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z"}
    - {type: Initialized, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotInitialized, message: 'containers with incomplete status: [init sidecar]'}
    - {type: Ready, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotReady, message: 'containers with unready status: [sidecar app]'}
    - {type: ContainersReady, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotReady, message: 'containers with unready status: [sidecar app]'}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    initContainerStatuses:
    - name: init
      state: {waiting: {reason: PodInitializing}}
      ready: false
      restartCount: 0
      image: busybox:1
      started: false
    - name: sidecar
      state: {waiting: {reason: PodInitializing}}
      ready: false
      restartCount: 0
      image: busybox:1
      started: false
    containerStatuses:
    - name: app
      state: {waiting: {reason: PodInitializing}}
      ready: false
      restartCount: 0
      image: busybox:1
      started: false
- at: "2026-03-01T12:00:02Z"
  event: {metadata: {name: app.18f5edd4bbcf5365}, involvedObject: {fieldPath: 'spec.initContainers{init}'}, reason: Pulled, message: 'Container image "busybox:1" already present on machine', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:02Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:02Z"
  event: {metadata: {name: app.18f5edd4c588bd20}, involvedObject: {fieldPath: 'spec.initContainers{init}'}, reason: Created, message: 'Created container: init', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:02Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:02Z"
  starts: init
- at: "2026-03-01T12:00:02Z"
  event: {metadata: {name: app.18f5edd4e5047ccc}, involvedObject: {fieldPath: 'spec.initContainers{init}'}, reason: Started, message: Started container init, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:02Z", lastTimestamp: "2026-03-01T12:00:02Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:03Z"
  stops: init
- at: "2026-03-01T12:00:04Z"
  status:
    phase: Pending
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotInitialized, message: 'containers with incomplete status: [init sidecar]'}
    - {type: Ready, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotReady, message: 'containers with unready status: [sidecar app]'}
    - {type: ContainersReady, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotReady, message: 'containers with unready status: [sidecar app]'}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    initContainerStatuses:
    - name: init
      state: {running: {startedAt: "2026-03-01T12:00:02Z"}}
      ready: false
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://e25f162c
      started: true
    - name: sidecar
      state: {waiting: {reason: PodInitializing}}
      ready: false
      restartCount: 0
      image: busybox:1
      started: false
    containerStatuses:
    - name: app
      state: {waiting: {reason: PodInitializing}}
      ready: false
      restartCount: 0
      image: busybox:1
      started: false
- at: "2026-03-01T12:00:04Z"
  status:
    phase: Pending
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotInitialized, message: 'containers with incomplete status: [sidecar]'}
    - {type: Ready, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotReady, message: 'containers with unready status: [sidecar app]'}
    - {type: ContainersReady, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotReady, message: 'containers with unready status: [sidecar app]'}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    initContainerStatuses:
    - name: init
      state: {terminated: {exitCode: 0, reason: Completed, startedAt: "2026-03-01T12:00:02Z", finishedAt: "2026-03-01T12:00:03Z", containerID: 'containerd://e25f162c'}}
      ready: true
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://e25f162c
      started: false
    - name: sidecar
      state: {waiting: {reason: PodInitializing}}
      ready: false
      restartCount: 0
      image: busybox:1
      started: false
    containerStatuses:
    - name: app
      state: {waiting: {reason: PodInitializing}}
      ready: false
      restartCount: 0
      image: busybox:1
      started: false
- at: "2026-03-01T12:00:04Z"
  event: {metadata: {name: app.18f5edd55eb9de49}, involvedObject: {fieldPath: 'spec.initContainers{sidecar}'}, reason: Pulled, message: 'Container image "busybox:1" already present on machine', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:04Z", lastTimestamp: "2026-03-01T12:00:04Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:05Z"
  event: {metadata: {name: app.18f5edd564058f28}, involvedObject: {fieldPath: 'spec.initContainers{sidecar}'}, reason: Created, message: 'Created container: sidecar', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:04Z", lastTimestamp: "2026-03-01T12:00:04Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:05Z"
  starts: sidecar
- at: "2026-03-01T12:00:05Z"
  event: {metadata: {name: app.18f5edd573d3ab4d}, involvedObject: {fieldPath: 'spec.initContainers{sidecar}'}, reason: Started, message: Started container sidecar, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:05Z", lastTimestamp: "2026-03-01T12:00:05Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:05Z"
  event: {metadata: {name: app.18f5edd5998b9e2e}, involvedObject: {fieldPath: 'spec.initContainers{sidecar}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.6:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:05Z", lastTimestamp: "2026-03-01T12:00:05Z", count: 1, type: Warning}
- at: "2026-03-01T12:00:05Z"
  event: {metadata: {name: app.18f5edd59a224073}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Pulled, message: 'Container image "busybox:1" already present on machine', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:05Z", lastTimestamp: "2026-03-01T12:00:05Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:06Z"
  status:
    phase: Pending
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:05Z"}
    - {type: Ready, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotReady, message: 'containers with unready status: [sidecar app]'}
    - {type: ContainersReady, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotReady, message: 'containers with unready status: [sidecar app]'}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    initContainerStatuses:
    - name: init
      state: {terminated: {exitCode: 0, reason: Completed, startedAt: "2026-03-01T12:00:02Z", finishedAt: "2026-03-01T12:00:03Z", containerID: 'containerd://e25f162c'}}
      ready: true
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://e25f162c
      started: false
    - name: sidecar
      state: {running: {startedAt: "2026-03-01T12:00:05Z"}}
      ready: false
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://2011e914
      started: true
    containerStatuses:
    - name: app
      state: {waiting: {reason: PodInitializing}}
      ready: false
      restartCount: 0
      image: busybox:1
      started: false
- at: "2026-03-01T12:00:06Z"
  event: {metadata: {name: app.18f5edd5a19804ea}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Created, message: 'Created container: app', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:05Z", lastTimestamp: "2026-03-01T12:00:05Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:06Z"
  starts: app
- at: "2026-03-01T12:00:06Z"
  event: {metadata: {name: app.18f5edd5ad28c9ed}, involvedObject: {fieldPath: 'spec.containers{app}'}, reason: Started, message: Started container app, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:06Z", lastTimestamp: "2026-03-01T12:00:06Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:07Z"
  event: {metadata: {name: app.18f5edd5998b9e2e}, involvedObject: {fieldPath: 'spec.initContainers{sidecar}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.6:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:05Z", lastTimestamp: "2026-03-01T12:00:07Z", count: 2, type: Warning}
- at: "2026-03-01T12:00:07Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:05Z"}
    - {type: Ready, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotReady, message: 'containers with unready status: [sidecar]'}
    - {type: ContainersReady, status: "False", lastTransitionTime: "2026-03-01T12:00:00Z", reason: ContainersNotReady, message: 'containers with unready status: [sidecar]'}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    initContainerStatuses:
    - name: init
      state: {terminated: {exitCode: 0, reason: Completed, startedAt: "2026-03-01T12:00:02Z", finishedAt: "2026-03-01T12:00:03Z", containerID: 'containerd://e25f162c'}}
      ready: true
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://e25f162c
      started: false
    - name: sidecar
      state: {running: {startedAt: "2026-03-01T12:00:05Z"}}
      ready: false
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://2011e914
      started: true
    containerStatuses:
    - name: app
      state: {running: {startedAt: "2026-03-01T12:00:06Z"}}
      ready: true
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://b4184b27
      started: true
- at: "2026-03-01T12:00:08Z"
  event: {metadata: {name: app.18f5edd5998b9e2e}, involvedObject: {fieldPath: 'spec.initContainers{sidecar}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.6:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:05Z", lastTimestamp: "2026-03-01T12:00:08Z", count: 3, type: Warning}
  leaseRenewed: "2026-03-01T12:00:07Z"
- at: "2026-03-01T12:00:13Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:05Z"}
    - {type: Ready, status: "True", lastTransitionTime: "2026-03-01T12:00:13Z"}
    - {type: ContainersReady, status: "True", lastTransitionTime: "2026-03-01T12:00:13Z"}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    initContainerStatuses:
    - name: init
      state: {terminated: {exitCode: 0, reason: Completed, startedAt: "2026-03-01T12:00:02Z", finishedAt: "2026-03-01T12:00:03Z", containerID: 'containerd://e25f162c'}}
      ready: true
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://e25f162c
      started: false
    - name: sidecar
      state: {running: {startedAt: "2026-03-01T12:00:05Z"}}
      ready: true
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://2011e914
      started: true
    containerStatuses:
    - name: app
      state: {running: {startedAt: "2026-03-01T12:00:06Z"}}
      ready: true
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://b4184b27
      started: true
- at: "2026-03-01T12:00:13Z"
  action: set image init=busybox:2 sidecar=busybox:2
- at: "2026-03-01T12:00:13Z"
  event: {metadata: {name: app.18f5edd764732808}, involvedObject: {fieldPath: 'spec.initContainers{sidecar}'}, reason: Killing, message: Init container sidecar definition changed, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:13Z", lastTimestamp: "2026-03-01T12:00:13Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:13Z"
  stops: sidecar
- at: "2026-03-01T12:00:13Z"
  event: {metadata: {name: app.18f5edd77ac34429}, involvedObject: {fieldPath: 'spec.initContainers{sidecar}'}, reason: Pulled, message: 'Container image "busybox:2" already present on machine', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:13Z", lastTimestamp: "2026-03-01T12:00:13Z", count: 1, type: Normal}
- at: "2026-03-01T12:00:14Z"
  event: {metadata: {name: app.18f5edd564058f28}, involvedObject: {fieldPath: 'spec.initContainers{sidecar}'}, reason: Created, message: 'Created container: sidecar', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:04Z", lastTimestamp: "2026-03-01T12:00:13Z", count: 2, type: Normal}
- at: "2026-03-01T12:00:14Z"
  starts: sidecar
- at: "2026-03-01T12:00:14Z"
  event: {metadata: {name: app.18f5edd573d3ab4d}, involvedObject: {fieldPath: 'spec.initContainers{sidecar}'}, reason: Started, message: Started container sidecar, source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:05Z", lastTimestamp: "2026-03-01T12:00:14Z", count: 2, type: Normal}
- at: "2026-03-01T12:00:15Z"
  event: {metadata: {name: app.18f5edd5998b9e2e}, involvedObject: {fieldPath: 'spec.initContainers{sidecar}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.6:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:05Z", lastTimestamp: "2026-03-01T12:00:15Z", count: 4, type: Warning}
- at: "2026-03-01T12:00:15Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:05Z"}
    - {type: Ready, status: "False", lastTransitionTime: "2026-03-01T12:00:15Z", reason: ContainersNotReady, message: 'containers with unready status: [sidecar]'}
    - {type: ContainersReady, status: "False", lastTransitionTime: "2026-03-01T12:00:15Z", reason: ContainersNotReady, message: 'containers with unready status: [sidecar]'}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    initContainerStatuses:
    - name: init
      state: {terminated: {exitCode: 0, reason: Completed, startedAt: "2026-03-01T12:00:02Z", finishedAt: "2026-03-01T12:00:03Z", containerID: 'containerd://e25f162c'}}
      ready: true
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://e25f162c
      started: false
    - name: sidecar
      state: {running: {startedAt: "2026-03-01T12:00:14Z"}}
      lastState: {terminated: {exitCode: 143, reason: Error, startedAt: "2026-03-01T12:00:05Z", finishedAt: "2026-03-01T12:00:13Z", containerID: 'containerd://2011e914'}}
      ready: false
      restartCount: 1
      image: docker.io/library/busybox:2
      imageID: sha256:3b55e7d8
      containerID: containerd://86226757
      started: true
    containerStatuses:
    - name: app
      state: {running: {startedAt: "2026-03-01T12:00:06Z"}}
      ready: true
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://b4184b27
      started: true
- at: "2026-03-01T12:00:16Z"
  event: {metadata: {name: app.18f5edd5998b9e2e}, involvedObject: {fieldPath: 'spec.initContainers{sidecar}'}, reason: Unhealthy, message: 'Readiness probe failed: dial tcp 10.244.1.6:80: connect: connection refused', source: {component: kubelet, host: node-1}, firstTimestamp: "2026-03-01T12:00:05Z", lastTimestamp: "2026-03-01T12:00:16Z", count: 5, type: Warning}
- at: "2026-03-01T12:00:21Z"
  status:
    phase: Running
    conditions:
    - {type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-03-01T12:00:03Z"}
    - {type: Initialized, status: "True", lastTransitionTime: "2026-03-01T12:00:05Z"}
    - {type: Ready, status: "True", lastTransitionTime: "2026-03-01T12:00:21Z"}
    - {type: ContainersReady, status: "True", lastTransitionTime: "2026-03-01T12:00:21Z"}
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-01T12:00:00Z"}
    startTime: "2026-03-01T12:00:00Z"
    initContainerStatuses:
    - name: init
      state: {terminated: {exitCode: 0, reason: Completed, startedAt: "2026-03-01T12:00:02Z", finishedAt: "2026-03-01T12:00:03Z", containerID: 'containerd://e25f162c'}}
      ready: true
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://e25f162c
      started: false
    - name: sidecar
      state: {running: {startedAt: "2026-03-01T12:00:14Z"}}
      lastState: {terminated: {exitCode: 143, reason: Error, startedAt: "2026-03-01T12:00:05Z", finishedAt: "2026-03-01T12:00:13Z", containerID: 'containerd://2011e914'}}
      ready: true
      restartCount: 1
      image: docker.io/library/busybox:2
      imageID: sha256:3b55e7d8
      containerID: containerd://86226757
      started: true
    containerStatuses:
    - name: app
      state: {running: {startedAt: "2026-03-01T12:00:06Z"}}
      ready: true
      restartCount: 0
      image: docker.io/library/busybox:1
      imageID: sha256:119d9cdb
      containerID: containerd://b4184b27
      started: true
  leaseRenewed: "2026-03-01T12:00:17Z"
- at: "2026-03-01T12:00:23Z"
  action: the scene ends
