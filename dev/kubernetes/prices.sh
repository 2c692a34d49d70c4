# shellcheck shell=bash
# Steps of the end-to-end cases that run a Spring app and a Python app on PostgreSQL. Sourced by suite.sh.

PRICES_IMAGE=localhost/redtier-prices:1

# Succeeds, and says why, if these apps cannot run.
lacks_prices_apps() {
  [[ $PROVIDER == kind || $IP_FAMILY == ipv6 ]] && seen "skipped: this case needs the real cluster with IPv4, for its images and PostgreSQL"
}

load_prices_image() {
  local target=$ROOT/dev/kubernetes/spring-app/target
  rm -rf "${target:?}/lib"
  progress "built the Spring app" build_jars -Pspring-app -pl :redtier-spring-app -am
  [ -d "$TOOLS/pg8000" ] || unpack_packages pg8000 bookworm python3-pg8000 python3-six
  derive_image "$PRICES_IMAGE" "$target/app.jar" "$target/lib" "$ROOT/dev/kubernetes/prices" "$TOOLS/pg8000/usr" <<'CONTAINERFILE'
COPY usr /usr
COPY lib app.jar prices /app/
WORKDIR /app
CONTAINERFILE
  progress "loaded $PRICES_IMAGE" load_into_real_cluster "$PRICES_IMAGE"
}

# Debian's pg8000 does not support SCRAM.
start_prices_database() {
  shop_database | sed 's/scram-sha-256/password/' | k apply -f - >/dev/null
  did "PostgreSQL is ready" k rollout status statefulset/postgres --timeout 5m
  apply_prices_pods customers 1 '{labels: {app: customers}}' 'command: [sleep, infinity]'
  k rollout status deployment/customers --timeout 3m >/dev/null
  local app
  for app in spring python; do
    sql "CREATE TABLE ${app}_prices (id int PRIMARY KEY, price int DEFAULT 0)" "INSERT INTO ${app}_prices SELECT generate_series(1, 50000)" \
      "CREATE TABLE ${app}_orders (id int)" "CREATE TABLE ${app}_mails (id int)" >/dev/null
  done
}

# sql STATEMENT...: prints the first column of each result on one line.
sql() { k exec deployment/customers -- python3 -c 'import database, sys; [print(*database.query(text)) for text in sys.argv[1:]]' "$@"; }

# apply_prices_pods NAME REPLICAS POD_METADATA CONTAINER_LINE...
apply_prices_pods() {
  k apply -f - >/dev/null <<YAML
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1}
spec:
  replicas: $2
  selector: {matchLabels: {app: $1}}
  template:
    metadata: $3
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: app
          image: $PRICES_IMAGE
          env: [{name: DATABASE_PASSWORD, valueFrom: {secretKeyRef: {name: postgres, key: password}}}]
          resources: {requests: {cpu: 200m}}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
$(printf '          %s\n' "${@:4}")
YAML
}

# apply_prices_policy APP REDIS
apply_prices_policy() {
  k apply -f - >/dev/null <<YAML
apiVersion: redtier.io/v1
kind: CachePolicy
metadata: {name: $1}
spec:
  clusterRef: {name: $2}
  targetRefs: [{kind: Deployment, name: $1}]
  keyPrefix: "$1:"
  caches: {prices: {ttl: 1h}}
  locks: {payment: {}}
  queues: {mails: {}}
YAML
}

# apply_spring_app REPLICAS [CONTAINER_LINE...]
apply_spring_app() {
  # shellcheck disable=SC2016
  apply_prices_pods spring "$1" '{labels: {app: spring, redtier.io/inject: mount}}' \
    'command: [java, -Xmx256m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "/app/*", io.redtier.prices.PricesApplication]' \
    'args: ["--spring.datasource.url=jdbc:postgresql://postgres/shop?user=shop&password=$(DATABASE_PASSWORD)"]' \
    'readinessProbe: {httpGet: {path: /actuator/health/readiness, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}' "${@:2}"
}

# apply_python_app REPLICAS
apply_python_app() {
  apply_prices_pods python "$1" '{labels: {app: python, redtier.io/inject: "true"},
      annotations: {redtier.io/api: "true", redtier.io/job-queues: mails, redtier.io/job-port: "8080"}}' \
    'command: [python3, app.py]' 'readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 3}'
}

app_addresses() { k get pods --selector "app=$1" --output 'jsonpath={.items[*].status.podIP}'; }
