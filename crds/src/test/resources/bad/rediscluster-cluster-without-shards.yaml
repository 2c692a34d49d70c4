# spec.shards: Required value: Cluster mode requires shards; set shards: 3
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Cluster
  version: '7.2'
  replicas: 1
  memory:
    maxMemory: 256Mi
