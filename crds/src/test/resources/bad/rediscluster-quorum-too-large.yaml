# spec.sentinel.quorum: Invalid value: a quorum of 4 can never be reached by 3 sentinels; set quorum: 2, or raise replicas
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
    replicas: 3
    quorum: 4
