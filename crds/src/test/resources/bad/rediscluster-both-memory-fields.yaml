# spec.memory: Invalid value: set exactly one of maxMemory (for example 512Mi) and maxMemoryPercentOfLimit (for example 40)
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
    maxMemoryPercentOfLimit: 75
  resources:
    limits:
      memory: 1Gi
