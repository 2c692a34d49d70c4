# spec.externalAccess.labels: Invalid value: one of these labels is set by the operator; use a custom key, such as example.com/team
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata: {name: shop, namespace: shop}
spec:
  mode: Sentinel
  replicas: 2
  version: '7.2'
  memory: {maxMemory: 256Mi}
  externalAccess: {type: NodePort, labels: {redtier.io/cluster: other}}
