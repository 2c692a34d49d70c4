# spec.persistence.size: Invalid value: size can only increase; use the previous size or more, or create a new RedisCluster and migrate the data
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
    size: 2Gi
---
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
    size: 1Gi
