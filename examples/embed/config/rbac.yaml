# What the operator may do. Bind it to the service account that it runs as.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: databases
rules:
- apiGroups: [example.com]
  resources: [databases]
  verbs: [get, list, watch]
- apiGroups: [example.com]
  resources: [databases/status]
  verbs: [update]
- apiGroups: [example.com] # for owner references that block the deletion of a Database
  resources: [databases/finalizers]
  verbs: [update]
- apiGroups: [""]
  resources: [pods, persistentvolumeclaims]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [""] # optional, and not possible in a Role: for a warning if two volumes share a directory
  resources: [persistentvolumes]
  verbs: [get, list, watch, patch] # only the policy bindClaims needs patch
- apiGroups: [apps]
  resources: [controllerrevisions]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
