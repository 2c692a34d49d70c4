# spec.backup.schedule: Invalid value: "daily": use five fields: minute, hour, day of the month, month, day of the week, such as 0 3 * * *; or a macro such as @daily
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: cache
  namespace: shop
spec:
  mode: Standalone
  version: "8.0"
  memory: {maxMemory: 1Gi}
  backup: {schedule: daily, destination: {pvc: {claimName: backups}}}
