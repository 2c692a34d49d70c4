# Between the app and PostgreSQL: 100 clients share 10 connections, each for the time of one transaction. Such clients can keep no
# prepared statement, and their driver has to know it: prepareThreshold=0 in DB_URL.
apiVersion: v1
kind: ConfigMap
metadata:
  name: pgbouncer
  namespace: shop
data:
  pgbouncer.ini: |
    [databases]
    shop = host=postgres.shop.svc port=5432
    shop_replica = host=postgres-replica.shop.svc port=5432 dbname=shop

    [pgbouncer]
    listen_addr = *
    listen_port = 6432
    unix_socket_dir =
    auth_type = scram-sha-256
    auth_file = /etc/pgbouncer/userlist.txt
    # The shop reads SHOW POOLS and SHOW STATS for its metrics.
    stats_users = shop
    pool_mode = transaction
    # 100 for each of the two servers.
    max_client_conn = 200
    default_pool_size = 10
    # What JDBC sends at the start of a connection, and what makes no difference here.
    ignore_startup_parameters = extra_float_digits
    # Who waits longer is told so. The app tries again, or tells its own client when to.
    query_wait_timeout = 3
    # After a fail-over the new server is tried every second.
    server_login_retry = 1
    server_connect_timeout = 3
---
apiVersion: v1
kind: Secret
metadata:
  name: pgbouncer-users
  namespace: shop
stringData:
  userlist.txt: |
    "shop" "shop-demo-only"
---
apiVersion: v1
kind: Service
metadata:
  name: pgbouncer
  namespace: shop
spec:
  selector: {app: pgbouncer}
  ports:
    - {name: pgbouncer, port: 6432, targetPort: pgbouncer}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pgbouncer
  namespace: shop
spec:
  replicas: 1
  selector:
    matchLabels: {app: pgbouncer}
  template:
    metadata:
      labels: {app: pgbouncer}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 70
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: pgbouncer
          image: edoburu/pgbouncer:v1.24.1-p1
          ports:
            - {name: pgbouncer, containerPort: 6432}
          readinessProbe:
            tcpSocket: {port: pgbouncer}
            periodSeconds: 1
          resources:
            requests: {cpu: 20m, memory: 16Mi}
            limits: {memory: 64Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: settings, mountPath: /etc/pgbouncer, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: settings
          projected:
            sources:
              - configMap: {name: pgbouncer}
              - secret: {name: pgbouncer-users}
              # The certificate, if dev/demo/edge/pgbouncer-tls.ini is added to the settings.
              - secret: {name: pgbouncer-tls, optional: true}
        - name: tmp
          emptyDir: {}
