# spec.targetRefs[0].kind: Invalid value: the kind HTTPRoute is not in the default group apps; set group: gateway.networking.k8s.io
apiVersion: redtier.io/v1alpha1
kind: RateLimitPolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: HTTPRoute, name: shop}]
  limits:
    per-ip: {algorithm: FixedWindow, rate: {limit: 10, window: 1m}, key: [{from: ClientIp}]}
