# spec.sentinel.replicas: Invalid value: 0: spec.sentinel.replicas in body should be greater than or equal to 1
# spec.sentinel.quorum: Invalid value: a quorum of 2 can never be reached by 0 sentinels; set quorum: 1, or raise replicas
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
    replicas: 0
