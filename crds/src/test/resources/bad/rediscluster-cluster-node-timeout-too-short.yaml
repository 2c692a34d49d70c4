# spec.cluster.nodeTimeout: Invalid value: "500ms": use a duration from 1s to 5m, such as 5s or 15s; with a shorter timeout, a brief network interruption causes a failover
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Cluster
  version: '7.2'
  shards: 3
  cluster:
    nodeTimeout: 500ms
  memory:
    maxMemory: 256Mi
