# spec.limits[per-user].when.statuses: Invalid value: Concurrency and queues cannot refund a request; remove statuses, or set algorithm: SlidingWindowLog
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
      algorithm: LeakyBucket
      rate:
        limit: 100
        window: 1m
        queueSize: 5
      when: {statuses: [401]}
      key:
      - from: Header
        name: X-User-Id
