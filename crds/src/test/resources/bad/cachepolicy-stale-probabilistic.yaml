# spec.caches[products].staleIfError: Invalid value: staleIfError requires strategy CacheAside or WriteThrough, and stampedeProtection.mode Lock or None; change them, or remove staleIfError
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
      staleIfError: {freshFor: 1m}
      stampedeProtection: {mode: Probabilistic}
