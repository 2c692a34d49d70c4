# Rate limit algorithms and their typical uses.
# Needs: namespace shop, RedisCluster cache (rediscluster-sentinel.yaml), Deployment storefront with the library or the sidecar.
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata:
  name: storefront-algorithms
  namespace: shop
spec:
  clusterRef: {name: cache}
  targetRefs: [{kind: Deployment, name: storefront}]
  # While Redis is unreachable, each instance enforces its share of each limit.
  defaults: {onRedisFailure: LocalShare}
  limits:
    # An exact limit of 5 attempts in any 15 minutes. Each attempt is stored and takes 27 bytes.
    login:
      algorithm: SlidingWindowLog
      rate: {limit: 5, window: 15m}
      key: [{from: ClientIp}]
      when: {paths: ["/login"], methods: [POST]}
    # For large limits, without the burst that FixedWindow allows at a window boundary.
    per-tenant:
      algorithm: SlidingWindowCounter
      rate: {limit: 500000, window: 1h}
      key: [{from: Header, name: X-Tenant}]
    # For an upstream that accepts one call every 100 ms. Up to 100 more calls wait in the queue, for at most 10 s.
    upstream:
      algorithm: LeakyBucket
      rate: {limit: 10, window: 1s, queueSize: 100}
      key: [{from: Constant, name: exchange-rates}]
      when: {paths: ["/api/v1/rates/**"]}
