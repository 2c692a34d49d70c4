# spec.podTemplate.metadata.labels: Invalid value: label values can contain only letters, digits, '-', '_' and '.', and must start and end with a letter or digit; use an annotation for other values
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Standalone
  version: '7.2'
  memory:
    maxMemory: 256Mi
  podTemplate:
    metadata: {labels: {team: "the shop"}}
