# spec.auth.users[0].commands: Invalid value: invalid command rule: get; start each rule with + or - and use lower case, for example "+get" or "+@read"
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
    - {name: reports, passwordSecretRef: {name: p}, commands: ["+set", get]}
