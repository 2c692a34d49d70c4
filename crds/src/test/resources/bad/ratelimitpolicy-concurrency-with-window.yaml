# spec.limits[per-user].rate.window: Invalid value: CalendarWindow and Concurrency have no window; remove it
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
      algorithm: Concurrency
      rate:
        limit: 100
        window: 1m
      key:
      - from: Header
        name: X-User-Id
