# Three PostgreSQL pods under Patroni, which "kubeplan-controllers --steer" updates. A test applies
# this file on real kubelets, with Patroni 3.0.2 and PostgreSQL 15. docs/steering.md has the steps.
#
# Set the image and the probe below, and create the passwords first:
#
#   kubectl create secret generic pg --from-literal=superuser="$(openssl rand -hex 16)" \
#     --from-literal=replication="$(openssl rand -hex 16)" --from-literal=api="$(openssl rand -hex 16)"
#
# The file sets up no backups and no TLS. Replication is asynchronous, so a crash of the leader can
# lose its last writes.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pg
  annotations:
    # Patroni labels its leader: with role=master before version 4, and then with role=primary. The
    # leader is replaced last, so that a release costs only one failover.
    kubeplan.io/steer: "{updateLast: 'role in (master,primary)'}"
spec:
  replicas: 3
  serviceName: pg
  updateStrategy: {type: OnDelete} # otherwise Kubernetes replaces the pods itself
  minReadySeconds: 30 # a bad release gets this time to fail, before the next pod is deleted
  # After an outage, the only pod that can lead may be pg-2. With OrderedReady, Kubernetes would not
  # create it until pg-0 is ready. This field is immutable.
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: pg}}
  template:
    metadata:
      labels: {app: pg, cluster-name: pg} # Patroni finds its members by both labels
    spec:
      serviceAccountName: pg
      securityContext:
        runAsUser: 999 # the user postgres of your image
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch # PostgreSQL refuses a folder that its group may write
      affinity:
        podAntiAffinity: # the loss of a node costs only one pod
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: pg}}}
      volumes:
      - {name: config, configMap: {name: pg-patroni}}
      containers:
      - name: pg
        image: patroni:1 # your image, with Patroni and the programs of PostgreSQL in its PATH
        command: [patroni, /config/patroni.yaml]
        # The probe has to fail while a replica is behind. Otherwise a release that breaks replication
        # reaches all replicas, and one of them becomes the leader without the latest writes.
        #
        # Patroni 4.1 and later: change the path to /readiness. There, lag=0 fails healthy replicas
        # under load. No test runs the probe for these versions.
        #
        # Patroni before 4.1: keep this path. There, /readiness and lag=1MB pass a replica that does
        # not replicate. So does lag=0 while nobody writes, so keep a client writing during a release.
        readinessProbe:
          httpGet: {port: 8008, path: "/read-only?lag=0"}
          periodSeconds: 2
          timeoutSeconds: 5
        volumeMounts:
        - {name: config, mountPath: /config}
        - {name: data, mountPath: /data}
        env:
        - {name: PATRONI_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: PATRONI_KUBERNETES_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        - {name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: PATRONI_RESTAPI_CONNECT_ADDRESS, value: "$(IP):8008"}
        - {name: PATRONI_POSTGRESQL_CONNECT_ADDRESS, value: "$(IP):5432"}
        - {name: PATRONI_SUPERUSER_USERNAME, value: postgres}
        - {name: PATRONI_SUPERUSER_PASSWORD, valueFrom: {secretKeyRef: {name: pg, key: superuser}}}
        - {name: PATRONI_REPLICATION_USERNAME, value: standby}
        - {name: PATRONI_REPLICATION_PASSWORD, valueFrom: {secretKeyRef: {name: pg, key: replication}}}
        # Without these two, each pod of the cluster could start a failover. The probe needs neither.
        - {name: PATRONI_RESTAPI_USERNAME, value: admin}
        - {name: PATRONI_RESTAPI_PASSWORD, valueFrom: {secretKeyRef: {name: pg, key: api}}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: pg-patroni
data:
  patroni.yaml: |
    scope: pg
    kubernetes: {labels: {app: pg}}
    restapi: {listen: "0.0.0.0:8008"}

    bootstrap: # Patroni reads this section only when it creates a database
      initdb: [data-checksums]
      dcs: {ttl: 30} # this is the default, but Patroni 3.0.2 does not start without dcs
    postgresql:
      # A leader that has crashed is ahead of its successor, and cannot replicate from it. It would
      # pass the probe without any new data, and an update could promote it. The next two settings
      # prevent that, and only together. An existing database gets them when its pods are replaced.
      use_pg_rewind: true # the former leader takes back what its successor does not have
      remove_data_directory_on_rewind_failure: true # if pg_rewind fails, it takes a new copy
      listen: 0.0.0.0:5432
      data_dir: /data/postgresql # Patroni could not remove the root of the volume
      pgpass: /tmp/pgpass
      parameters: {unix_socket_directories: /tmp}
      pg_hba:
      - local all all peer
      - host all all all scram-sha-256
      - host replication all all scram-sha-256
---
# This Service gives each pod a name, such as pg-0.pg. A client that lists all three names finds the
# leader with target_session_attrs=read-write. No test resolves these names.
apiVersion: v1
kind: Service
metadata:
  name: pg
spec:
  clusterIP: None
  selector: {app: pg}
  ports: [{name: postgresql, port: 5432}]
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: pg
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: pg
rules:
- apiGroups: [""] # Patroni labels its pod
  resources: [pods]
  verbs: [get, list, watch, patch]
- apiGroups: [""] # it elects the leader with a ConfigMap
  resources: [configmaps]
  verbs: [get, list, watch, create, patch, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: pg
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: pg}
subjects: [{kind: ServiceAccount, name: pg}]
