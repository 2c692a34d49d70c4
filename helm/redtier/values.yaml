# All values of the chart. values.schema.json rejects unknown names and wrong types.

image:
  repository: docker.io/redtier/operator
  # Default: the appVersion of the chart.
  tag: ""
  pullPolicy: IfNotPresent
# Image pull Secrets for the operator, in the release namespace, such as [{name: registry}]. For Redis pods use
# redisImagePullSecrets, and for sidecars use injection.imagePullSecrets.
imagePullSecrets: []

# Namespaces that the operator watches. They must exist. An empty list means all namespaces. With a list, the operator
# gets a Role in each namespace and no ClusterRole. The CRDs and the webhook are still cluster-wide. If you lack the
# RBAC permissions to install them, set crds.install and injection.enabled to false and ask a cluster administrator to
# install the CRDs.
watchNamespaces: []

# The DNS domain of the Kubernetes cluster, for certificates and printed gateway configuration. By default the operator
# detects the domain from the DNS search domains of its pod.
clusterDomain: ""

# The ClusterIssuers that RedisClusters may name in spec.tls.certManager: "*" allows all, and an empty list allows none.
# Write an external issuer as Kind.group/name or Kind.group/*. The Issuers of a RedisCluster's namespace are always allowed.
allowedClusterIssuers: ["*"]

# The addresses that the operator, its relays and its backup Jobs may connect to when a user has named them, as in an
# ExternalRedis or an S3 endpoint. The most specific CIDR block decides. Link-local addresses are denied by default.
# See docs/security.md.
egress:
  # If not empty, all other addresses are denied. Example: [10.20.0.0/16]
  allowedCidrs: []
  deniedCidrs: []

# Whether to create two aggregated ClusterRoles that extend the built-in roles view, edit and admin to RedisClusters and
# policies. They are not created when watchNamespaces is set; see docs/install.md.
aggregateClusterRoles: true

# Whether a ValidatingAdmissionPolicy rejects the deletion of RedisClusters that have the annotation
# redtier.io/protected=true. The policy is not created when watchNamespaces is set.
deletionProtection: true

# Number of operator pods. They use leader election: one pod is the leader, and the others stand by. A standby takes
# over within seconds after a graceful shutdown. If the leader is killed, a standby takes over when the Lease
# expires, after about 15 s. With replicas: 1, the Lease lasts 30 s.
# Run at least two pods for high availability. Only the operator points a RedisCluster's Service to the new primary
# after a failover, and one Kubernetes node failure can take down both the primary and the leader.
replicas: 2

# Rolling updates that the operator itself causes, for example after its upgrade or a change of redisImageRepository;
# see docs/upgrade.md. Users' edits, repairs and certificates never wait.
rollouts:
  # How many RedisClusters roll at a time.
  maxConcurrent: 3
  # After a failed rolling update, no other starts. To continue, set the ID from the condition FleetRolloutPending.
  continueAfter: ""

crds:
  # Whether this release installs and upgrades the CRDs. The CRDs are kept when the release is uninstalled, because
  # deleting them deletes every RedisCluster and its data.
  install: true

