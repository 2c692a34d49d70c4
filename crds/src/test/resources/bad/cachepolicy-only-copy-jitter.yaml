# spec.caches[products].ttlJitterPercent: Invalid value: onlyCopy keeps each value for its whole ttl; remove ttlJitterPercent, or remove onlyCopy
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
      ttlJitterPercent: 5
