# Caching strategies, which differ in how they read from and write to the source.
# Needs: namespace shop, RedisCluster cache (rediscluster-sentinel.yaml), Deployment account with the library.
apiVersion: redtier.io/v1
kind: CachePolicy
metadata:
  name: account
  namespace: shop
spec:
  clusterRef: {name: cache}
  targetRefs:
    - {group: apps, kind: Deployment, name: account}
  keyPrefix: "account:"
  caches:
    # Values that the application writes are cached after the database has stored them.
    profiles: {strategy: WriteThrough, ttl: 1h}
    # Reads go through the cache. A change that the application reports replaces the cached value.
    addresses: {ttl: 1h, invalidation: Update}
    # Values that are still being read are reloaded in the background before they expire.
    menus: {strategy: RefreshAhead, ttl: 1h, refreshAhead: {threshold: 5m}, warmUp: {limit: 100}}
    # Values are reloaded at a random time before they expire, earlier if loads are slow. No caller waits for another.
    offers: {ttl: 10m, stampedeProtection: {mode: Probabilistic, beta: 1.5}}
    # Served from the memory of each process, and for ten more minutes while Redis is unreachable.
    settings:
      ttl: 1h
      nearCache: {maxEntries: 1000, ttl: 30s}
      onRedisFailure: {mode: ServeStale, staleFor: 10m}
    # Fields can be read individually, and large fields are compressed.
    articles: {ttl: 1h, storage: {format: Hash, compressAbove: 4Ki}}
    # Reads go to replicas, which can lag. Use this for frequently read values that can be slightly stale.
    reviews: {ttl: 10m, readFrom: PreferReplica}
