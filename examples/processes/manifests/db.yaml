apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
  annotations:
    kubeplan.io/policy: "{bindClaims: true, replaceBrokenPods: true}"
spec:
  replicas: 2 # this comes first, so a file that is cut off cannot lose only this field
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      containers:
      - name: db
        image: db:1
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
