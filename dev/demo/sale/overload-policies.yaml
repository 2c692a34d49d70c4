# Limits and caches have their default onRedisFailure, so a false outage would let requests through to the origin.
apiVersion: redtier.io/v1
kind: CachePolicy
metadata: {name: catalog, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}]
  keyPrefix: "catalog:"
  caches:
    products: {ttl: 1h}
---
apiVersion: redtier.io/v1
kind: CachePolicy
metadata: {name: hello, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: hello}]
  keyPrefix: "hello:"
  caches:
    pages:
      ttl: 1h
      http: {paths: ["/pages/**"]}
---
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata: {name: limits, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}, {kind: Deployment, name: hello}]
  limits:
    per-client:
      algorithm: TokenBucket
      rate: {limit: 600, window: 1m}
      key: [{from: ClientIp}]
    trial:
      algorithm: FixedWindow
      rate: {limit: 1, window: 1h}
      key: [{from: ClientIp}]
      when: {headers: [{name: X-Plan, value: trial}]}
