# spec.auth.users[0].name: Invalid value: "default": the user default has all permissions and gets its password from spec.auth.passwordSecretRef; use another name, for example reports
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
    - {name: default, passwordSecretRef: {name: p}, commands: ["+get"]}
