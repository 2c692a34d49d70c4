# Values of the chart helm/sample-app in the scenario edge: a 90/10 canary behind Traefik.
colours:
  blue: {weight: 90}
  green: {enabled: true, weight: 10}
database:
  url: jdbc:postgresql://pgbouncer.shop.svc:6432/shop?prepareThreshold=0
  migrationUrl: jdbc:postgresql://postgres.shop.svc:5432/shop
  poolerUrl: jdbc:postgresql://pgbouncer.shop.svc:6432/pgbouncer
  caSecretName: database-ca
gateway:
  enabled: true
  namespace: traefik
  listener: https
  redirectListener: http
  hostnames: [shop.test]
  # In the embedded cluster, connections from pods come from this address.
  networks: [127.0.0.1/32]
  edgeLimit:
    enabled: true
    limit: 300
    pods: [{namespace: traefik, selector: {matchLabels: {app: traefik}}}]
adminNetworks: [127.10.0.0/24]
extraEnv:
  - name: JAVA_TOOL_OPTIONS
    value: -Xms24m -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=48m -Xss512k
