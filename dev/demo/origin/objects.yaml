apiVersion: v1
kind: Service
metadata: {name: postgres, namespace: shop}
spec:
  selector: {app: postgres}
  ports: [{name: postgres, port: 5432}]
---
apiVersion: v1
kind: Pod
metadata: {name: postgres, namespace: shop, labels: {app: postgres}}
spec:
  securityContext: {runAsUser: 999, runAsGroup: 999, fsGroup: 999}
  containers:
    - name: postgres
      image: postgres:16
      args: [-c, shared_buffers=32MB, -c, max_connections=150]
      env:
        - {name: POSTGRES_USER, value: shop}
        - {name: POSTGRES_PASSWORD, value: shop-demo-only}
        - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
      readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 2}
      volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
  volumes: [{name: data, emptyDir: {}}]
---
apiVersion: redtier.io/v1
kind: RedisCluster
metadata: {name: shop, namespace: shop}
spec:
  mode: Sentinel
  version: "7.0"
  replicas: 1
  memory: {maxMemory: 64Mi}
---
apiVersion: redtier.io/v1
kind: CachePolicy
metadata: {name: catalog, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}]
  keyPrefix: "catalog:"
  caches:
    library: {loadLimit: {maxConcurrent: 10}}
    pages: {loadLimit: {maxConcurrent: 10}, http: {paths: ["/pages/*"], neutralHeaders: [X-Query-Millis]}}
    api: {loadLimit: {maxConcurrent: 10}}
---
# The scenario scales it up when its policy is published.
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
        devcluster.redtier.io/network: own
    spec:
      terminationGracePeriodSeconds: 6
      containers:
        - name: app
          image: example/origin:1
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: PGHOST, value: postgres.shop.svc}
            - {name: PGUSER, value: shop}
            - {name: PGPASSWORD, value: shop-demo-only}
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 30}
          volumeMounts:
            - {name: policy, mountPath: /etc/redtier/policy, readOnly: true}
            - {name: binding, mountPath: /etc/redtier/binding, readOnly: true}
      volumes:
        - {name: policy, configMap: {name: deployment-catalog-redtier}}
        - {name: binding, secret: {secretName: deployment-catalog-redtier-binding}}
