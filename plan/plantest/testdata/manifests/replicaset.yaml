---
# Source: cache/templates/replicaset.yaml
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: prod-cache
  namespace: shop
  labels:
    app.kubernetes.io/name: cache
    app.kubernetes.io/instance: prod
    app.kubernetes.io/managed-by: Helm
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: cache
      app.kubernetes.io/instance: prod
  template:
    metadata:
      labels:
        app.kubernetes.io/name: cache
        app.kubernetes.io/instance: prod
      annotations:
        checksum/config: 9f2c41d7
    spec:
      serviceAccountName: prod-cache
      securityContext: {}
      containers:
        - name: cache
          image: "example.com/cache:1.4.2"
          ports:
            - name: http
              containerPort: 8080
          readinessProbe:
            httpGet:
              path: /ready
              port: http
          resources:
            requests:
              cpu: 0.5
              memory: 256Mi
        - name: metrics
          image: "example.com/metrics:0.9"
          resources: {}
