# spec.config: Invalid value: the names ["TCP-KeepAlive"] are invalid; use lower-case names as in redis.conf, for example tcp-keepalive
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
  config:
    TCP-KeepAlive: '300'
