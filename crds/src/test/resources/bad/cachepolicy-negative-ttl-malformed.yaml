# spec.caches.products.negativeTtl: Invalid value: "half a minute": spec.caches.products.negativeTtl in body should match '^([0-3]?[0-9]{1,3}d|[0-9]{1,5}(h|m|s|ms))([0-9]{1,5}(h|m|s|ms)){0,3}$'
# spec.caches[products].negativeTtl: Invalid value: "half a minute": use a duration of at least 100ms, such as 500ms, 10s or 5m (m is minutes, ms milliseconds)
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
      negativeTtl: half a minute
