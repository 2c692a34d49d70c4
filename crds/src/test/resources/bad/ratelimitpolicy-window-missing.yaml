# spec.limits[per-user].rate.window: Invalid value: this algorithm requires a window; set it, for example window: 1m, or set algorithm: Concurrency to limit requests in flight
apiVersion: redtier.io/v1alpha1
kind: RateLimitPolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef:
    name: shop
  targetRefs:
  - kind: Deployment
    name: catalog
  limits:
    per-user:
      algorithm: FixedWindow
      rate:
        limit: 100
      key:
      - from: Header
        name: X-User-Id
