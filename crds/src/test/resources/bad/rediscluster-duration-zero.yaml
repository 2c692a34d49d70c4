# spec.sentinel.failoverTimeout: Invalid value: "0s": use a duration from 1s to 1h, such as 10s
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Sentinel
  version: '7.2'
  replicas: 2
  memory:
    maxMemory: 256Mi
  sentinel:
    failoverTimeout: 0s
