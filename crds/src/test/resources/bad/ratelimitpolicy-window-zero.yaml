# spec.limits[per-user].rate.window: Invalid value: "0s": use a duration of at least 100ms, such as 500ms, 10s or 5m (m is minutes, ms milliseconds)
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
        window: 0s
      key:
      - from: Header
        name: X-User-Id
