# spec.podTemplate.metadata.labels: Invalid value: the label redtier.io/component is reserved for the pod selectors of Redtier; remove it, or use a custom name, for example example.com/team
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
    metadata: {labels: {team: shop, redtier.io/component: redis}}
