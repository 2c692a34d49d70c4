# spec.targetRefs[0].sectionName: Invalid value: sectionName applies only to an HTTPRoute, GRPCRoute or Gateway; remove sectionName
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: shop, sectionName: http}]
  limits:
    per-ip: {algorithm: FixedWindow, rate: {limit: 10, window: 1m}, key: [{from: ClientIp}]}
