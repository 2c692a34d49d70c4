# A policy for a custom workload kind, such as an Argo Rollout. Its pods are selected by label.
# Needs: namespace shop, RedisCluster cache (rediscluster-sentinel.yaml), Rollout checkout with pods that have the label app:
# checkout.
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata:
  name: checkout-rollout
  namespace: shop
spec:
  clusterRef: {name: cache}
  targetRefs:
  - group: argoproj.io
    kind: Rollout
    name: checkout
    selector: {matchLabels: {app: checkout}}
  limits:
    per-ip:
      rate: {limit: 100, window: 1m}
      key: [{from: ClientIp}]
