# Helm creates a Service before the Deployment that it selects.
# why: service/web
# state: on its way
# reason: ServiceSelectsNoPods
# blames: service/web
# first: web
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Service
  metadata: {name: web, namespace: shop, creationTimestamp: 2026-09-14T02:29:58Z}
  spec: {selector: {app: web}, ports: [{port: 80}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: db-0, namespace: shop, labels: {role: database}, creationTimestamp: 2026-09-14T01:00:00Z}
  spec: {nodeName: node-1, containers: [{name: db, image: registry.example.com/shop/db:1}]}
  status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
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
