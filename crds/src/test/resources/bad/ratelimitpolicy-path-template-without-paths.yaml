# spec.limits[per-path].key: Invalid value: from: PathTemplate requires patterns in when.paths; set them, for example when: {paths: ["/users/{id}"]}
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
    per-path:
      algorithm: FixedWindow
      rate:
        limit: 100
        window: 1m
      key:
      - from: PathTemplate
