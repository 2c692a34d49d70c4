# spec: Invalid value: a CachePolicy requires at least one entry in caches, locks or queues, for example caches: {products: {ttl: 1h}}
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
