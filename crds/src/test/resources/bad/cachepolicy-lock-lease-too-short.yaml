# spec.locks[payment].lease: Invalid value: "50ms": use a duration of at least 100ms, such as 500ms, 10s or 1m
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
  locks:
    payment:
      lease: 50ms
