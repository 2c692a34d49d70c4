# Access control and limits by client network. Admin paths allow only the listed networks; other clients get 403. Behind
# an ingress, add the ingress network to the annotation redtier.io/trusted-proxies. Otherwise all clients of the
# ingress share one counter.
# Needs: namespace shop, RedisCluster cache (rediscluster-sentinel.yaml), Deployment storefront with the library or the sidecar.
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata:
  name: storefront-networks
  namespace: shop
spec:
  clusterRef: {name: cache}
  targetRefs: [{kind: Deployment, name: storefront}]
  limits:
    # A limit of 0 rejects every matching request, even while Redis is down.
    admin-from-office:
      algorithm: FixedWindow
      rate: {limit: 0, window: 1m}
      key: [{from: ClientIp}]
      when: {paths: ["/admin/**"], notClientCidrs: ["10.0.0.0/8", "fd00::/8"]}
      response: {status: 403}
    # Each path pattern has its own counter. Only external clients whose header indicates the free plan are counted.
    free-plan:
      algorithm: FixedWindow
      rate: {limit: 60, window: 1m}
      key: [{from: ClientIp}, {from: PathTemplate}]
      when:
        paths: ["/api/products/{id}", "/api/search"]
        headers: [{name: X-Plan, value: free}]
        notClientCidrs: ["10.0.0.0/8"]
      response: {headers: Legacy}
