# spec.targetRefs[0].selector: Invalid value: an empty selector would match every pod; set matchLabels to the labels of the workload's pods
apiVersion: redtier.io/v1alpha1
kind: RateLimitPolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{group: argoproj.io, kind: Rollout, name: catalog, selector: {}}]
  limits:
    per-ip: {algorithm: FixedWindow, rate: {limit: 10, window: 1m}, key: [{from: ClientIp}]}
