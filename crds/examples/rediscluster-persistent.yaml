# Stores data on disk, runs its pods on different Kubernetes nodes and uses a custom image. It never evicts keys, so it
# is suitable for locks and queues. The commented-out fields refer to objects that must already exist.
# Needs: namespace shop, a default StorageClass, three Kubernetes nodes.
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: ledger
  namespace: shop
spec:
  mode: Sentinel
  image: docker.io/valkey/valkey:8.0 # or from a private registry: registry.example.com/valkey/valkey:8.0.1
  replicas: 2
  memory:
    maxMemory: 1Gi
    policy: noeviction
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
