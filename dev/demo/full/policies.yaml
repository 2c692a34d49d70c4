# A cache, a lock, a queue and a rate limit on one Redis. The scenario applies them once per RedisCluster.
apiVersion: redtier.io/v1
kind: CachePolicy
metadata: {name: catalog, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}]
  keyPrefix: "catalog:"
  caches:
    products: {ttl: 1h}
  locks:
    payment: {lease: 10s, fencing: true}
  queues:
    receipts: {workers: 2}
---
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata: {name: catalog, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}]
  limits:
    per-user:
      algorithm: SlidingWindowLog
      rate: {limit: 20, window: 1h}
      key: [{from: Header, name: X-User-Id}]
      when: {paths: ["/api/v1/products/1"]}
