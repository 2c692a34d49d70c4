# spec.services.read.ipFamilies: Invalid value: list both IP families with a dual-stack ipFamilyPolicy, and otherwise one; or remove ipFamilies
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata: {name: shop, namespace: shop}
spec:
  mode: Sentinel
  replicas: 2
  version: '7.2'
  memory: {maxMemory: 256Mi}
  services: {read: {ipFamilies: [IPv4, IPv6]}}
