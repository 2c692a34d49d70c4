# spec.limits[per-user].when.paths: Invalid value: api/** does not start with /; use an absolute path, such as /api/**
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
      when:
        paths:
        - api/**
