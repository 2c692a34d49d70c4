# spec.caches[products].readFrom: Invalid value: nearCache would keep stale values read from a lagging replica; set readFrom: Primary, or remove nearCache
apiVersion: redtier.io/v1alpha1
kind: CachePolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef:
    name: shop
  targetRefs:
  - kind: Deployment
    name: catalog
  keyPrefix: 'catalog:'
  caches:
    products:
      ttl: 1h
      readFrom: PreferReplica
      nearCache:
        enabled: true
