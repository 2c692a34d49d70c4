# spec.caches[products].onlyCopy: Invalid value: http, staleIfError, strategy RefreshAhead and stampedeProtection.mode Probabilistic reload values from an origin; remove them, or remove onlyCopy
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
      http: {paths: [/]}
