# A complete example, as in the demo: a RedisCluster, and a cache, a lock and a rate limit for one workload.
# Needs: namespace shop, Deployment catalog with the library or the sidecar.
apiVersion: redtier.io/v1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Sentinel
  version: "8.8"
  replicas: 2
  memory:
    maxMemory: 64Mi
    policy: noeviction        # required by the payment lock below, which must not be evicted while it is held
    evictCachedValues: true   # when memory runs low, the operator deletes the least recently used products
---
apiVersion: redtier.io/v1
kind: CachePolicy
metadata:
  name: catalog
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}]
  keyPrefix: "catalog:"
  caches:
    products: {ttl: 1h, negativeTtl: 30s}
  locks:
    payment: {lease: 10s}
---
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata:
  name: catalog-limits
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}]
  limits:
    per-user:
      algorithm: FixedWindow
      rate: {limit: 20, window: 1m}
      key: [{from: Header, name: X-User-Id}]
      when: {paths: ["/api/**"]}
