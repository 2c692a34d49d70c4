# spec.keyPrefix: Invalid value: "rl:catalog:": the prefixes rl: and redtier: are reserved for rate limits and policy documents; use another prefix, such as "catalog:"
apiVersion: redtier.io/v1alpha1
kind: CachePolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef:
    name: shop
  targetRefs:
  - kind: Deployment
    name: catalog
  keyPrefix: 'rl:catalog:'
  caches:
    products:
      ttl: 1h
