# What the operator may do in its namespace. Bind the Role to the service account that it runs as.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: databases
rules:
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [pods]
  verbs: [list, watch, delete, patch] # patch asks the leader to step down
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get, list, watch, patch]
- apiGroups: [coordination.k8s.io] # for leader election
  resources: [leases]
  verbs: [get, create, update]
- apiGroups: [""] # for leader election
  resources: [events]
  verbs: [create]
