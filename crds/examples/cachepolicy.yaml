# Two caches for one workload. Their Redis keys look like storefront:products:{42}.
# Needs: namespace shop, RedisCluster cache (rediscluster-sentinel.yaml), Deployment storefront with the library.
apiVersion: redtier.io/v1
kind: CachePolicy
metadata:
  name: storefront
  namespace: shop
spec:
  clusterRef: {name: cache}
  targetRefs:
    - {group: apps, kind: Deployment, name: storefront}
  keyPrefix: "storefront:"
  # Set to true during an incident to send every read to its loader, without a restart.
  suspend: false
  caches:
    products:
      strategy: CacheAside
      ttl: 1h
      ttlJitterPercent: 10
      negativeTtl: 30s
      stampedeProtection: {mode: Lock, lease: 10s, maxWait: 2s}
      storage: {format: Json, maxValueSize: 1Mi}
      onRedisFailure: {mode: Bypass}
      invalidation: Delete
    # The defaults apply: a TTL of one hour, stampede protection, and reads from the database while Redis is unreachable.
    categories: {}
