# ACL users in addition to the default user, each with only the permissions that it needs. They exist on every Redis
# node, also after a failover or restart, and changes take effect within seconds. docs/acl.md lists the other users.
# Needs: namespace shop, and password Secrets with the opt-in label:
#   kubectl create secret generic reports-redis -n shop --from-literal=password=<password>
#   kubectl create secret generic importer-redis -n shop --from-literal=password=<password>
#   kubectl label secret reports-redis importer-redis -n shop redtier.io/use=allowed
apiVersion: redtier.io/v1
kind: RedisCluster
metadata:
  name: orders
  namespace: shop
spec:
  mode: Sentinel
  version: "8.8"
  replicas: 2
  memory:
    maxMemory: 256Mi
  auth:
    users:
    - name: reports                    # read-only access to the shop's keys
      passwordSecretRef: {name: reports-redis, key: password}
      commands: ["+@read", "+@connection", "-@dangerous"]
      keys: ["%R~orders:*"]
    - name: importer                   # writes under its own prefix and publishes notifications
      passwordSecretRef: {name: importer-redis}
      commands: ["+@read", "+@write", "+@connection", "+publish", "-@dangerous"]
      keys: ["import:*"]
      channels: ["import:*"]
