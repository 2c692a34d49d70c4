# spec.keyPrefix: Invalid value: "cat{alog}:": keyPrefix must end with ':' and contain letters, digits and . _ - / : only (it becomes a Redis ACL pattern); use for example "catalog:"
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
  keyPrefix: 'cat{alog}:'
  caches:
    products:
      ttl: 1h
