# spec.targetRefs[0].selector: Required value: a Rollout outside the group apps requires a pod selector; set selector: {matchLabels: {app: catalog}}
apiVersion: redtier.io/v1alpha1
kind: RateLimitPolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{group: argoproj.io, kind: Rollout, name: catalog}]
  limits:
    per-ip: {algorithm: FixedWindow, rate: {limit: 10, window: 1m}, key: [{from: ClientIp}]}
