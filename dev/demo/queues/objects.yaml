apiVersion: redtier.io/v1
kind: RedisCluster
metadata: {name: shop, namespace: shop}
spec:
  mode: Standalone
  version: "7.0"
  memory: {maxMemory: 64Mi}
  persistence: {mode: AppendOnly, size: 1Gi, reclaimPolicy: Delete}
---
apiVersion: redtier.io/v1
kind: CachePolicy
metadata: {name: worker, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: worker}]
  keyPrefix: "worker:"
  queues: {mails: {}}
---
# The scenario scales it up when its policy is published.
apiVersion: apps/v1
kind: Deployment
metadata: {name: worker, namespace: shop}
spec:
  replicas: 0
  selector: {matchLabels: {app: worker}}
  template:
    metadata:
      labels: {app: worker, redtier.io/inject: "true"}
      annotations:
        redtier.io/job-queues: mails
        redtier.io/job-port: "15903"
        devcluster.redtier.io/network: own
    spec:
      terminationGracePeriodSeconds: 6
      containers: [{name: app, image: example/queues:1}]
