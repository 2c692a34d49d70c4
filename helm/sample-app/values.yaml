# All values of the chart. values.schema.json rejects unknown names and wrong types.

image:
  repository: docker.io/redtier/sample-app
  pullPolicy: IfNotPresent
# Image pull Secrets in the release namespace, such as [{name: registry}].
imagePullSecrets: []

# Two versions of the shop can run side by side. Each version is a colour that receives a share of the requests.
#   canary:      --set colours.green.enabled=true,colours.green.tag=0.2.0,colours.green.weight=10,colours.blue.weight=90
#   blue/green:  enable green with weight 0; then --set colours.green.weight=100,colours.blue.weight=0,retire=blue
# helm rollback switches back as long as the old colour is still running.
colours:
  blue:
    enabled: true
    # Default: the appVersion of the chart.
    tag: ""
    # Percentage of the gateway's requests that this colour receives.
    weight: 100
  green:
    enabled: false
    tag: ""
    weight: 0
# The colour that no longer receives requests. It keeps running for retireAfterSeconds to allow a rollback, and is then
# deleted. Set its `enabled` to false in the next upgrade.
retire: ""
retireAfterSeconds: 300

# The RedisCluster in the release namespace that stores caches, locks and rate limits.
redisCluster: shop
database:
  # JDBC URL. Behind a connection pooler such as PgBouncer, append ?prepareThreshold=0 and set migrationUrl to a direct
  # connection.
  url: jdbc:postgresql://postgres:5432/shop
  migrationUrl: ""
  # A streaming replica for reads that can be slightly stale. If empty, the primary serves all reads.
  replicaUrl: ""
  # PgBouncer's admin console, such as jdbc:postgresql://pgbouncer:6432/pgbouncer. The shop then exports PgBouncer's
  # statistics as the metrics shop_pooler_*. The database user must be in stats_users.
  poolerUrl: ""
  # A Secret with the key ca.crt. The connections of url, replicaUrl and poolerUrl then require TLS, and verify the
  # server's certificate and host name with this CA.
  caSecretName: ""
  # A Secret with the keys username and password.
  secretName: postgres

# URL of the exchange rate service. If empty, each pod generates fake rates.
ratesUrl: ""
# The mail server for campaigns. If host is empty, no email is sent.
mail:
  host: ""
  port: 25
  # Number of mailer pods. Each pod sends five emails concurrently.
  replicas: 1

# Autoscaling of each colour.
autoscaling:
  minReplicas: 3
  # All pods share 100 database connections. Each pod gets 100 divided by the maximum number of pods of both colours and
  # the mailers.
  maxReplicas: 10
  cpuPercent: 70
  memoryPercent: 80
  # Requires a custom metrics adapter such as prometheus-adapter. If the cluster does not serve the API
  # custom.metrics.k8s.io, the chart omits this metric, because an unavailable metric would prevent every scale-in.
  requests:
    metric: http_server_requests_per_second
    # 1000 requests per minute.
    perPod: "16700m"

# A Gateway API HTTPRoute for /api/v1, /api/v2 and /admin.
gateway:
  enabled: false
  # The Gateway, and its listener if it has several.
  name: public
  namespace: ""
  listener: ""
  # The Gateway's HTTP listener, if `listener` is its HTTPS listener. HTTP requests are then redirected to HTTPS, and
  # responses get the header Strict-Transport-Security.
  redirectListener: ""
  hostnames: []
  # Networks of the gateway's pods, such as [10.1.0.0/16]. The client addresses that these pods forward are trusted.
  networks: []
  # A different Service for /api/v2, such as the Service of another release. Default: the Service of this release.
  v2Service: ""
  # Keeps each browser on one colour during a canary, with a cookie. Traefik: uses a TraefikService. GatewayAPI: sets
  # sessionPersistence, which needs the experimental channel of Gateway API and a gateway that implements the field.
  stickySessions: ""
  # A rate limit for each client address, which the gateway enforces before a request reaches the shop. After you have
  # enabled it, connect the gateway as the notes of helm install describe.
  edgeLimit:
    enabled: false
    limit: 2000
    window: 5m
    # The gateway's pods, such as [{namespace: traefik}].
    pods: []
    # Networks of the load balancers in front of the gateway.
    trustedProxies: []
  # Filters for every rule of the route, such as the filter that `kubectl redtier gateway` prints for Traefik.
  filters: []
# Networks that can access /admin. By default no client can.
adminNetworks: []
# A Secret with the key password. Requests to /admin must also authenticate as the user admin with this password (HTTP
# Basic).
adminSecretName: ""

# Runs the pods as user 1001. Set it to false on OpenShift, which assigns the user ID.
fixedUser: true

resources:
  requests: {cpu: 250m, memory: 384Mi}
  limits: {memory: 512Mi}
# Additional environment variables, such as [{name: SHOP_TROUBLE_ENABLED, value: "true"}].
extraEnv: []
