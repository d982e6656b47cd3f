---
# Source: migrate/templates/job.yaml
apiVersion: batch/v1
kind: Job
metadata:
  name: prod-migrate
  namespace: billing
  labels:
    app.kubernetes.io/name: migrate
    app.kubernetes.io/instance: prod
    app.kubernetes.io/managed-by: Helm
spec:
  completions: 3
  ttlSecondsAfterFinished: 300
  template:
    metadata:
      labels:
        app.kubernetes.io/name: migrate
        app.kubernetes.io/instance: prod
      annotations:
        checksum/config: 9f2c41d7
    spec:
      serviceAccountName: prod-migrate
      restartPolicy: OnFailure
      containers:
        - name: migrate
          image: "example.com/migrate:1.4.2"
          env:
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  name: prod-ledger
                  key: password
          resources:
            requests:
              cpu: 0.5
              memory: 256Mi
        - name: report
          image: "example.com/report:0.9"
          resources: {}
