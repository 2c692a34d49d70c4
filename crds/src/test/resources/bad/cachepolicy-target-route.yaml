# spec.targetRefs: Invalid value: only a RateLimitPolicy can target a route or a Gateway; target the workload behind the route
apiVersion: redtier.io/v1alpha1
kind: CachePolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{group: networking.k8s.io, kind: Ingress, name: shop}]
  keyPrefix: 'catalog:'
  caches:
    products: {ttl: 1h}
