# An APIService is not available until the pods of its release are ready.
# why: apiservice/v1beta1.metrics.k8s.io
# state: on its way
# reason: ResourceNotReady
# blames: apiservice/v1beta1.metrics.k8s.io
# first: is not Available
apiVersion: v1
kind: List
items:
- apiVersion: apiregistration.k8s.io/v1
  kind: APIService
  metadata: {name: v1beta1.metrics.k8s.io, creationTimestamp: 2026-09-14T02:28:30Z}
  status:
    conditions:
    - {type: Available, status: 'False', reason: MissingEndpoints, lastTransitionTime: 2026-09-14T02:28:30Z}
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
