# spec.limits[per-user].reservation: Invalid value: reservation does not apply to SlidingWindowLog, Concurrency or a queue; remove it, or set algorithm: TokenBucket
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
        limit: 100
        window: 1m
      reservation: {}
      key:
      - from: Header
        name: X-User-Id
