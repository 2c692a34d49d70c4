apiVersion: v1
kind: Service
metadata:
  name: catalog
  namespace: shop
spec:
  selector: {app: catalog}
  ports:
    - {name: http, port: 8080, targetPort: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: catalog
  namespace: shop
spec:
  replicas: 2
  selector:
    matchLabels: {app: catalog}
  template:
    metadata:
      labels: {app: catalog}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 1001
        seccompProfile: {type: RuntimeDefault}
      # Requests that have begun get 30 s.
      terminationGracePeriodSeconds: 40
      containers:
        - name: catalog
          image: redtier/sample-app:2.0.0-SNAPSHOT
          env:
            # By the pooling proxy, which keeps no prepared statements; migrations need a connection to themselves.
            - {name: DB_URL, value: "jdbc:postgresql://pgbouncer.shop.svc:6432/shop?prepareThreshold=0"}
            - {name: DB_MIGRATION_URL, value: "jdbc:postgresql://postgres.shop.svc:5432/shop"}
            # For reads that may be a moment old.
            - {name: DB_REPLICA_URL, value: "jdbc:postgresql://pgbouncer.shop.svc:6432/shop_replica?prepareThreshold=0"}
            # PgBouncer's admin console, for the metrics shop_pooler_*.
            - {name: DB_POOLER_URL, value: "jdbc:postgresql://pgbouncer.shop.svc:6432/pgbouncer"}
            # Each instance opens its part of 100 connections: the two, and one more during a roll-out.
            - {name: DB_INSTANCES, value: "3"}
            - {name: RATES_URL, value: "http://rates.shop.svc:8080"}
            - name: DB_USER
              valueFrom: {secretKeyRef: {name: postgres, key: username}}
            - name: DB_PASSWORD
              valueFrom: {secretKeyRef: {name: postgres, key: password}}
            # Which instance answers is shown by GET /api/v1/policy.
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            # The buttons of the page at /: for demos only.
            - {name: SHOP_TROUBLE_ENABLED, value: "true"}
            - {name: SHOP_TROUBLE_URL, value: "http://catalog.shop.svc:8080"}
            - name: SHOP_TROUBLE_REDIS
              valueFrom: {secretKeyRef: {name: redis-pause, key: url, optional: true}}
            - name: JAVA_TOOL_OPTIONS
              value: >-
                -Xms24m -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=48m -Xss512k
                -XX:+ExitOnOutOfMemoryError
          ports:
            - {name: http, containerPort: 8080}
          # Patience is for PostgreSQL, which may still be starting.
          startupProbe:
            httpGet: {path: /q/health/started, port: http}
            periodSeconds: 1
            failureThreshold: 120
          livenessProbe:
            httpGet: {path: /q/health/live, port: http}
            periodSeconds: 10
            timeoutSeconds: 3
          readinessProbe:
            httpGet: {path: /q/health/ready, port: http}
            periodSeconds: 2
            timeoutSeconds: 3
          lifecycle:
            # Requests on their way while the endpoints change still find an open port.
            preStop: {exec: {command: [sleep, "2"]}}
          resources:
            requests: {cpu: 50m, memory: 192Mi}
            limits: {memory: 320Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: redtier-policy, mountPath: /etc/redtier/policy, readOnly: true}
            - {name: redtier-binding, mountPath: /etc/redtier/binding, readOnly: true}
      volumes:
        - name: tmp
          emptyDir: {}
        # The two volumes that Redtier asks of a workload. Optional: the pods start before the first policy exists.
        # Never by subPath, which would not follow changes.
        - name: redtier-policy
          configMap: {name: deployment-catalog-redtier, optional: true}
        - name: redtier-binding
          secret: {secretName: deployment-catalog-redtier-binding, optional: true}
