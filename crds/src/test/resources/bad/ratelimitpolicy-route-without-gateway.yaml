# spec.gateway: Required value: a policy that targets a route must name the gateway that may call the rate limit service; set for example gateway: {pods: [{namespace: traefik}]}
apiVersion: redtier.io/v1alpha1
kind: RateLimitPolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: shop}]
  limits:
    per-ip: {algorithm: FixedWindow, rate: {limit: 10, window: 1m}, key: [{from: ClientIp}]}
