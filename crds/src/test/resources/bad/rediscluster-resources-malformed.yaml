# spec.resources.requests: Invalid value: each value must be a quantity, for example cpu: 500m or memory: 1Gi
# spec.resources.limits: Invalid value: each value must be a quantity, for example cpu: 500m or memory: 1Gi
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
  resources:
    requests:
      cpu: half
    limits:
      memory: lots
