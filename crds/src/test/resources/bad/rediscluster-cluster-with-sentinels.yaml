# spec.sentinel: Invalid value: Cluster mode has no sentinels, because its nodes elect a new primary; remove sentinel
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Cluster
  version: '7.2'
  shards: 3
  sentinel:
    replicas: 3
  memory:
    maxMemory: 256Mi
