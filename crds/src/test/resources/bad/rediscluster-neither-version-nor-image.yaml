# spec: Invalid value: set either version: "8.8", which runs the image redis:8.8, or image, but not both
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Sentinel
  replicas: 2
  memory:
    maxMemory: 256Mi
