# spec.auth.users[0].name: Invalid value: "redtier-probe": names that start with redtier- are reserved for users that the operator creates; use another name, for example reports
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
    - {name: redtier-probe, passwordSecretRef: {name: p}, commands: ["+get"]}
