---
# Source: ledger/templates/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: prod-ledger
  namespace: billing
  labels:
    app.kubernetes.io/name: ledger
    app.kubernetes.io/instance: prod
    app.kubernetes.io/managed-by: Helm
spec:
  replicas: 3
  serviceName: prod-ledger-headless
  selector:
    matchLabels:
      app.kubernetes.io/name: ledger
      app.kubernetes.io/instance: prod
  template:
    metadata:
      labels:
        app.kubernetes.io/name: ledger
        app.kubernetes.io/instance: prod
      annotations:
        checksum/config: 9f2c41d7
    spec:
      serviceAccountName: prod-ledger
      terminationGracePeriodSeconds: 120
      containers:
        - name: ledger
          image: "example.com/ledger:1.4.2"
          env:
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  name: prod-ledger
                  key: password
          volumeMounts:
            - name: store
              mountPath: /var/lib/ledger
          resources:
            requests:
              cpu: 0.5
              memory: 256Mi
        - name: metrics
          image: "example.com/metrics:0.9"
          resources: {}
  volumeClaimTemplates:
    - metadata:
        name: store
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: "8Gi"
