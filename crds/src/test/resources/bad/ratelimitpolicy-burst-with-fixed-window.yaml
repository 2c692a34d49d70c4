# spec.limits[per-user].rate.burst: Invalid value: burst applies only to TokenBucket; remove burst, or set algorithm: TokenBucket instead of FixedWindow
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
        window: 1m
        burst: 200
      key:
      - from: Header
        name: X-User-Id
