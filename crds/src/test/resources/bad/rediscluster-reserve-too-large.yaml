# spec.memory.reservePercent: Invalid value: 90: spec.memory.reservePercent in body should be less than or equal to 50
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
    policy: noeviction
    reservePercent: 90
