# <nil>: Invalid value: metadata.name is used in Service and pod names; use at most 40 lower-case letters, digits and '-', starting with a letter
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: a-name-that-is-much-too-long-for-a-service
  namespace: shop
spec:
  mode: Sentinel
  version: '7.2'
  replicas: 2
  memory:
    maxMemory: 256Mi
