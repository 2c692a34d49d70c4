# spec.config: Invalid value: remove ["replicaof"] from config; the operator manages such directives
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
    replicaof: 10.0.0.1 6379
