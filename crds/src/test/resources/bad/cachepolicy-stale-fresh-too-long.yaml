# spec.caches[products].staleIfError.freshFor: Invalid value: staleIfError.freshFor must be shorter than ttl, which also ends stale values; lower freshFor, or raise ttl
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
      staleIfError: {freshFor: 1h}
