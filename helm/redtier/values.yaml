# Every value of the chart. values.schema.json refuses names and types that are not here.

image:
  repository: docker.io/redtier/operator
  # Default: the appVersion of the chart.
  tag: ""
  pullPolicy: IfNotPresent
# Names of Secrets in the release's namespace, as [{name: registry}]. Those of Redis are redisImagePullSecrets, of sidecars
# injection.imagePullSecrets.
imagePullSecrets: []

# The namespaces that the operator looks after, which have to exist; none: all. With some it has a Role in each of them and no
# ClusterRole. Definitions and the webhook are cluster-wide all the same: who may not install them sets crds.install and
# injection.enabled to false, and asks an admin for the definitions.
watchNamespaces: []

# Whether Kubernetes' own roles view, edit and admin also cover RedisClusters and policies, by two ClusterRoles that add to them. With
# watchNamespaces there are none: docs/install.md.
aggregateClusterRoles: true

# Whether API servers refuse to delete a RedisCluster with the annotation redtier.io/protected=true, by a ValidatingAdmissionPolicy. Needs
# Kubernetes 1.30; before that, and with watchNamespaces, there is none.
deletionProtection: true

# How many operators run. One acts; another one goes on at once when it is told to end, and about 20 s after it was killed. Only an
# operator lets the Service of a RedisCluster follow a failover, and the machine that is lost may be that of the primary and that of
# the operator.
replicas: 2

crds:
  # Whether this release installs and upgrades the custom resource definitions. They stay when the release is uninstalled,
  # because removing them removes every RedisCluster with its data.
  install: true

# The sidecar, for pods with the label redtier.io/inject: docs/sidecar.md. Its image also leads clients outside Kubernetes to
# Redis: docs/clients.md.
injection:
  # Whether there is an admission webhook that adds it.
  enabled: true
  # Of the operator's pods, where API servers have to get in. A firewall may be in their way: private GKE clusters need a rule for any
  # port but 10250 and 443. 1024 or higher.
  port: 8443
  # Whether pods that were started without it, since no operator answered, are evicted: one of a workload at a time, if another one
  # is ready and disruption budgets admit it. The annotation redtier.io/evict-without-sidecar of a pod template goes first.
  evictWithoutSidecar: false
  image:
    repository: docker.io/redtier/sidecar
    # Default: the appVersion of the chart.
    tag: ""
  # Names of Secrets by which nodes pull that image, as [{name: registry}]. Each namespace with such pods has to have them.
  imagePullSecrets: []
  # Whether sidecars run as user 1001. OpenShift wants to choose the user itself: false.
  fixedUser: true
  # Of each sidecar.
  cpuRequest: 50m
  memoryRequest: 96Mi
  memoryLimit: 192Mi
  # Only where the app's container has a CPU limit, too; a quota may ask for one of every container.
  cpuLimit: "1"
  # By default the chart makes a certificate once, for ten years, and an upgrade keeps it. Tools that render the chart without asking the cluster
  # (Argo CD, helm template) would make a new one each time: give them a Secret of type kubernetes.io/tls for the name
  # redtier-operator.<namespace>.svc, and the certificate of its CA in Base64, or the annotation that has cert-manager add it.
  # Pods get a renewed one after a minute or more; until then caBundle needs the certificates of both CAs.
  certificate:
    secretName: ""
    caBundle: ""
    # Such as {cert-manager.io/inject-ca-from: redtier-system/webhook}.
    webhookAnnotations: {}
  # Networks such as 10.0.0.0/8 whose X-Forwarded-For sidecars believe; a pod's annotation redtier.io/trusted-proxies
  # says otherwise for itself.
  trustedProxies: []
  # How sidecars log: Text, or Json for an object a line, as the operator does.
  logFormat: Text

# Where `spec.version` of a RedisCluster is looked up: image <redisImageRepository>:<version>.
redisImageRepository: docker.io/library/redis
# The redis_exporter of RedisClusters with spec.exporter that name no image.
exporterImage: docker.io/oliver006/redis_exporter:v1.86.0
# Names of Secrets by which nodes pull these images, as [{name: registry}]. Each namespace with RedisClusters has to have them.
# Redis that runs is not restarted for them.
redisImagePullSecrets: []

# What tells Prometheus of metrics; needs Prometheus Operator. RedisClusters ask for theirs by spec.monitoring.
monitoring:
  # Whether there are PodMonitors for the operator, and for all sidecars that it has added.
  podMonitor: false
  # Labels of all PodMonitors, those of RedisClusters too, and of the alarms: what your Prometheus selects them by, such as {release: prometheus}.
  labels: {}

# A PrometheusRule with alarms, each of which links to what to do; it has monitoring.labels. It needs Prometheus Operator; without that give
# your Prometheus monitoring/alarms.yaml of this chart.
alarms:
  enabled: false
  # Where people read docs/runbooks.md, as https://...
  runbooks: docs/runbooks.md
  thresholds:
    # Of one processor; of maxMemory; of look-ups that find a key.
    cpuPercent: 75
    memoryPercent: 90
    hitRatePercent: 80
    # Per Redis.
    clients: 10000
    slowCommandsPerMinute: 10
    evictionsPerSecond: 1
    forkSeconds: 0.5
    diskPercent: 80
    # How long before its end.
    certificateDays: 14

# Dashboards for Grafana, as ConfigMaps that its sidecar finds by their label.
dashboards:
  enabled: false
  labels: {grafana_dashboard: "1"}

# TRACE, DEBUG, INFO, WARN or ERROR; of the operator's own messages.
logLevel: INFO

# The heap is what grows with the number of RedisClusters and policies; raise -Xmx and the memory limit together.
# How much that is: docs/install.md. A variable JAVA_TOOL_OPTIONS in extraEnv takes the place of these options; Java tells of it in a
# line of its own, which is no JSON.
javaOptions: >-
  -Xms32m -Xmx192m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=48m -Xss512k
  -XX:+ExitOnOutOfMemoryError

# Further environment variables of the operator, as [{name: REDTIER_REDIS_READ_TIMEOUT, value: 3s}]. One that the chart sets, too, such as
# REDTIER_LEASE_DURATION, has the value given here.
extraEnv: []

resources:
  requests: {cpu: 50m, memory: 256Mi}
  limits: {memory: 448Mi}

serviceAccount:
  # Whether the ServiceAccount is made; if not, `name` must be one that exists.
  create: true
  name: redtier-operator
  annotations: {}

# Of the operator's pods. Null leaves out a field or all of it; OpenShift wants to choose the user itself: {runAsUser: null}.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1001
  seccompProfile: {type: RuntimeDefault}
# The same of their container.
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
