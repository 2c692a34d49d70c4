# spec.replicas: Invalid value: Sentinel mode requires at least 1 replica to fail over to; set replicas: 2
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Sentinel
  version: '7.2'
  memory:
    maxMemory: 256Mi
