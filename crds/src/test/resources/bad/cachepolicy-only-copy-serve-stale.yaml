# spec.caches[products].onRedisFailure: Invalid value: onlyCopy conflicts with mode ServeStale and with purgeOnOverflow; remove onRedisFailure, or remove onlyCopy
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
      onlyCopy: true
      nearCache: {}
      onRedisFailure: {mode: ServeStale}
