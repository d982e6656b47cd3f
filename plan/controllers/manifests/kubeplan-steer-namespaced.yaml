# Runs "kubeplan-controllers --steer" in one namespace, with no permission outside of it:
#
#   kubectl -n NAMESPACE apply -f kubeplan-steer-namespaced.yaml
#
# It replaces the outdated pods of each StatefulSet there that has the annotation kubeplan.io/steer.
# No other installation may steer the same namespace.
#
# To steer a further namespace, add it to --namespaces. Create the Role and the RoleBinding
# kubeplan-steer there, too, and give the subject the namespace of the ServiceAccount. If that
# namespace is deleted, the program logs it, and keeps steering the others.
#
# To steer DaemonSets, the program also has to read nodes, which no Role can grant:
#
#   kubectl create clusterrole kubeplan-steer-nodes --verb=get,list,watch --resource=nodes
#   kubectl create clusterrolebinding kubeplan-steer-nodes --clusterrole=kubeplan-steer-nodes \
#     --serviceaccount=NAMESPACE:kubeplan-steer
#   kubectl -n NAMESPACE rollout restart deployment kubeplan-steer
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kubeplan-steer
spec:
  replicas: 2 # one is active
  selector: {matchLabels: {app: kubeplan-steer}}
  template:
    metadata:
      labels: {app: kubeplan-steer}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "8080"}
    spec:
      serviceAccountName: kubeplan-steer
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution: # a cluster may have only one node
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {app: kubeplan-steer}}
              matchLabelKeys: [pod-template-hash] # the old pods of an upgrade do not count
      containers:
      - name: kubeplan-steer
        image: kubeplan-controllers:dev
        imagePullPolicy: IfNotPresent
        args: [--steer, --namespaces=$(NAMESPACE), --leader-elect-resource-namespace=$(NAMESPACE)]
        env: [{name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}]
        ports: [{name: metrics, containerPort: 8080}]
        livenessProbe: {httpGet: {path: /healthz, port: 8081}}
        resources:
          requests: {cpu: 10m, memory: 64Mi}
          # A ResourceQuota on limits refuses a pod without them. docs/limits.md has the memory for each pod.
          limits: {cpu: 500m, memory: 512Mi}
        securityContext:
          runAsNonRoot: true
          readOnlyRootFilesystem: true
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kubeplan-steer
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubeplan-steer
rules:
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [pods]
  verbs: [list, watch, delete]
- apiGroups: [""] # to check that the deletion of a pod deletes no claim
  resources: [persistentvolumeclaims]
  verbs: [get]
- apiGroups: [apps] # only for DaemonSets
  resources: [daemonsets, controllerrevisions]
  verbs: [get, list, watch]
- apiGroups: [""] # only for annotations with evict: true
  resources: [pods/eviction]
  verbs: [create]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubeplan-steer
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: kubeplan-steer}
subjects: [{kind: ServiceAccount, name: kubeplan-steer}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubeplan-steer-lease
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create] # a rule for this verb cannot name the object
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [kubeplan-steer]
  verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubeplan-steer-lease
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: kubeplan-steer-lease}
subjects: [{kind: ServiceAccount, name: kubeplan-steer}]
