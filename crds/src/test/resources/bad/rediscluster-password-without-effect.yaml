# spec.auth.passwordSecretRef: Invalid value: passwordSecretRef has no effect with enabled: false; remove it, or set enabled: true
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
  auth:
    enabled: false
    passwordSecretRef:
      name: p
