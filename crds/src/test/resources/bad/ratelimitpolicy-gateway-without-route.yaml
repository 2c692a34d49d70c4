# spec.gateway: Invalid value: gateway applies only to routes; remove gateway, or add an HTTPRoute, GRPCRoute, Gateway or Ingress without a selector to targetRefs
apiVersion: redtier.io/v1alpha1
kind: RateLimitPolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: shop}]
  gateway: {pods: [{namespace: traefik}]}
  limits:
    per-ip: {algorithm: FixedWindow, rate: {limit: 10, window: 1m}, key: [{from: ClientIp}]}