# Sidecar injection for pods with the label redtier.io/inject; see docs/sidecar.md. The external access proxy uses the
# same image; see docs/networking.md.
injection:
  # Whether to install the admission webhook that injects the sidecar.
  enabled: true
  # Webhook port of the operator pods, 1024 or higher. The API server must be able to reach this port. Private GKE
  # clusters need a firewall rule for any port other than 10250 and 443.
  port: 8443
  # Whether to evict pods that started without the sidecar because the webhook was unavailable. The operator evicts one
  # pod of a workload at a time, and only if another pod is ready and PodDisruptionBudgets allow it. The annotation
  # redtier.io/evict-without-sidecar on a pod template overrides this value.
  evictWithoutSidecar: false
  image:
    repository: docker.io/redtier/sidecar
    # Default: the appVersion of the chart.
    tag: ""
  # Image pull Secrets for the sidecar image, such as [{name: registry}]. They must exist in every namespace with
  # sidecars.
  imagePullSecrets: []
  # Whether sidecars run as user 1001. Set to false on OpenShift, which assigns the user ID.
  fixedUser: true
  # Resource requests and limits of each sidecar.
  cpuRequest: 50m
  memoryRequest: 96Mi
  memoryLimit: 192Mi
  # Applied only if the app's container also has a CPU limit, because a ResourceQuota can require a limit on every
  # container.
  cpuLimit: "1"
  # The TLS certificate of the webhook.
  certificate:
    # Who creates the certificate, unless secretName is set.
    #   Operator: the operator creates and renews it, and may patch its own webhook configuration for that purpose.
    #   Helm: the chart generates one for ten years. Tools that render the chart without cluster access, such as
    #     Argo CD, would generate a new one each time.
    # Default: the source of the existing certificate; otherwise Helm with watchNamespaces, and Operator without.
    # Pods may start without a sidecar during an upgrade that changes the certificate's source. To change from Operator
    # to another source, Helm 4 needs --force-conflicts.
    managedBy: ""
    # A user-provided Secret of type kubernetes.io/tls that is valid for redtier-operator.<namespace>.svc. Also set
    # caBundle to the Base64-encoded CA certificate, or use webhookAnnotations to let cert-manager inject the CA.
    # A renewed certificate takes a minute or more to reach the pods. If the CA changes, caBundle must contain both CAs
    # until then.
    secretName: ""
    caBundle: ""
    # Annotations of the webhook configuration, such as {cert-manager.io/inject-ca-from: redtier-system/webhook}.
    webhookAnnotations: {}
  # Networks of proxies whose X-Forwarded-For header the sidecars trust, such as 10.0.0.0/8. The pod annotation
  # redtier.io/trusted-proxies overrides this value.
  trustedProxies: []
  # Log format of the sidecars: Text, or Json for one JSON object per line, like the operator's log.
  logFormat: Text
  # HTTPS_PROXY of the sidecars and rate limit services, which download the signing keys of token issuers through this
  # proxy, such as http://proxy.example.com:3128. Anyone who can read these pods can read credentials in the URL.
  httpsProxy: ""
  # Their NO_PROXY: the domains and networks that are reached directly, such as "corp.example.com,10.0.0.0/8".
  noProxy: ""

# Tracing of injected sidecars and rate limit services; see docs/tracing.md. A sidecar gets a change when its pod is
# recreated.
tracing:
  # The OTLP endpoint of a collector, such as http://collector.observability.svc:4318. If it is empty, tracing is off.
  endpoint: ""
  # http/protobuf or grpc.
  protocol: http/protobuf
  # The share of new traces that are sampled, from 0 to 1. A request with a traceparent keeps its caller's decision.
  sampleRatio: 1
  # A Secret in each pod's namespace whose key "headers" holds the exporter's headers, such as api-key=secret.
  headersSecret: ""

# Runs the operator pods on the host network, for clusters whose API server cannot reach the webhook at a pod address,
# such as EKS with an overlay network plugin; see docs/platforms.md.
hostNetwork:
  enabled: false
  # Port for probes and metrics. This port and injection.port must be free on the Kubernetes nodes.
  httpPort: 8080
  # Networks from which the Kubernetes nodes connect to pods, such as [10.0.0.0/16]. Required if enabled. The
  # NetworkPolicies of RedisClusters allow these networks, because the operator no longer has a pod address.
  nodeCidrs: []

# A NetworkPolicy for the incoming traffic of the operator pods; see docs/install.md. Both lists contain NetworkPolicy peers.
networkPolicy:
  enabled: false
  # Who may read the metrics, in addition to the pods of the release namespace.
  metricsFrom: []
  # From where API servers call the webhook, such as [{ipBlock: {cidr: 10.0.0.0/28}}]. An empty list allows all sources.
  webhookFrom: []

