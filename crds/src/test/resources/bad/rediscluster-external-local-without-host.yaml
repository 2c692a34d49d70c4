# spec.externalAccess.externalTrafficPolicy: Invalid value: with Local, only Kubernetes nodes that run a gateway pod accept connections; set host to an address that leads to these nodes
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata: {name: shop, namespace: shop}
spec:
  mode: Sentinel
  replicas: 2
  version: '7.2'
  memory: {maxMemory: 256Mi}
  externalAccess: {type: NodePort, externalTrafficPolicy: Local}
