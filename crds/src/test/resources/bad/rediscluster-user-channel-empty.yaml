# spec.auth.users[0].channels: Invalid value: a channel pattern must not be empty or contain spaces; use a pattern such as "news:*"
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
    - {name: reports, passwordSecretRef: {name: p}, commands: ["+get"], channels: [""]}