# Image repository for RedisClusters that set spec.version. They run the image <redisImageRepository>:<version>.
redisImageRepository: docker.io/library/redis
# Image repository for RedisClusters that set spec.server: Valkey.
valkeyImageRepository: docker.io/valkey/valkey
# Default redis_exporter image for RedisClusters whose spec.exporter sets no image.
exporterImage: docker.io/oliver006/redis_exporter:v1.89.0
# Image pull Secrets for the Redis and exporter images, such as [{name: registry}]. They must exist in every namespace
# with RedisClusters. Changing this value does not restart running Redis pods.
redisImagePullSecrets: []

# Prometheus scrape configuration. Requires Prometheus Operator. Each RedisCluster enables its own PodMonitor in
# spec.monitoring.
monitoring:
  # Whether to create PodMonitors for the operator and for all injected sidecars.
  podMonitor: false
  # Labels that your Prometheus selects by, such as {release: prometheus}. They are added to all PodMonitors, including
  # those of RedisClusters, and to the PrometheusRule.
  labels: {}

# Alerts: a PrometheusRule with the labels in monitoring.labels. Each alert links to its runbook. Requires Prometheus
# Operator. Without it, add monitoring/alarms.yaml from this chart to the rule files of your Prometheus.
alarms:
  enabled: false
  # URL at which you publish docs/runbooks.md, such as https://... The alerts link to this URL.
  runbooks: docs/runbooks.md
  thresholds:
    # CPU usage as a percentage of one core, memory usage as a percentage of maxMemory, and the percentage of key
    # lookups that are hits.
    cpuPercent: 75
    # RedisMemoryHigh ignores a full Redis that is healthy; see its runbook.
    memoryPercent: 90
    hitRatePercent: 80
    # The following thresholds apply to each Redis node.
    # RedisClientsHigh fires above this number of connections, or above this percentage of maxclients.
    clients: 10000
    clientsPercent: 80
    slowCommandsPerMinute: 10
    evictionsPerSecond: 1
    forkSeconds: 0.5
    diskPercent: 80
    # Number of days before a certificate expires.
    certificateDays: 14
    # Number of seconds by which a RedisCluster is behind its source.
    sourceLagSeconds: 60
    # Number of seconds for which a job has been due, or a write-behind change has been pending.
    backlogSeconds: 600

# Grafana dashboards, as ConfigMaps that the Grafana sidecar discovers by label.
dashboards:
  enabled: false
  labels: {grafana_dashboard: "1"}

# Log level of the operator's own messages: TRACE, DEBUG, INFO, WARN or ERROR.
logLevel: INFO

# JVM options of the operator. Heap usage grows with the number of RedisClusters and policies, so raise -Xmx and the
# memory limit together; see docs/install.md for sizing. A JAVA_TOOL_OPTIONS variable in extraEnv replaces these
# options. The JVM then logs one line about that variable, which is not JSON.
javaOptions: >-
  -Xms32m -Xmx192m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=48m -Xss512k
  -XX:NewRatio=4 -XX:+ExitOnOutOfMemoryError

# Additional environment variables for the operator, such as [{name: REDTIER_REDIS_READ_TIMEOUT, value: 3s}]. They
# override variables that the chart sets, such as REDTIER_LEASE_DURATION.
extraEnv: []

resources:
  requests: {cpu: 50m, memory: 256Mi}
  limits: {memory: 448Mi}

serviceAccount:
  # Whether to create the ServiceAccount. If false, `name` must refer to an existing ServiceAccount.
  create: true
  name: redtier-operator
  annotations: {}

# Security context of the operator pods. Set a field or the whole value to null to omit it. On OpenShift, which assigns
# the user ID, use {runAsUser: null}.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1001
  seccompProfile: {type: RuntimeDefault}
# Security context of the operator container. Set a field or the whole value to null to omit it.
containerSecurityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}

podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
