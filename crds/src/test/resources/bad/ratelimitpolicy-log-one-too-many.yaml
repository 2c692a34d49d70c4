# spec.limits[per-user].rate.limit: Invalid value: SlidingWindowLog stores every request, here up to 2701 kB per key; use a limit of at most 100000, or set algorithm: SlidingWindowCounter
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
      algorithm: SlidingWindowLog
      rate:
        limit: 100001
        window: 1m
      key:
      - from: Header
        name: X-User-Id
