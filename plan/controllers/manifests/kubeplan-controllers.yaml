# Runs kubeplan-controllers in a cluster: two replicas, one of which is the leader.
# 1. Disable the workload controllers in kube-controller-manager. Keep the names that its flag
#    already has. With kubeadm, the result is:
#      --controllers=*,bootstrapsigner,tokencleaner,-replicaset-controller,-deployment-controller,-daemonset-controller,-statefulset-controller,-job-controller,-cronjob-controller
# 2. Apply this manifest.
# 3. No controller creates the pods of this Deployment yet. Run the program outside of the cluster
#    until the pods are ready. Do the same if all pods of this Deployment are ever lost:
#      go run ./cmd/kubeplan-controllers --kubeconfig ~/.kube/config
# For a dry run, skip steps 1 and 3, and add --dry-run to args.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kubeplan-controllers
  namespace: kube-system
spec:
  replicas: 2
  selector: {matchLabels: {app: kubeplan-controllers}}
  template:
    metadata: {labels: {app: kubeplan-controllers}}
    spec:
      serviceAccountName: kubeplan-controllers
      priorityClassName: system-cluster-critical
      containers:
      - name: kubeplan-controllers
        image: kubeplan-controllers:dev
        imagePullPolicy: IfNotPresent
        args: []
        ports: [{name: metrics, containerPort: 8080}]
        # /healthz fails if one kind has stopped. A restart would interrupt the other kinds, too.
        readinessProbe: {httpGet: {path: /healthz, port: 8081}}
        livenessProbe: {httpGet: {path: /healthz/ping, port: 8081}}
        resources: {requests: {cpu: 100m, memory: 100Mi}}
        securityContext: {runAsNonRoot: true, readOnlyRootFilesystem: true, allowPrivilegeEscalation: false}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kubeplan-controllers
  namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubeplan-controllers
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubeplan-controllers}
subjects: [{kind: ServiceAccount, name: kubeplan-controllers, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubeplan-controllers
rules:
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [persistentvolumes]
  verbs: [get, list, watch, patch] # the policy bindClaims reserves a volume with a patch
- apiGroups: [""]
  resources: [pods, persistentvolumeclaims]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [apps]
  resources: [controllerrevisions, replicasets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [apps]
  resources: [deployments, daemonsets, statefulsets]
  verbs: [get, list, watch]
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [batch]
  resources: [cronjobs]
  verbs: [get, list, watch]
- apiGroups: [apps, batch]
  resources: [replicasets/status, deployments/status, daemonsets/status, statefulsets/status, jobs/status, cronjobs/status]
  verbs: [update]
- apiGroups: ["", apps, batch] # for owner references that block the deletion of the owner
  resources: [pods/finalizers, replicasets/finalizers, deployments/finalizers, daemonsets/finalizers, statefulsets/finalizers, jobs/finalizers, cronjobs/finalizers]
  verbs: [update]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, create, update]
- apiGroups: [lifecycle.k8s.io] # for the policy surgeOnDrain, if the cluster has this API
  resources: [evictionrequests]
  verbs: [get, list, watch]
