# spec.queues[mail].rate.window: Invalid value: "500ms": use a duration of at least 1s, such as 1s or 1m
apiVersion: redtier.io/v1alpha1
kind: CachePolicy
metadata: {name: shop, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}]
  keyPrefix: "catalog:"
  queues: {mail: {rate: {limit: 5, window: 500ms}}}
