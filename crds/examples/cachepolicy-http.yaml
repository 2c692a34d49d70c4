# HTTP response caching by the sidecar, for an app in any language. The sidecar respects the app's Cache-Control and
# Vary headers, and ttl is the maximum time that a response is served.
# Needs: namespace shop, RedisCluster cache (rediscluster-sentinel.yaml), Deployment hello whose pods request the sidecar
# (docs/sidecar.md). Before you cache a path, read "User-specific responses" in docs/response-caching.md.
apiVersion: redtier.io/v1
kind: CachePolicy
metadata:
  name: hello
  namespace: shop
spec:
  clusterRef: {name: cache}
  targetRefs: [{group: apps, kind: Deployment, name: hello}]
  keyPrefix: "hello:"
  caches:
    pages:
      ttl: 5m
      negativeTtl: 10s
      storage: {maxValueSize: 256Ki, compressAbove: 4Ki}
      http: {methods: [GET, HEAD], paths: ["/api/products/*"], vary: [Accept-Language]}
    # Also kept in each sidecar's memory, and served from memory while Redis is unreachable. These responses are identical
    # for all users, so they are cached even if browsers send cookies.
    menus:
      ttl: 10m
      nearCache: {maxEntries: 1000, ttl: 10s}
      onRedisFailure: {mode: ServeStale, staleFor: 10m}
      http: {paths: ["/api/menus/**"], cacheMode: All}
