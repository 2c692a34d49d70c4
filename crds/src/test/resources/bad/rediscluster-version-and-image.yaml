# spec: Invalid value: set either version: "8.8", which runs the image redis:8.8, or image, but not both
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Sentinel
  version: '7.2'
  replicas: 2
  memory:
    maxMemory: 256Mi
  image: redis:7.2
