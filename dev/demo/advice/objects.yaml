apiVersion: redtier.io/v1
kind: RedisCluster
metadata: {name: shop, namespace: shop}
spec:
  mode: Standalone
  version: "7.0"
  memory: {maxMemory: 64Mi, policy: noeviction, evictCachedValues: true}
---
apiVersion: redtier.io/v1
kind: CachePolicy
metadata: {name: catalog, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}]
  keyPrefix: "catalog:"
  caches:
    zipf: {ttl: 4s, ttlJitterPercent: 20}
    uniform: {ttl: 4s, ttlJitterPercent: 20}
    scan: {ttl: 4s, ttlJitterPercent: 10}
    forgetful: {ttl: 4s}
---
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata: {name: api, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}]
  mode: Shadow
  limits:
    per-user:
      algorithm: TokenBucket
      rate: {limit: 20, window: 5s}
      key: [{from: Principal}]
---
# The scenario scales it up when its policies are published. The pod has two instances: the app's library, and the sidecar.
apiVersion: apps/v1
kind: Deployment
metadata: {name: catalog, namespace: shop}
spec:
  replicas: 0
  selector: {matchLabels: {app: catalog}}
  template:
    metadata:
      labels: {app: catalog, redtier.io/inject: "true"}
      annotations:
        redtier.io/api: "true"
        redtier.io/port: none
        devcluster.redtier.io/network: own
    spec:
      terminationGracePeriodSeconds: 6
      containers:
        - name: app
          image: example/advice:1
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 30}
          volumeMounts:
            - {name: policy, mountPath: /etc/redtier/policy, readOnly: true}
            - {name: binding, mountPath: /etc/redtier/binding, readOnly: true}
      volumes:
        - {name: policy, configMap: {name: deployment-catalog-redtier}}
        - {name: binding, secret: {secretName: deployment-catalog-redtier-binding}}
