# Somebody else's service for exchange rates, as far as the shop knows: slow, limited and sometimes down. The shop asks it by
# policies of its own, which are merged with the others of its Deployment.
apiVersion: v1
kind: Service
metadata:
  name: rates
  namespace: shop
spec:
  selector: {app: rates}
  ports:
    - {name: http, port: 8080, targetPort: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rates
  namespace: shop
spec:
  replicas: 1
  selector:
    matchLabels: {app: rates}
  template:
    metadata:
      labels: {app: rates}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 1001
        seccompProfile: {type: RuntimeDefault}
      terminationGracePeriodSeconds: 5
      containers:
        - name: rates
          image: redtier/sample-app:2.0.0-SNAPSHOT
          env:
            - {name: PROGRAM, value: rates}
            - {name: JAVA_TOOL_OPTIONS, value: "-Xmx24m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xss512k"}
          ports:
            - {name: http, containerPort: 8080}
          readinessProbe:
            tcpSocket: {port: http}
            periodSeconds: 1
          resources:
            requests: {cpu: 20m, memory: 64Mi}
            limits: {memory: 160Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {}
---
# A rate is good for a minute; the last one that was given is kept for a day, for the time that the service is down.
apiVersion: redtier.io/v1
kind: CachePolicy
metadata:
  name: catalog-rates
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{group: apps, kind: Deployment, name: catalog}]
  keyPrefix: "catalog-rates:"
  caches:
    rates:
      ttl: 24h
      staleIfError: {freshFor: 1m, retryAfter: 5s}
      negativeTtl: 1m
      # Who waits asks nothing of the service, however slow it is.
      stampedeProtection: {lease: 10s, maxWait: 10s}
      # Without Redis each instance serves what it has seen, rather than have all of them ask the service.
      nearCache: {enabled: true, ttl: 10s}
      onRedisFailure: {mode: ServeStale}
---
# What all instances together may ask of the service. The shop checks it by name before each call, so no request from outside
# matches it.
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata:
  name: catalog-rates
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{group: apps, kind: Deployment, name: catalog}]
  defaults: {onRedisFailure: LocalShare}
  limits:
    rates-quota:
      algorithm: FixedWindow
      rate: {limit: 30, window: 1m}
      key: [{from: Constant, name: rates}]
      when: {paths: ["/outbound/rates"]}
