apiVersion: example.com/v1
kind: App
metadata:
  name: shop
spec:
  replicas: 4
  image: nginx:1.27
  migration: [sleep, "5"]
