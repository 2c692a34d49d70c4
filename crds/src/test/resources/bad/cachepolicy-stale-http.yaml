# spec.caches[products].staleIfError: Invalid value: staleIfError does not apply to HTTP responses; remove it, and send Cache-Control: stale-if-error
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
      http: {paths: [/]}
