---
# Source: backup/templates/cronjob.yaml
apiVersion: batch/v1
kind: CronJob
metadata:
  name: prod-backup
  namespace: billing
  labels:
    app.kubernetes.io/name: backup
    app.kubernetes.io/instance: prod
    app.kubernetes.io/managed-by: Helm
spec:
  schedule: "*/5 * * * *"
  timeZone: Europe/Berlin
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      ttlSecondsAfterFinished: 60
      template:
        metadata:
          labels:
            app.kubernetes.io/name: backup
            app.kubernetes.io/instance: prod
          annotations:
            checksum/config: 9f2c41d7
        spec:
          serviceAccountName: prod-backup
          restartPolicy: Never
          containers:
            - name: backup
              image: "example.com/backup:1.4.2"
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
            - name: upload
              image: "example.com/upload:0.9"
              resources: {}
