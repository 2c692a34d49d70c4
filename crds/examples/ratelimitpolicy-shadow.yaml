# Tests a limit in Shadow mode. The limit counts and reports the requests that it would reject, but allows them.
# Needs: namespace shop, RedisCluster cache (rediscluster-sentinel.yaml), Deployment storefront with the library.
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata:
  name: storefront-trial
  namespace: shop
spec:
  clusterRef: {name: cache}
  targetRefs: [{kind: Deployment, name: storefront}]
  mode: Shadow
  limits:
    strict-per-user:
      algorithm: FixedWindow
      rate: {limit: 10, window: 1s}
      key: [{from: Principal}]
