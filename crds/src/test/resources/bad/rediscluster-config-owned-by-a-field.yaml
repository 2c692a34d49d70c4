# spec.config: Invalid value: remove ["maxmemory"] from config; use spec.memory.maxMemory (100Mi, not 100mb) and spec.memory.policy instead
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
  config:
    maxmemory: 1gb
    timeout: '300'
