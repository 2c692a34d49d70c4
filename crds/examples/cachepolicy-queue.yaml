# Work queues. Failed jobs are retried, and after the last attempt they are kept as dead letters with their error. The
# RedisCluster must use memory.policy noeviction and persistence.mode AppendOnly so that jobs are not lost.
# Needs: namespace shop, RedisCluster ledger (rediscluster-persistent.yaml), Deployment mailer with the library.
apiVersion: redtier.io/v1
kind: CachePolicy
metadata:
  name: mailer
  namespace: shop
spec:
  clusterRef: {name: ledger}
  targetRefs: [{kind: Deployment, name: mailer}]
  keyPrefix: "mailer:"
  queues:
    mail:
      workers: 5
      maxAttempts: 3
      backoff: {initial: 2s, factor: 2, max: 1m}
      timeout: 5m
      keepCompleted: 1h
    # All other settings use their defaults.
    reports: {}
