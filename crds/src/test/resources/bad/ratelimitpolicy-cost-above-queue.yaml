# spec.limits[per-user].cost: Invalid value: a request of cost 12 can never be allowed; use a cost of at most 11, or raise rate.queueSize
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
        queueSize: 10
      key:
      - from: Header
        name: X-User-Id
      cost: 12
