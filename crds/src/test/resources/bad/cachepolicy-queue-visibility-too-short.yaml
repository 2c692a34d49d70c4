# spec.queues[mail].visibilityTimeout: Invalid value: "500ms": use a duration of at least 1s, such as 30s or 5m
apiVersion: redtier.io/v1alpha1
kind: CachePolicy
metadata: {name: shop, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}]
  keyPrefix: "catalog:"
  queues: {mail: {visibilityTimeout: 500ms}}
