# spec.targetRefs[0].selector: Invalid value: a Deployment of group apps is selected by name; remove the selector, or set the group of the kind
apiVersion: redtier.io/v1alpha1
kind: RateLimitPolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog, selector: {matchLabels: {app: catalog}}}]
  limits:
    per-ip: {algorithm: FixedWindow, rate: {limit: 10, window: 1m}, key: [{from: ClientIp}]}
