apiVersion: apps/v1
kind: Deployment
metadata:
  name: cart
  namespace: shop
spec:
  replicas: 4
  strategy:
    rollingUpdate:
      maxSurge: 50%
  selector:
    matchLabels:
      app.kubernetes.io/name: cart
  template:
    metadata:
      labels:
        app.kubernetes.io/name: cart
    spec:
      containers:
        - name: cart
          image: example.com/cart:1.4
        - name: proxy
          image: example.com/proxy:2.0
