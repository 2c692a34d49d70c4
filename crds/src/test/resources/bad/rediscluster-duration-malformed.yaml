# spec.sentinel.downAfter: Invalid value: "5 seconds": spec.sentinel.downAfter in body should match '^([0-3]?[0-9]{1,3}d|[0-9]{1,5}(h|m|s|ms))([0-9]{1,5}(h|m|s|ms)){0,3}$'
# spec.sentinel.downAfter: Invalid value: "5 seconds": use a duration from 100ms to 5m, such as 5s (m is minutes, ms milliseconds)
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
    downAfter: 5 seconds
