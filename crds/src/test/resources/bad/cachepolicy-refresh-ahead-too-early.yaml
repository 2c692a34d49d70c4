# spec.caches[products].refreshAhead.threshold: Invalid value: threshold 31m is more than half of ttl 1h, so values would be reloaded constantly; use at most half of ttl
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
      strategy: RefreshAhead
      refreshAhead: {threshold: 31m}
