# The default values of chart 1.4.0, which helm upgrade --reuse-values carries over. Used by check-upgrade; do not edit.
image:
  repository: docker.io/redtier/operator
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []
watchNamespaces: []
clusterDomain: ""
allowedClusterIssuers: ["*"]
egress:
  allowedCidrs: []
  deniedCidrs: []
aggregateClusterRoles: true
deletionProtection: true
replicas: 2
rollouts:
  maxConcurrent: 3
  continueAfter: ""
crds:
  install: true
injection:
  enabled: true
  port: 8443
  evictWithoutSidecar: false
  image:
    repository: docker.io/redtier/sidecar
    tag: ""
  imagePullSecrets: []
  fixedUser: true
  cpuRequest: 50m
  memoryRequest: 96Mi
  memoryLimit: 192Mi
  cpuLimit: "1"
  certificate:
    managedBy: ""
    secretName: ""
    caBundle: ""
    webhookAnnotations: {}
  trustedProxies: []
  logFormat: Text
  httpsProxy: ""
  noProxy: ""
tracing:
  endpoint: ""
  protocol: http/protobuf
  sampleRatio: 1
  headersSecret: ""
hostNetwork:
  enabled: false
  httpPort: 8080
  nodeCidrs: []
networkPolicy:
  enabled: false
  metricsFrom: []
  webhookFrom: []
redisImageRepository: docker.io/library/redis
valkeyImageRepository: docker.io/valkey/valkey
exporterImage: docker.io/oliver006/redis_exporter:v1.89.0
redisImagePullSecrets: []
monitoring:
  podMonitor: false
  labels: {}
alarms:
  enabled: false
  runbooks: docs/runbooks.md
  thresholds:
    cpuPercent: 75
    memoryPercent: 90
    hitRatePercent: 80
    clients: 10000
    clientsPercent: 80
    slowCommandsPerMinute: 10
    evictionsPerSecond: 1
    forkSeconds: 0.5
    diskPercent: 80
    certificateDays: 14
    sourceLagSeconds: 60
    backlogSeconds: 600
dashboards:
  enabled: false
  labels: {grafana_dashboard: "1"}
logLevel: INFO
javaOptions: >-
  -Xms32m -Xmx192m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=48m -Xss512k
  -XX:NewRatio=4 -XX:+ExitOnOutOfMemoryError
extraEnv: []
resources:
  requests: {cpu: 50m, memory: 256Mi}
  limits: {memory: 448Mi}
serviceAccount:
  create: true
  name: redtier-operator
  annotations: {}
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1001
  seccompProfile: {type: RuntimeDefault}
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
