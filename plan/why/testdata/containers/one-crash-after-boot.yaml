# After each boot of the node, one container fails once. Only the other pods show the boot.
# why: deploy/panel
# state: done
# needs: pods
apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations: {deployment.kubernetes.io/revision: '1'}
    creationTimestamp: '2026-10-21T10:00:00Z'
    generation: 1
    name: dns
    namespace: app
    uid: 6547ff87-8c02-55f9-a652-189ec786c3e2
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels: {app: dns}
    strategy:
      rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
      type: RollingUpdate
    template:
      metadata:
        labels: {app: dns}
      spec:
        containers:
        - image: registry.example.com/dns:1.0
          imagePullPolicy: IfNotPresent
          name: dns
          ports:
          - {containerPort: 8080, protocol: TCP}
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 1
    conditions:
    - {lastTransitionTime: '2026-11-20T09:58:55Z', lastUpdateTime: '2026-11-20T09:58:55Z', message: Deployment has
        minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
    - {lastTransitionTime: '2026-11-20T09:58:55Z', lastUpdateTime: '2026-11-20T09:58:55Z', message: ReplicaSet "dns-ps897cwpcr"
        has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations: {deployment.kubernetes.io/desired-replicas: '1', deployment.kubernetes.io/max-replicas: '2', deployment.kubernetes.io/revision: '1'}
    creationTimestamp: '2026-10-21T10:00:00Z'
    generation: 1
    labels: {app: dns, pod-template-hash: ps897cwpcr}
    name: dns-ps897cwpcr
    namespace: app
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: Deployment, name: dns, uid: 6547ff87-8c02-55f9-a652-189ec786c3e2}
    uid: e51e4ac4-e677-5317-a499-a0f0b26b8a9c
  spec:
    replicas: 1
    selector:
      matchLabels: {app: dns, pod-template-hash: ps897cwpcr}
    template:
      metadata:
        labels: {app: dns, pod-template-hash: ps897cwpcr}
      spec:
        containers:
        - image: registry.example.com/dns:1.0
          imagePullPolicy: IfNotPresent
          name: dns
          ports:
          - {containerPort: 8080, protocol: TCP}
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        terminationGracePeriodSeconds: 30
  status: {availableReplicas: 1, fullyLabeledReplicas: 1, observedGeneration: 1, readyReplicas: 1, replicas: 1}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-10-21T10:00:00Z'
    labels: {app: dns, pod-template-hash: ps897cwpcr}
    name: dns-ps897cwpcr-6krgp
    namespace: app
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: ReplicaSet, name: dns-ps897cwpcr, uid: e51e4ac4-e677-5317-a499-a0f0b26b8a9c}
    uid: e15c985c-f292-540d-ba42-787333669f57
  spec:
    containers:
    - image: registry.example.com/dns:1.0
      imagePullPolicy: IfNotPresent
      name: dns
      ports:
      - {containerPort: 8080, protocol: TCP}
    dnsPolicy: ClusterFirst
    nodeName: n1
    restartPolicy: Always
    schedulerName: default-scheduler
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
  status:
    conditions:
    - {lastTransitionTime: '2026-10-21T10:00:00Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-10-21T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-11-20T09:58:55Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-11-20T09:58:55Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-10-21T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: registry.example.com/dns:1.0
      lastState:
        terminated: {exitCode: 255, finishedAt: '2026-11-20T09:58:40Z', reason: Unknown, startedAt: '2026-11-19T10:00:00Z'}
      name: dns
      ready: true
      restartCount: 6
      started: true
      state:
        running: {startedAt: '2026-11-20T09:58:50Z'}
    hostIP: 192.0.2.1
    phase: Running
    podIP: 10.244.0.11
    startTime: '2026-10-21T10:00:00Z'
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations: {deployment.kubernetes.io/revision: '1'}
    creationTimestamp: '2026-10-21T10:00:00Z'
    generation: 1
    name: proxy
    namespace: app
    uid: 340622d9-4f36-5e5b-988a-a63abdc486e7
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels: {app: proxy}
    strategy:
      rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
      type: RollingUpdate
    template:
      metadata:
        labels: {app: proxy}
      spec:
        containers:
        - image: registry.example.com/proxy:1.0
          imagePullPolicy: IfNotPresent
          name: proxy
          ports:
          - {containerPort: 8080, protocol: TCP}
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 1
    conditions:
    - {lastTransitionTime: '2026-11-20T09:58:55Z', lastUpdateTime: '2026-11-20T09:58:55Z', message: Deployment has
        minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
    - {lastTransitionTime: '2026-11-20T09:58:55Z', lastUpdateTime: '2026-11-20T09:58:55Z', message: ReplicaSet "proxy-tvmv8bh24k"
        has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations: {deployment.kubernetes.io/desired-replicas: '1', deployment.kubernetes.io/max-replicas: '2', deployment.kubernetes.io/revision: '1'}
    creationTimestamp: '2026-10-21T10:00:00Z'
    generation: 1
    labels: {app: proxy, pod-template-hash: tvmv8bh24k}
    name: proxy-tvmv8bh24k
    namespace: app
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: Deployment, name: proxy, uid: 340622d9-4f36-5e5b-988a-a63abdc486e7}
    uid: d539a5e5-0a21-5d94-8e48-399c5de5da24
  spec:
    replicas: 1
    selector:
      matchLabels: {app: proxy, pod-template-hash: tvmv8bh24k}
    template:
      metadata:
        labels: {app: proxy, pod-template-hash: tvmv8bh24k}
      spec:
        containers:
        - image: registry.example.com/proxy:1.0
          imagePullPolicy: IfNotPresent
          name: proxy
          ports:
          - {containerPort: 8080, protocol: TCP}
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        terminationGracePeriodSeconds: 30
  status: {availableReplicas: 1, fullyLabeledReplicas: 1, observedGeneration: 1, readyReplicas: 1, replicas: 1}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-10-21T10:00:00Z'
    labels: {app: proxy, pod-template-hash: tvmv8bh24k}
    name: proxy-tvmv8bh24k-6xxwp
    namespace: app
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: ReplicaSet, name: proxy-tvmv8bh24k, uid: d539a5e5-0a21-5d94-8e48-399c5de5da24}
    uid: 2e323927-4ae2-52fc-9dc2-9e099217bfbe
  spec:
    containers:
    - image: registry.example.com/proxy:1.0
      imagePullPolicy: IfNotPresent
      name: proxy
      ports:
      - {containerPort: 8080, protocol: TCP}
    dnsPolicy: ClusterFirst
    nodeName: n1
    restartPolicy: Always
    schedulerName: default-scheduler
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
  status:
    conditions:
    - {lastTransitionTime: '2026-10-21T10:00:00Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-10-21T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-11-20T09:58:55Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-11-20T09:58:55Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-10-21T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: registry.example.com/proxy:1.0
      lastState:
        terminated: {exitCode: 255, finishedAt: '2026-11-20T09:58:40Z', reason: Unknown, startedAt: '2026-11-19T10:00:00Z'}
      name: proxy
      ready: true
      restartCount: 6
      started: true
      state:
        running: {startedAt: '2026-11-20T09:58:50Z'}
    hostIP: 192.0.2.1
    phase: Running
    podIP: 10.244.0.12
    startTime: '2026-10-21T10:00:00Z'
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations: {deployment.kubernetes.io/revision: '1'}
    creationTimestamp: '2026-10-21T10:00:00Z'
    generation: 1
    name: panel
    namespace: app
    uid: 70fc364a-8fd1-5208-a0e1-69baba51b12a
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels: {app: panel}
    strategy:
      rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
      type: RollingUpdate
    template:
      metadata:
        labels: {app: panel}
      spec:
        containers:
        - image: registry.example.com/panel:1.0
          imagePullPolicy: IfNotPresent
          name: panel
          ports:
          - {containerPort: 8080, protocol: TCP}
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 1
    conditions:
    - {lastTransitionTime: '2026-11-20T09:59:41Z', lastUpdateTime: '2026-11-20T09:59:41Z', message: Deployment has
        minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
    - {lastTransitionTime: '2026-11-20T09:59:41Z', lastUpdateTime: '2026-11-20T09:59:41Z', message: ReplicaSet "panel-66bhtclgpr"
        has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations: {deployment.kubernetes.io/desired-replicas: '1', deployment.kubernetes.io/max-replicas: '2', deployment.kubernetes.io/revision: '1'}
    creationTimestamp: '2026-10-21T10:00:00Z'
    generation: 1
    labels: {app: panel, pod-template-hash: 66bhtclgpr}
    name: panel-66bhtclgpr
    namespace: app
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: Deployment, name: panel, uid: 70fc364a-8fd1-5208-a0e1-69baba51b12a}
    uid: 6f28f363-9f49-5801-9bfc-e271a6e4badc
  spec:
    replicas: 1
    selector:
      matchLabels: {app: panel, pod-template-hash: 66bhtclgpr}
    template:
      metadata:
        labels: {app: panel, pod-template-hash: 66bhtclgpr}
      spec:
        containers:
        - image: registry.example.com/panel:1.0
          imagePullPolicy: IfNotPresent
          name: panel
          ports:
          - {containerPort: 8080, protocol: TCP}
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        terminationGracePeriodSeconds: 30
  status: {availableReplicas: 1, fullyLabeledReplicas: 1, observedGeneration: 1, readyReplicas: 1, replicas: 1}
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-10-21T10:00:00Z'
    labels: {app: panel, pod-template-hash: 66bhtclgpr}
    name: panel-66bhtclgpr-wwq6v
    namespace: app
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: ReplicaSet, name: panel-66bhtclgpr, uid: 6f28f363-9f49-5801-9bfc-e271a6e4badc}
    uid: d5dcd674-de51-55d9-a703-8d27431cece9
  spec:
    containers:
    - image: registry.example.com/panel:1.0
      imagePullPolicy: IfNotPresent
      name: panel
      ports:
      - {containerPort: 8080, protocol: TCP}
    dnsPolicy: ClusterFirst
    nodeName: n1
    restartPolicy: Always
    schedulerName: default-scheduler
    terminationGracePeriodSeconds: 30
    tolerations:
    - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
    - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
  status:
    conditions:
    - {lastTransitionTime: '2026-10-21T10:00:00Z', status: 'True', type: PodReadyToStartContainers}
    - {lastTransitionTime: '2026-10-21T10:00:00Z', status: 'True', type: Initialized}
    - {lastTransitionTime: '2026-11-20T09:59:41Z', status: 'True', type: Ready}
    - {lastTransitionTime: '2026-11-20T09:59:41Z', status: 'True', type: ContainersReady}
    - {lastTransitionTime: '2026-10-21T10:00:00Z', status: 'True', type: PodScheduled}
    containerStatuses:
    - image: registry.example.com/panel:1.0
      lastState:
        terminated: {exitCode: 1, finishedAt: '2026-11-20T09:59:22Z', reason: Error, startedAt: '2026-11-20T09:58:50Z'}
      name: panel
      ready: true
      restartCount: 12
      started: true
      state:
        running: {startedAt: '2026-11-20T09:59:40Z'}
    hostIP: 192.0.2.1
    phase: Running
    podIP: 10.244.0.13
    startTime: '2026-10-21T10:00:00Z'
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {name: clock, namespace: default, uid: clock, creationTimestamp: '2026-11-20T10:00:00Z'}
  spec: {renewTime: '2026-11-20T10:00:00.000000Z'}
