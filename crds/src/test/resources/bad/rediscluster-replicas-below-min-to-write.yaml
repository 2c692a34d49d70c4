# spec.config: Invalid value: min-replicas-to-write exceeds replicas or autoscaling.minReplicas, so Redis would reject all writes; lower it, or add replicas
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
    min-replicas-to-write: '2'
---
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Sentinel
  version: '7.2'
  replicas: 1
  memory:
    maxMemory: 256Mi
  config:
    min-replicas-to-write: '2'
