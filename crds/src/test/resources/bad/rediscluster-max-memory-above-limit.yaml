# spec.memory.maxMemory: Invalid value: maxMemory must be less than resources.limits.memory, or the container is OOM-killed before Redis evicts keys; leave room for buffers and forks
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
  resources:
    limits:
      memory: 256Mi
