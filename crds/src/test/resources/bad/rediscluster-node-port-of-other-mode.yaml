# spec.externalAccess.nodePorts: Invalid value: Standalone mode has only the ports redis and read, and Cluster mode only redis and firstRedisPod; remove the other ports
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata: {name: shop, namespace: shop}
spec:
  mode: Cluster
  shards: 3
  version: '7.2'
  memory: {maxMemory: 256Mi}
  externalAccess: {type: NodePort, nodePorts: {read: 30380}}
