# spec.memory.maxMemoryPercentOfLimit: Invalid value: maxMemoryPercentOfLimit requires resources.limits.memory; set that limit, for example to 1Gi, or use memory.maxMemory instead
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
    maxMemoryPercentOfLimit: 75
