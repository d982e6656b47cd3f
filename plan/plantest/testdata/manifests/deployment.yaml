---
# Source: cart/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prod-cart
  namespace: shop
  labels:
    app.kubernetes.io/name: cart
    app.kubernetes.io/instance: prod
    app.kubernetes.io/managed-by: Helm
spec:
  replicas: 3
  strategy:
    rollingUpdate:
      maxSurge: 50%
  selector:
    matchLabels:
      app.kubernetes.io/name: cart
      app.kubernetes.io/instance: prod
  template:
    metadata:
      labels:
        app.kubernetes.io/name: cart
        app.kubernetes.io/instance: prod
      annotations:
        checksum/config: 9f2c41d7
    spec:
      serviceAccountName: prod-cart
      nodeSelector:
        kubernetes.io/os: linux
      containers:
        - name: cart
          image: "example.com/cart:1.4.2"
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
        - name: gateway
          image: "example.com/gateway:0.9"
          resources: {}
