# The label of the namespace has changed since the pod was refused.
# why: ds/agent
# state: on its way
# reason: PodSecurityViolated
# blames: ds/agent
# first: baseline refused; now enforces privileged
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Namespace
  metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: privileged}}
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: agent, namespace: shop, uid: ds-agent, creationTimestamp: 2026-09-14T02:27:00Z}
  spec:
    selector: {matchLabels: {app: agent}}
    template:
      metadata: {labels: {app: agent}}
      spec: {hostPID: true, containers: [{name: agent, image: registry.example.com/shop/agent:1}]}
  status: {desiredNumberScheduled: 1, numberUnavailable: 1}
- apiVersion: v1
  kind: Event
  metadata: {name: agent.96f0, namespace: shop}
  involvedObject: {kind: DaemonSet, name: agent, uid: ds-agent, namespace: shop}
  type: Warning
  reason: FailedCreate
  message: >-
    Error creating: pods "agent-x2k4p" is forbidden: violates PodSecurity "baseline:latest": host
    namespaces (hostPID=true)
  firstTimestamp: 2026-09-14T02:27:00Z
  lastTimestamp: 2026-09-14T02:29:40Z
  count: 15
- apiVersion: v1
  kind: Node
  metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1, kubernetes.io/arch: amd64}}
  status:
    allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
    conditions:
    - type: Ready
      status: 'True'
      reason: KubeletReady
      lastHeartbeatTime: 2026-09-14T02:30:00Z
      lastTransitionTime: 2026-06-16T02:30:00Z
