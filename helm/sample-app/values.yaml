# All values of the chart. values.schema.json rejects unknown names and wrong types.

image:
  repository: docker.io/redtier/sample-app
  pullPolicy: IfNotPresent
# Image pull Secrets in the release namespace, such as [{name: registry}].
imagePullSecrets: []

# Two versions of the shop can run side by side. Each version is a colour that receives a share of the requests.
#   canary:      --set colours.green.enabled=true,colours.green.tag=0.2.0,colours.green.weight=10,colours.blue.weight=90
#   blue/green:  enable green with weight 0; when its pods are ready, --set colours.green.weight=100,colours.blue.weight=0,retire=blue
# helm rollback switches back as long as the old colour is still running.
colours:
  blue:
    enabled: true
    # Default: the appVersion of the chart.
    tag: ""
    # Percentage of the gateway's requests that this colour receives. With 0, it receives none through the Service either.
    weight: 100
  green:
    enabled: false
    tag: ""
    weight: 0
# The colour that no longer receives requests. It keeps running for retireAfterSeconds to allow a rollback, and is then
# deleted, except under Argo CD. In the next upgrade, set its `enabled` to false and `retire` to "".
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
  # 0 does not scale on memory. A JVM keeps its memory when the load falls, so a target that is less than twice its use
  # can prevent scale-in.
  memoryPercent: 0
  # Within this time, the number of pods at most doubles or grows by four. The first scale-out does not wait.
  scaleOutCooldownSeconds: 60
  # How long the load must stay low before pods are removed.
  scaleInDelaySeconds: 300
  # The least number of pods of each colour while both are enabled. 0 chooses it only while one colour has weight 0: Helm
  # takes the current number of the larger colour. Argo CD and helm template cannot read that, and take maxReplicas.
  releaseReplicas: 0
  # Enable this only after a custom metrics adapter serves the metric; sample-app/README.md has a rule for
  # prometheus-adapter. A missing metric prevents every scale-in.
  requests:
    enabled: false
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
