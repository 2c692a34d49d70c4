# spec.caches[products].onRedisFailure.mode: Invalid value: mode ServeStale serves values from the near cache, which is not enabled; set nearCache: {enabled: true}, or mode: Bypass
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
      onRedisFailure: {mode: ServeStale}
