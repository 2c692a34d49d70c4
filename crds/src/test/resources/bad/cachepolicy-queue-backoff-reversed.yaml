# spec.queues[mail].backoff.max: Invalid value: initial 2m is longer than max 1m; set max to at least 2m
apiVersion: redtier.io/v1alpha1
kind: CachePolicy
metadata: {name: shop, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}]
  keyPrefix: "catalog:"
  queues: {mail: {backoff: {initial: 2m}}}
