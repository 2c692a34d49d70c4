# spec.caches[products].stampedeProtection.beta: Invalid value: 0: use a number above 0, such as 1 or 0.5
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
      stampedeProtection: {mode: Probabilistic, beta: 0}
