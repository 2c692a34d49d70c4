# spec.caches: Invalid value: invalid cache name: Top Products; use at most 63 lower-case letters, digits and '-', for example products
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
