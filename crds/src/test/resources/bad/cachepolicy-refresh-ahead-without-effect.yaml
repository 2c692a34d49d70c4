# spec.caches[products].refreshAhead: Invalid value: refreshAhead applies only to strategy RefreshAhead; remove refreshAhead, or set strategy: RefreshAhead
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
      refreshAhead: {threshold: 5m}
