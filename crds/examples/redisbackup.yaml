# An on-demand backup, in addition to the scheduled backups of spec.backup in the RedisCluster. docs/backup.md describes
# both, and how to restore.
# Needs: RedisCluster shop (shop.yaml), and a PersistentVolumeClaim with the opt-in label:
#   kubectl label pvc backups -n shop redtier.io/use=allowed
apiVersion: redtier.io/v1
kind: RedisBackup
metadata:
  name: before-the-sale
  namespace: shop
spec:
  clusterRef: {name: shop}
  destination: {pvc: {claimName: backups}}
