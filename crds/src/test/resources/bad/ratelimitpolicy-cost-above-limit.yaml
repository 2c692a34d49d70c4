# spec.limits[per-user].cost: Invalid value: a request of cost 101 can never be allowed; use a cost of at most 100, or raise rate.limit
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
      key:
      - from: Header
        name: X-User-Id
      cost: 101
