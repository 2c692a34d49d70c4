# spec.auth.users[0].keys: Invalid value: a key pattern must not be empty or contain spaces; use a pattern such as "reports:*"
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
    - {name: reports, passwordSecretRef: {name: p}, commands: ["+get"], keys: ["a b"]}
