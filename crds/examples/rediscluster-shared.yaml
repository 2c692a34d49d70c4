# One RedisCluster shared by many teams. Policies in every namespace with the label redtier.io/tier: shared can use it.
# Needs: namespaces platform and trading, the latter with the label redtier.io/tier: shared, Deployment quotes with the library,
# 15Gi of memory.
apiVersion: redtier.io/v1
kind: RedisCluster
metadata:
  name: shared
  namespace: platform
spec:
  mode: Sentinel
  version: "8.8"
  replicas: 2
  autoRecovery: {enabled: true} # prefers a cold cache to an outage; remove it for data that cannot be reloaded
  memory:
    maxMemory: 4Gi
  access:
    allowedNamespaces:
      from: Selector
      selector:
        matchLabels:
          redtier.io/tier: shared
    allowedKeyPrefixes:
      - prefix: "{namespace}:" # otherwise a namespace can claim any keys that no policy owns
---
# A policy in such a namespace references the RedisCluster by name and namespace.
apiVersion: redtier.io/v1
kind: CachePolicy
metadata:
  name: quotes
  namespace: trading
spec:
  clusterRef: {name: shared, namespace: platform}
  targetRefs: [{kind: Deployment, name: quotes}]
  keyPrefix: "trading:quotes:"
  caches:
    rates: {ttl: 5s, ttlJitterPercent: 0}
