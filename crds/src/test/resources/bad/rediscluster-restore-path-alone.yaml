# spec.restoreFrom: Invalid value: set backup to the name of a RedisBackup in this namespace; if the RedisBackup no longer exists, set path and destination instead
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: cache
  namespace: shop
spec:
  mode: Standalone
  version: "8.0"
  memory: {maxMemory: 1Gi}
  restoreFrom: {path: shop/cache/one}
