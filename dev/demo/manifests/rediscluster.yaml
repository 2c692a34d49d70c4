# One primary, two replicas, three sentinels.
apiVersion: redtier.io/v1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Sentinel
  # The Redis of this machine: 7.0 on Debian 12, which its makers no longer fix. For production, see docs/versions.md.
  version: "7.0"
  replicas: 2
  memory:
    maxMemory: 64Mi
    # When memory runs low, the operator deletes the least recently used cached values, and nothing else.
    evictCachedValues: true
  # Jobs in queues, such as mails to be sent, outlive every restart. With AppendOnly, Redis evicts no lock or job either.
  persistence: {mode: AppendOnly, size: 1Gi, reclaimPolicy: Delete}
  resources:
    requests: {cpu: 50m, memory: 96Mi}
    limits: {memory: 128Mi}
  auth:
    users:
      # For the button that stops Redis for a moment.
      - name: pause
        passwordSecretRef: {name: redis-pause}
        commands: ["+client|pause"]
---
apiVersion: v1
kind: Secret
metadata:
  name: redis-pause
  namespace: shop
  labels: {redtier.io/use: allowed}
stringData:
  password: pause-demo-only
  url: redis://pause:pause-demo-only@shop.shop.svc:6379
