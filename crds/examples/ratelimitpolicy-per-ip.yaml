# Allows 2000 requests in 5 minutes per client address, and a total of 10 requests per second to the expensive report.
# Behind an ingress, all clients appear with the address of the ingress until the sidecar trusts it. Add the ingress
# network to the annotation redtier.io/trusted-proxies on the pod template, or to injection.trustedProxies in the
# operator's chart.
# Needs: namespace shop, RedisCluster cache (rediscluster-sentinel.yaml), Deployment storefront with the library or the sidecar.
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata:
  name: storefront-per-ip
  namespace: shop
spec:
  clusterRef: {name: cache}
  targetRefs: [{kind: Deployment, name: storefront}]
  reportTopKeys: false          # client addresses are personal data, so keep them out of this policy's status
  limits:
    per-ip:
      algorithm: FixedWindow
      rate: {limit: 2000, window: 5m}
      key: [{from: ClientIp}]
    report:
      algorithm: FixedWindow
      rate: {limit: 10, window: 1s}
      key: [{from: Constant, name: all}]
      when: {paths: ["/api/v1/report"], methods: [GET]}
      response: {status: 503, headers: None}
