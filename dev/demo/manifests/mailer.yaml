# Mails of campaigns are sent by pods of their own: the image of the shop, with a mail server. As many as it takes: each of them
# sends five mails at once. It needs money-policies.yaml, and a RedisCluster that keeps its data.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mailer
  namespace: shop
spec:
  replicas: 1
  selector:
    matchLabels: {app: mailer}
  template:
    metadata:
      labels: {app: mailer}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 1001
        seccompProfile: {type: RuntimeDefault}
      # Mails that are being sent are ended; others wait for the next pod.
      terminationGracePeriodSeconds: 30
      containers:
        - name: mailer
          image: redtier/sample-app:2.0.0-SNAPSHOT
          env:
            - {name: SMTP_HOST, value: mail.shop.svc}
            - {name: SMTP_PORT, value: "2525"}
            - {name: DB_URL, value: "jdbc:postgresql://pgbouncer.shop.svc:6432/shop?prepareThreshold=0"}
            - {name: DB_MIGRATION_URL, value: "jdbc:postgresql://postgres.shop.svc:5432/shop"}
            - {name: RATES_URL, value: "http://rates.shop.svc:8080"}
            - name: DB_USER
              valueFrom: {secretKeyRef: {name: postgres, key: username}}
            - name: DB_PASSWORD
              valueFrom: {secretKeyRef: {name: postgres, key: password}}
            - name: JAVA_TOOL_OPTIONS
              value: >-
                -Xms24m -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=48m -Xss512k
                -XX:+ExitOnOutOfMemoryError
          ports:
            - {name: http, containerPort: 8080}
          startupProbe:
            httpGet: {path: /q/health/started, port: http}
            periodSeconds: 1
            failureThreshold: 120
          livenessProbe:
            httpGet: {path: /q/health/live, port: http}
            periodSeconds: 10
            timeoutSeconds: 3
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
        - name: redtier-policy
          configMap: {name: deployment-mailer-redtier, optional: true}
        - name: redtier-binding
          secret: {secretName: deployment-mailer-redtier-binding, optional: true}
---
apiVersion: v1
kind: Service
metadata:
  name: mail
  namespace: shop
spec:
  selector: {app: mail}
  ports:
    - {name: smtp, port: 2525, targetPort: smtp}
---
# The demo's mail server, which delivers nothing.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mail
  namespace: shop
spec:
  selector:
    matchLabels: {app: mail}
  template:
    metadata:
      labels: {app: mail}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: mail
          image: example/mail:1
          ports:
            - {name: smtp, containerPort: 2525}
          readinessProbe:
            tcpSocket: {port: smtp}
            periodSeconds: 1
