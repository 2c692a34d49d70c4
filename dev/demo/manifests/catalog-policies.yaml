apiVersion: redtier.io/v1
kind: CachePolicy
metadata:
  name: catalog
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{group: apps, kind: Deployment, name: catalog}]
  keyPrefix: "catalog:"
  caches:
    products:
      ttl: 1h
      negativeTtl: 30s
      warmUp: {limit: 100}
      # Half of an instance's connections, so that payments still get one when the cache is empty or Redis is down.
      loadLimit: {maxConcurrent: 4}
  locks:
    payment:
      lease: 10s
      # The database refuses who has lost the lock without knowing.
      fencing: true
---
# Each user counts alone, at each address: whoever gives the name of somebody else uses up nothing of theirs. Requests without
# X-User-Id from one address count together, so that leaving it out is no way around the limit.
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata:
  name: catalog-limits
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{group: apps, kind: Deployment, name: catalog}]
  limits:
    per-user:
      algorithm: FixedWindow
      rate: {limit: 20, window: 1m}
      key: [{from: Header, name: X-User-Id}, {from: ClientIp}]
      when: {paths: ["/api/v1/products/**", "/api/v1/payments/**"]}
