# spec.mode: Required value: set mode: Sentinel and replicas: 2 for automatic failover, or mode: Standalone for a single Redis node
# spec.memory.maxMemory: Required value: Redis needs a size; set memory: {maxMemory: 256Mi}, or resources: {limits: {memory: 1Gi}} to give Redis 40% of that limit
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  version: '7.2'
  replicas: 2
