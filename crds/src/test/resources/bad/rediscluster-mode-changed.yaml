# spec.mode: Invalid value: "Standalone": mode cannot be changed from Sentinel to Standalone; move the data to a new RedisCluster, as described in docs/change-mode.md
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
---
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Standalone
  version: '7.2'
  memory:
    maxMemory: 256Mi
