# spec.auth.users[0].name: Invalid value: "my user": a username can contain only letters, digits and _ . - and must start and end with a letter or digit, for example reports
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
    - {name: my user, passwordSecretRef: {name: p}, commands: ["+get"]}
