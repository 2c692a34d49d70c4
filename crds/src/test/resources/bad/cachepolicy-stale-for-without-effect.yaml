# spec.caches[products].onRedisFailure.staleFor: Invalid value: staleFor applies only to mode ServeStale; remove staleFor, or set mode: ServeStale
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
      onRedisFailure: {staleFor: 1m}
