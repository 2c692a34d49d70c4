# Stores data on disk, runs its pods on different Kubernetes nodes and uses Valkey. It never evicts keys, so it
# is suitable for locks and queues. The commented-out fields refer to objects that must already exist.
# Needs: namespace shop, a default StorageClass, three Kubernetes nodes.
apiVersion: redtier.io/v1
kind: RedisCluster
metadata:
  name: ledger
  namespace: shop
spec:
  mode: Sentinel
  server: Valkey
  version: "9.1" # or, instead of server and version, a custom image: registry.example.com/valkey:9.1.4
  replicas: 2
  memory:
    maxMemory: 1Gi
  persistence:
    mode: AppendOnly
    size: 10Gi # can be increased later if the StorageClass allows it
    # storageClassName: fast
    reclaimPolicy: Retain
  # auth:
  #   passwordSecretRef: {name: ledger-password, key: password} # kubectl label secret ledger-password -n shop redtier.io/use=allowed
  scheduling:
    zone: {spread: Preferred} # use Required if the cluster has three zones
    node: {spread: Required}
    # nodeSelector: {node-role.example.com/redis: "true"}
    tolerations:
      - {key: dedicated, operator: Equal, value: redis, effect: NoSchedule}
    # priorityClassName: high
