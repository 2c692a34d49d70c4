# A single Redis node without failover, for development or for data that you can afford to lose.
# Needs: namespace dev.
apiVersion: redtier.io/v1
kind: RedisCluster
metadata:
  name: scratch
  namespace: dev
spec:
  mode: Standalone
  version: "8.8"
  autoRecovery: {enabled: true} # prefers a cold cache to an outage; remove it for data that cannot be reloaded
  memory:
    maxMemory: 256Mi
