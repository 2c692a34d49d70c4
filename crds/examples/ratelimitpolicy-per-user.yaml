# Allows 100 requests per minute for each user, with bursts of up to 20.
# Needs: namespace shop, RedisCluster cache (rediscluster-sentinel.yaml), Deployment storefront with the library or the sidecar.
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata:
  name: storefront-per-user
  namespace: shop
spec:
  clusterRef: {name: cache}
  targetRefs: [{kind: Deployment, name: storefront}]
  defaults: {onRedisFailure: Allow}
  limits:
    per-user:
      algorithm: TokenBucket
      rate: {limit: 100, window: 1m, burst: 20}
      key: [{from: Header, name: X-User-Id}]
      when: {paths: ["/api/**"]}
    # Write requests cost more and have a separate counter.
    writes-per-user:
      algorithm: TokenBucket
      rate: {limit: 50, window: 1m, burst: 10}
      key: [{from: Header, name: X-User-Id}]
      when: {paths: ["/api/**"], methods: [POST, PUT, PATCH, DELETE]}
      cost: 5
