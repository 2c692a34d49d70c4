# spec.replicaReads: Invalid value: Standalone mode has no replicas; remove replicaReads, or use Sentinel or Cluster mode
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata: {name: shop, namespace: shop}
spec:
  mode: Standalone
  version: '7.2'
  memory: {maxMemory: 256Mi}
  replicaReads: PreferSameZone
