# shellcheck shell=bash
# Steps of the end-to-end cases that run the chart of the sample shop. Sourced by suite.sh.

# Without the optimizing compiler, six JVMs start on two cores within their probes.
quick_jvm() { echo '{name: JAVA_TOOL_OPTIONS, value: "-XX:MaxRAMPercentage=50 -XX:+UseSerialGC -XX:TieredStopAtLevel=1"}'; }

# Prints the demo's PostgreSQL without its replica.
shop_database() { sed '/^# A streaming replica/,$d; /^  namespace: shop$/d' "$ROOT/dev/demo/manifests/postgres.yaml"; }

# shop_redis SPEC_LINE...: prints the RedisCluster of the shop.
shop_redis() {
  cat <<YAML
apiVersion: redtier.io/v1
kind: RedisCluster
metadata: {name: shop}
spec:
  version: "8.0"
  memory: {maxMemory: 32Mi, policy: noeviction}
  persistence: {mode: AppendOnly, size: 1Gi, reclaimPolicy: Retain}
$(printf '  %s\n' "$@")
YAML
}

# shop_values VARIABLE...: prints the values for one to three pods of each colour, with these environment variables.
shop_values() {
  cat <<YAML
autoscaling: {minReplicas: 1, maxReplicas: 3, scaleInDelaySeconds: 15}
extraEnv: [$*]
YAML
}

# release_shop [HELM_OPTION...]: keeps the values of earlier calls.
release_shop() { helm upgrade --install catalog "$ROOT/helm/sample-app" --namespace "$NAMESPACE" --reset-then-reuse-values "$@"; }

ready_pods() { field "deployment/catalog-$1" .status.readyReplicas; }
has_shop_pods() { [ "$(field "deployment/catalog-$1" .spec.replicas) $(ready_pods "$1")" = "$2 $2" ]; }

# await_shop_pods COLOUR COUNT
await_shop_pods() {
  until_true 420 has_shop_pods "$@" || untrue "$1 does not have $2 ready pods: $(field "hpa/catalog-$1" .status)"
  seen "ready pods of $1: $2 ($TOOK_MS ms)"
}

is_idle_shop() {
  has_shop_pods "$1" 1 && [ "$(field "hpa/catalog-$1" '.status.currentMetrics[0].resource.current.averageUtilization')" -lt 50 ]
}

# await_idle_shop COLOUR: waits until the autoscaler sees that the only pod has finished starting.
await_idle_shop() {
  until_true 420 is_idle_shop "$1" || untrue "$1 does not settle at one pod: $(field "hpa/catalog-$1" .status)"
  seen "$1 is idle with one pod ($TOOK_MS ms)"
}

start_visitor_pod() { CLIENT_POD=visitor start_client '' docker.io/library/python:3-slim; }

# start_visitors NAME PAUSE_SECONDS URL...: reads products from the visitor pod, and records the URL and the outcome of each request.
start_visitors() {
  k exec -i visitor -- python3 -u - "$@" >"$SUITE/$NAMESPACE-$1" <<'PYTHON' &
import itertools, os, sys, time, urllib.request, uuid
name, pause, *urls = sys.argv[1:]
for url in itertools.cycle(urls):
    if os.path.exists(f"/tmp/stop-{name}"):
        break
    request = urllib.request.Request(f"{url}/api/v1/products/1", headers={"X-User-Id": str(uuid.uuid4())})
    try:
        with urllib.request.urlopen(request, timeout=20) as response:
            response.read()
            print(url, response.status)
    except Exception as error:
        print(url, time.strftime("%T"), repr(error))
    time.sleep(float(pause))
print("stopped")
PYTHON
}

# stop_visitors NAME
stop_visitors() {
  k exec visitor -- touch "/tmp/stop-$1"
  until_true 60 grep -qx stopped "$SUITE/$NAMESPACE-$1" || untrue "the visitors ended early: $(tail -n 1 "$SUITE/$NAMESPACE-$1")"
}

# expect_no_errors NAME
expect_no_errors() {
  expect_like "requests that succeeded" "$(grep -c ' 200$' "$SUITE/$NAMESPACE-$1")" '^[1-9][0-9]'
  expect "requests that failed" "$(matching -v ' 200$\|^stopped$' "$SUITE/$NAMESPACE-$1" | sed -n 1,5p)" ""
}

# overload_shop COLOUR: sends requests until a further pod is ready. Sets DECIDED_MS to the time until the autoscaler asked for it.
overload_shop() {
  local name=load-$RANDOM
  start_visitors "$name" 0 http://catalog:8080
  until_true 240 wants_more_pods "$1" || untrue "the autoscaler adds no pod: $(field "hpa/catalog-$1" .status)"
  seen "the autoscaler asks for $(field "deployment/catalog-$1" .spec.replicas) pods ($TOOK_MS ms)"
  # shellcheck disable=SC2034
  DECIDED_MS=$TOOK_MS
  until_true 240 has_more_pods "$1" || untrue "no further pod is ready: $(field "hpa/catalog-$1" .status)"
  seen "ready pods of $1: $(ready_pods "$1") ($TOOK_MS ms)"
  stop_visitors "$name"
}

has_more_pods() { [ "$(ready_pods "$1")" -gt 1 ]; }
wants_more_pods() { [ "$(field "deployment/catalog-$1" .spec.replicas)" -gt 1 ]; }
