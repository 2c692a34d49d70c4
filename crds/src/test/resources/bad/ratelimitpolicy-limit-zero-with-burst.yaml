# spec.limits[per-user].rate.limit: Invalid value: limit 0 rejects all requests; remove burst and queueSize, or set limit: 1 or more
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
        limit: 0
        window: 1m
        burst: 10
      key:
      - from: ClientIp
