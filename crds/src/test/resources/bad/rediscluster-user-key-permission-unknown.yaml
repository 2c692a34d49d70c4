# spec.auth.users[0].keys: Invalid value: a key pattern that starts with % must be %R~pattern for read access or %W~pattern for write access, for example "%R~catalog:*"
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
    users:
    - {name: reports, passwordSecretRef: {name: p}, commands: ["+get"], keys: ["%X~a"]}
