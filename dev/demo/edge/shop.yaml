# An app without the sidecar, and a policy on its route. The policy denies requests that cannot be counted, so a failed check
# shows up as a failed request.
apiVersion: redtier.io/v1
kind: RedisCluster
metadata: {name: limits, namespace: shop}
spec:
  mode: Standalone
  version: "7.0"
  memory: {maxMemory: 64Mi, policy: noeviction, evictCachedValues: true}
  tls: {enabled: true}
---
apiVersion: v1
kind: Service
metadata: {name: hello, namespace: shop}
spec:
  selector: {app: hello}
  ports: [{name: http, port: 8080, targetPort: http}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: hello, namespace: shop}
spec:
  selector: {matchLabels: {app: hello}}
  template:
    metadata:
      labels: {app: hello}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: hello
          image: example/hello:1
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
---
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata: {name: edge, namespace: shop}
spec:
  clusterRef: {name: limits}
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: hello}]
  gateway:
    pods: [{namespace: gateways}]
  defaults: {onRedisFailure: Deny}
  limits:
    per-ip:
      algorithm: SlidingWindowLog
      rate: {limit: 10, window: 1h}
      key: [{from: ClientIp}]
      when: {paths: ["/api/**"]}
    load:
      algorithm: FixedWindow
      rate: {limit: 1000000, window: 1m}
      key: [{from: ClientIp}]
      when: {paths: [/load]}
