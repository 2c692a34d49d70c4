# The default values of chart 0.1.0, which helm upgrade --reuse-values carries over. Used by check-upgrade; do not edit.
image:
  repository: redtier/operator
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []
replicas: 2
crds:
  install: true
injection:
  enabled: true
  image:
    repository: redtier/sidecar
    tag: ""
  cpuRequest: 50m
  memoryRequest: 96Mi
  memoryLimit: 192Mi
  cpuLimit: "1"
  certificate:
    secretName: ""
    caBundle: ""
    webhookAnnotations: {}
  trustedProxies: []
redisImageRepository: redis
logLevel: INFO
javaOptions: >-
  -Xms32m -Xmx192m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=48m -Xss512k
  -XX:+ExitOnOutOfMemoryError
extraEnv: []
resources:
  requests: {cpu: 50m, memory: 256Mi}
  limits: {memory: 384Mi}
serviceAccount:
  create: true
  name: redtier-operator
  annotations: {}
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1001
  seccompProfile: {type: RuntimeDefault}
podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
