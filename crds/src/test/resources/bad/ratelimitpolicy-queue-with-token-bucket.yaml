# spec.limits[per-user].rate.queueSize: Invalid value: queueSize applies only to LeakyBucket; remove queueSize, or set algorithm: LeakyBucket instead of TokenBucket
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
      algorithm: TokenBucket
      rate:
        limit: 100
        window: 1m
        queueSize: 10
      key:
      - from: Header
        name: X-User-Id
