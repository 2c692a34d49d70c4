# spec.caches[views].writeBehind: Invalid value: writeBehind applies only to strategy WriteBehind; remove writeBehind, or set strategy: WriteBehind
apiVersion: redtier.io/v1alpha1
kind: CachePolicy
metadata: {name: shop, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}]
  keyPrefix: "catalog:"
  caches: {views: {writeBehind: {batchSize: 50}}}
