# What the operator may do. Bind it to the service account that it runs as.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: apps
rules:
- apiGroups: [example.com] # patch is for the annotation with the revision
  resources: [apps]
  verbs: [get, list, watch, patch]
- apiGroups: [example.com]
  resources: [apps/status, apps/finalizers]
  verbs: [update]
- apiGroups: [apps]
  resources: [replicasets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get, list, watch, create, delete]
- apiGroups: [""]
  resources: [pods, secrets]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
- apiGroups: [coordination.k8s.io] # a Role in the namespace of the operator is enough
  resources: [leases]
  verbs: [get, create, update]
