# A write-behind cache for view counts. A put is stored in Redis immediately and written to the database within seconds,
# in batches of 100. The RedisCluster must use memory.policy noeviction and persistence.mode AppendOnly so that pending
# changes are not lost.
# Needs: namespace shop, RedisCluster ledger (rediscluster-persistent.yaml), Deployment statistics with the library.
apiVersion: redtier.io/v1
kind: CachePolicy
metadata:
  name: views
  namespace: shop
spec:
  clusterRef: {name: ledger}
  targetRefs: [{kind: Deployment, name: statistics}]
  keyPrefix: "views:"
  caches:
    products:
      strategy: WriteBehind
      ttl: 1h
      writeBehind: {flushInterval: 5s, batchSize: 100, maxPending: 100000, maxAttempts: 5}
