apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata: {name: hello-limits, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{group: apps, kind: Deployment, name: hello}]
  limits:
    per-user:
      algorithm: SlidingWindowCounter
      rate: {limit: 20, window: 1m}
      key: [{from: Header, name: X-User-Id}]
