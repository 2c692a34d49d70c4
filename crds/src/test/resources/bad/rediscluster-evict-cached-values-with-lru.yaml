# spec.memory.evictCachedValues: Invalid value: evictCachedValues requires policy: noeviction, because Redis evicts keys itself with any other policy; set policy: noeviction, or remove evictCachedValues
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Standalone
  version: '7.2'
  memory:
    maxMemory: 256Mi
    evictCachedValues: true
