# spec.gateway.pods: Required value: no gateway could call the rate limit service; set pods, for example [{namespace: traefik}], or set networks for a gateway on the host network
apiVersion: redtier.io/v1alpha1
kind: RateLimitPolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: shop}]
  gateway: {replicas: 3}
  limits:
    per-ip: {algorithm: FixedWindow, rate: {limit: 10, window: 1m}, key: [{from: ClientIp}]}
