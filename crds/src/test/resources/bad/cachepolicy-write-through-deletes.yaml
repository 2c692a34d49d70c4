# spec.caches[products].invalidation: Invalid value: strategy WriteThrough caches the values that it writes, so invalidation cannot be Delete; remove invalidation, or set strategy: CacheAside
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
      strategy: WriteThrough
      invalidation: Delete
