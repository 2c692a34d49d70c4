# spec.caches[products].stampedeProtection.beta: Invalid value: beta applies only to mode Probabilistic; remove beta, or set mode: Probabilistic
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
      stampedeProtection: {beta: 2}
