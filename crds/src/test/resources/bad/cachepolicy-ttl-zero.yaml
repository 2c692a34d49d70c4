# spec.caches[products].ttl: Invalid value: "0s": use a duration of at least 100ms, such as 500ms, 10s or 5m (m is minutes, ms milliseconds)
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
      ttl: 0s
