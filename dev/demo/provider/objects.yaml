apiVersion: v1
kind: Pod
metadata: {name: provider, namespace: shop}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: app
      image: example/provider:1
      args: [/opt/app/provider.py]
      readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}
---
apiVersion: redtier.io/v1
kind: RedisCluster
metadata: {name: shop, namespace: shop}
spec:
  mode: Sentinel
  version: "7.0"
  replicas: 1
  memory: {maxMemory: 64Mi, evictCachedValues: true}
  persistence: {mode: AppendOnly, size: 1Gi, reclaimPolicy: Delete}
---
apiVersion: redtier.io/v1
kind: CachePolicy
metadata: {name: provider, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: worker}, {kind: Deployment, name: readers}]
  keyPrefix: "provider:"
  caches:
    rates:
      ttl: 1h
      staleIfError: {freshFor: 5s, retryAfter: 5s}
      # With the default Bypass, one slow reply of Redis would send a reader to the failing provider.
      nearCache: {enabled: true, ttl: 5s}
      onRedisFailure: {mode: ServeStale, staleFor: 5m}
  queues:
    mails: {rate: {limit: 20, window: 1s}, visibilityTimeout: 15s, maxAttempts: 5}
---
# The scenario scales both Deployments up when their policy is published.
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
        redtier.io/api: "true"
        redtier.io/job-queues: mails
        redtier.io/job-port: "15903"
        devcluster.redtier.io/network: own
    spec:
      terminationGracePeriodSeconds: 6
      containers:
        - name: app
          image: example/provider:1
          args: [/opt/app/worker.py]
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: PROVIDER, valueFrom: {configMapKeyRef: {name: provider, key: address}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: readers, namespace: shop}
spec:
  replicas: 0
  selector: {matchLabels: {app: readers}}
  template:
    metadata:
      labels: {app: readers}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: app
          image: example/readers:1
          env:
            - {name: PROVIDER, valueFrom: {configMapKeyRef: {name: provider, key: address}}}
          volumeMounts:
            - {name: policy, mountPath: /etc/redtier/policy, readOnly: true}
            - {name: binding, mountPath: /etc/redtier/binding, readOnly: true}
      volumes:
        - {name: policy, configMap: {name: deployment-readers-redtier}}
        - {name: binding, secret: {secretName: deployment-readers-redtier-binding}}
