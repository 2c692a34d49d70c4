# spec.caches: Invalid value: invalid cache name: Top Products; use at most 63 letters, digits and . _ - with a letter or digit at both ends, or the mapped name from the log of the app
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
    Top Products: {}
