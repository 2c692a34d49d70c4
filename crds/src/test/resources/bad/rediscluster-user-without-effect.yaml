# spec.auth.users: Invalid value: users have no effect with enabled: false, because every client then has full access; remove users, or set enabled: true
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
  auth:
    enabled: false
    users:
    - {name: reports, passwordSecretRef: {name: p}, commands: ["+get"]}
