# shellcheck shell=bash
# What the scenarios sale, cpu-quota and full share. Sourced by them.

SALE=$ROOT/dev/demo/sale
# Results stay here after the run.
RESULTS=$STATE/sale

save_logs() {
  local namespace pod
  for namespace in shop redtier-system; do
    for pod in $(kubectl --namespace "$namespace" get pods --output name); do
      kubectl --namespace "$namespace" logs "$pod" --all-containers --prefix --tail 2000 || :
    done
  done >"$RESULTS.log"
  echo "The logs of all pods are in $RESULTS.log" >&2
  k get events --field-selector type=Warning >&2 || :
}
export ON_FAILURE=save_logs

# create_shop: starts the operator, Redis and the database, and creates the shop without pods.
create_shop() {
  create_shop_without_redis
  k apply -f "$MANIFESTS/rediscluster.yaml" >/dev/null
  await_healthy shop
}

create_shop_without_redis() {
  mkdir -p "$RESULTS"
  ensure_packages origin "$ROOT/dev/demo/origin/package.json"
  install_operator
  k apply -f "$MANIFESTS/00-namespace.yaml" -f "$MANIFESTS/postgres.yaml" -f "$MANIFESTS/pgbouncer.yaml" >/dev/null
  k delete deployment postgres-replica >/dev/null
  create_without_pods catalog
  k set env deployment/catalog SHOP_TRUSTED_PROXIES=127.0.0.0/8 SHOP_ADMIN_PASSWORD=admin-demo-only DB_REPLICA_URL- >/dev/null
}

# create_without_pods DEPLOYMENT
create_without_pods() { sed 's/^  replicas: .*/  replicas: 0/' "$MANIFESTS/$1.yaml" | k apply -f - >/dev/null; }

# start_pods DEPLOYMENT COUNT
start_pods() {
  k scale deployment "$1" --replicas "$2" >/dev/null
  did "$1 is ready" k rollout status "deployment/$1" --timeout=240s
}

# addresses_of DEPLOYMENT PORT
addresses_of() { k get pods --selector "app=$1" --output "jsonpath={range .items[*]}{.status.podIP}:$2 {end}" | xargs; }

# Prints the pods of all namespaces with their restart counts.
restart_counts() { kubectl get pods --all-namespaces --output 'jsonpath={range .items[*]}{.metadata.name} {.metadata.uid} {..restartCount}{"\n"}{end}'; }

# Prints how often probes have failed.
failed_probes() { k get events --field-selector reason=Unhealthy --output json | jq '[.items[] | .count // 1] | add // 0'; }

# generate RESULT PROGRAM ARGUMENT...: runs a load generator, and selects its result for report and require.
generate() {
  local database
  database=$(pod_ip postgres-0)
  RESULT=$RESULTS/$1.json
  NODE_PATH=$TOOLS/origin/node_modules PGHOST=$database PGUSER=shop PGPASSWORD=shop-demo-only node "$SALE/$2.mjs" "${@:3}" >"$RESULT" \
    || untrue "$2.mjs has failed"
}

# report WHAT FILTER: prints a part of the result.
report() { seen "$1: $(jq --compact-output "$2" "$RESULT" | tr -d '"' | sed 's/^{\(.*\)}$/\1/; s/:/=/g; s/,/ /g')"; }

# require WHAT FILTER CONDITION: also checks that part.
require() {
  report "$1" "$2"
  jq --exit-status "$2 | . != null and ($3)" "$RESULT" >/dev/null || untrue "$1: expected $3; the result is in $RESULT"
}
