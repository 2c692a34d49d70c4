# spec.replicas: Invalid value: Standalone mode has a single node; set replicas: 0, or use Sentinel mode
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Standalone
  version: '7.2'
  replicas: 2
  memory:
    maxMemory: 256Mi
