# spec.shards: Invalid value: 2: at least 3 primaries are needed so that two can elect a replica when one fails; set shards: 3, or use Sentinel mode
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Cluster
  version: '7.2'
  shards: 2
  replicas: 1
  memory:
    maxMemory: 256Mi
