# spec.config: Invalid value: remove ["loadmodule"] from config; such directives could run code or bypass security controls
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
    loadmodule: /tmp/evil.so
