# spec.memory: Invalid value: maxMemory and maxMemoryPercentOfLimit both set the size; remove one of them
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
