# The example as users copy it, with a client that writes, and with the shortcuts of the test. The
# test fills in the <values>.
resources:
- ../../../../examples/postgresql/postgresql.yaml
- client.yaml
patches:
- patch: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: pg-patroni}
    data:
      shortcuts.yaml: |
        postgresql:
          bin_dir: <programs>
          parameters: {fsync: "off", shared_buffers: 16MB, jit: "off"} # the image has no LLVM
- patch: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: pg}
    spec:
      template:
        spec:
          nodeSelector: {database: <namespace>}
          tolerations: [{key: database, operator: Exists}]
          containers:
          - name: pg
            env: [{name: NOFAILOVER, value: "false"}]
            command: # Patroni merges the files of a folder
            - sh
            - -c
            - |
              mkdir -p /tmp/config && cp /config/*.yaml /tmp/config
              echo "tags: {nofailover: $NOFAILOVER}" >/tmp/config/tags.yaml
              exec patroni /tmp/config
