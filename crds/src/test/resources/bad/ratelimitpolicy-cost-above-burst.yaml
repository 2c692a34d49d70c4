# spec.limits[per-user].cost: Invalid value: a request of cost 11 can never be allowed; use a cost of at most 10, or raise rate.burst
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
        burst: 10
      key:
      - from: Header
        name: X-User-Id
      cost: 11
