# spec.limits[per-user].when.byNameOnly: Invalid value: a check by name has no request or response to match; remove byNameOnly or the other fields of when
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
      when: {statuses: [401], byNameOnly: true}
      key:
      - from: Header
        name: X-User-Id
