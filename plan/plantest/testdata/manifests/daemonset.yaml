---
# Source: agent/templates/daemonset.yaml
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: prod-agent
  namespace: monitoring
  labels:
    app.kubernetes.io/name: agent
    app.kubernetes.io/instance: prod
    app.kubernetes.io/managed-by: Helm
spec:
  updateStrategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app.kubernetes.io/name: agent
      app.kubernetes.io/instance: prod
  template:
    metadata:
      labels:
        app.kubernetes.io/name: agent
        app.kubernetes.io/instance: prod
      annotations:
        checksum/config: 9f2c41d7
    spec:
      serviceAccountName: prod-agent
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - operator: Exists
          effect: NoSchedule
      containers:
        - name: agent
          image: "example.com/agent:1.4.2"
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
        - name: reloader
          image: "example.com/reloader:0.9"
          resources: {}
