# spec.services: Invalid value: Cluster mode has no read Service, and only Sentinel mode has a sentinel Service; remove the settings of the missing Service
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata: {name: shop, namespace: shop}
spec:
  mode: Standalone
  version: '7.2'
  memory: {maxMemory: 256Mi}
  services: {sentinel: {labels: {team: shop}}}
