# spec.persistence.size: Required value: mode Snapshot or AppendOnly requires size, for example 10Gi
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
  persistence:
    mode: AppendOnly
