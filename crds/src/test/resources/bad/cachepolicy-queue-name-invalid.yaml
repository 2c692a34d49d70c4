# spec.queues: Invalid value: invalid queue name: Mail; use at most 63 lower-case letters, digits and '-', for example mail
apiVersion: redtier.io/v1alpha1
kind: CachePolicy
metadata: {name: shop, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}]
  keyPrefix: "catalog:"
  queues: {Mail: {}}
