# spec.caches[products].strategy: Invalid value: strategy RefreshAhead requires refreshAhead.threshold; set it, for example refreshAhead: {threshold: 5m}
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
