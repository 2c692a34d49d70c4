apiVersion: redtier.io/v1
kind: CachePolicy
metadata: {name: products, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}]
  keyPrefix: "products:"
  caches:
    products:
      ttl: 1h
      negativeTtl: 30s
      loadLimit: {maxConcurrent: 4, maxQueued: 8, queueTimeout: 500ms}
  locks:
    stock: {lease: 10s, maxWait: 2s}
    payment: {lease: 10s, fencing: true}
---
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata: {name: catalog, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}]
  defaults: {onRedisFailure: LocalShare}
  limits:
    per-client:
      algorithm: TokenBucket
      rate: {limit: 60, window: 1m, burst: 20}
      key: [{from: ClientIp}]
      when: {paths: ["/api/**"]}
