# A distributed lock that allows one payment per order at a time, across all instances. The RedisCluster must use
# memory.policy: noeviction, or a lock could be evicted while it is held.
# Needs: namespace shop, RedisCluster ledger (rediscluster-persistent.yaml), Deployment payments with the library.
apiVersion: redtier.io/v1
kind: CachePolicy
metadata:
  name: payments
  namespace: shop
spec:
  clusterRef: {name: ledger}
  targetRefs: [{kind: Deployment, name: payments}]
  keyPrefix: "payments:"
  locks:
    order:
      lease: 10s
      maxWait: 0s
      renew: true
      fencing: true
      minReplicasAcked: 1
