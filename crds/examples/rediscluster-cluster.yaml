# Shards the keys across three primaries, each with one replica, for more data or writes than one Redis node can handle.
# Clients must support Redis Cluster. Recovers from the loss of any Redis node within seconds.
# Needs: namespace shop, a default StorageClass, 12Gi of memory.
apiVersion: redtier.io/v1
kind: RedisCluster
metadata:
  name: catalog
  namespace: shop
spec:
  mode: Cluster
  version: "8.8"
  shards: 3 # can be changed at any time; slots and their keys are migrated online
  replicas: 1
  autoRecovery: {enabled: true} # prefers a cold cache to an outage; remove it for data that cannot be reloaded
  cluster:
    nodeTimeout: 5s
    requireFullCoverage: false
  resources:
    requests: {cpu: 500m, memory: 2Gi}
    limits: {memory: 2Gi}
  memory:
    policy: allkeys-lru
  persistence:
    mode: AppendOnly
    size: 5Gi
