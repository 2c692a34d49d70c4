# spec.limits[per-user].when.statuses: Invalid value: statuses cannot be combined with reservation or responseCost; remove one of them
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
      reservation: {}
      when: {statuses: [401]}
      key:
      - from: Header
        name: X-User-Id
