# spec.limits[per-user].key[0].name: Invalid value: from: ClientIp takes no name; remove name, or set from: Header, Query or Constant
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
      - from: ClientIp
        name: X-Forwarded-For
