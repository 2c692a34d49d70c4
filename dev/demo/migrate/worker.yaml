# An app with the Java library, and its policies. The scenario migrate applies this file in each of its namespaces.
apiVersion: apps/v1
kind: Deployment
metadata: {name: worker}
spec:
  replicas: 0
  selector: {matchLabels: {app: worker}}
  template:
    metadata: {labels: {app: worker}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: worker
          image: example/worker:1
          volumeMounts:
            - {name: policy, mountPath: /etc/redtier/policy, readOnly: true}
            - {name: binding, mountPath: /etc/redtier/binding, readOnly: true}
      volumes:
        - {name: policy, configMap: {name: deployment-worker-redtier}}
        - {name: binding, secret: {secretName: deployment-worker-redtier-binding}}
---
apiVersion: redtier.io/v1
kind: CachePolicy
metadata: {name: worker}
spec:
  clusterRef: {kind: ExternalRedis, name: legacy}
  targetRefs: [{kind: Deployment, name: worker}]
  keyPrefix: "worker:"
  caches:
    products: {ttl: 1h}
    views: {strategy: WriteBehind, ttl: 1h, writeBehind: {flushInterval: 2s}}
  locks:
    # Shorter than the kubelet's refresh period, so the lock survives only if the operator delivers the change earlier.
    import: {lease: 30s, fencing: true}
  queues:
    jobs: {workers: 2, visibilityTimeout: 30s, keepCompleted: 10m}
    reports: {workers: 2, visibilityTimeout: 30m}
---
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata: {name: worker}
spec:
  clusterRef: {kind: ExternalRedis, name: legacy}
  targetRefs: [{kind: Deployment, name: worker}]
  limits:
    calls: {algorithm: FixedWindow, rate: {limit: 1000000, window: 1h}, key: [{from: Principal}]}
