# spec.targetRefs[0].selector: Required value: a Deployment outside the group apps requires a pod selector; set selector: {matchLabels: {app: catalog}}, or remove the group
apiVersion: redtier.io/v1alpha1
kind: CachePolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef:
    name: shop
  targetRefs:
  - kind: Deployment
    name: catalog
    group: batch
  keyPrefix: 'catalog:'
  caches:
    products:
      ttl: 1h
