# spec.limits.per-user.algorithm: Unsupported value: "SlidingWindow": supported values: "CalendarWindow", "Concurrency", "FixedWindow", "LeakyBucket", "SlidingWindowCounter", "SlidingWindowLog", "TokenBucket"
# <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation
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
      algorithm: SlidingWindow
      rate:
        limit: 100
        window: 1m
      key:
      - from: Header
        name: X-User-Id
