# spec.limits: Invalid value: invalid limit name: per_user; use at most 63 lower-case letters, digits and '-', for example per-user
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
    per_user:
      algorithm: FixedWindow
      rate:
        limit: 100
        window: 1m
      key:
      - from: Header
        name: X-User-Id
