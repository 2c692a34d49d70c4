# High availability with one primary, two replicas and three sentinels. Recovers from the loss of any Redis node within
# seconds. Evicts the least recently used keys when memory is full, which suits caches and rate limits. Locks require
# noeviction; see shop.yaml.
# Needs: namespace shop, 6Gi of memory.
apiVersion: redtier.io/v1
kind: RedisCluster
metadata:
  name: cache
  namespace: shop
spec:
  mode: Sentinel
  version: "8.8"
  replicas: 2
  autoRecovery: {enabled: true} # prefers a cold cache to an outage; remove it for data that cannot be reloaded
  sentinel:
    replicas: 3
    quorum: 2
    downAfter: 5s
    failoverTimeout: 10s
    parallelSyncs: 1
  resources:
    requests: {cpu: 500m, memory: 2Gi}
    limits: {memory: 2Gi}
  memory:
    policy: allkeys-lru
  config:
    timeout: "300"
    tcp-keepalive: "300"
    hash-max-listpack-entries: "512"
    hash-max-listpack-value: "64"
    slowlog-log-slower-than: "10000"
    slowlog-max-len: "128"
  exporter: {enabled: true} # Prometheus metrics; see docs/metrics.md
