# spec.limits[per-user].when.notPaths: Invalid value: paths must start with /, for example "/static/**"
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
      when: {notPaths: [static]}
      key:
      - from: Header
        name: X-User-Id
