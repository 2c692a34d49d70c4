# spec.shards: Invalid value: shards has no effect outside Cluster mode; remove it
# spec.cluster: Invalid value: cluster has no effect outside Cluster mode; remove it
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Sentinel
  version: '7.2'
  shards: 3
  replicas: 2
  cluster:
    nodeTimeout: 5s
  memory:
    maxMemory: 256Mi
