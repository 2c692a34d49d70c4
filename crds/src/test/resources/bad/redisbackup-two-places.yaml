# spec.destination: Invalid value: set exactly one destination: pvc: {claimName: backups}, or s3: {bucket: backups}
apiVersion: redtier.io/v1alpha1
kind: RedisBackup
metadata:
  name: one
  namespace: shop
spec:
  clusterRef: {name: shop}
  destination: {pvc: {claimName: backups}, s3: {bucket: backups}}
