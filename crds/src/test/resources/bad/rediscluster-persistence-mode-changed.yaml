# spec.persistence.mode: Invalid value: persistence can be added, but not changed or removed afterwards; move the data to a new RedisCluster, as described in docs/change-mode.md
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
    mode: Snapshot
    size: 1Gi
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
