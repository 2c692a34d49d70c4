# shellcheck shell=bash
# Steps of the end-to-end cases that use the HorizontalPodAutoscaler. Sourced by suite.sh.

METRICS=$ROOT/dev/kubernetes/metrics

start_metrics() {
  create_restricted_namespace metrics
  (cd "$SUITE" && create_certificate tls /CN=metrics 2>/dev/null)
  kubectl create secret generic files --namespace metrics --from-file "$METRICS/server.py,$SUITE/tls.crt,$SUITE/tls.key" >/dev/null
  kubectl apply --filename "$METRICS/manifest.yaml" >/dev/null
  did "metrics.k8s.io is served" kubectl wait --for=condition=Available apiservice/v1beta1.metrics.k8s.io --timeout 3m
}

# No namespace can be deleted while an APIService is unavailable.
stop_metrics() {
  kubectl delete --filename "$METRICS/manifest.yaml" --ignore-not-found >/dev/null
  kubectl delete namespace metrics --ignore-not-found >/dev/null
}

# Prints an autoscaler that gives the RedisCluster shop a second replica when the first one is busy.
replica_autoscaler() {
  cat <<'YAML'
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: shop}
spec:
  scaleTargetRef: {apiVersion: redtier.io/v1, kind: RedisCluster, name: shop}
  minReplicas: 1
  maxReplicas: 2
  metrics: [{type: Resource, resource: {name: cpu, target: {type: AverageValue, averageValue: 100m}}}]
  behavior: {scaleDown: {stabilizationWindowSeconds: 15}}
YAML
}

has_replicas() { [ "$(field rdc/shop '.status.nodes[?(@.role=="Replica")].pod' | wc -w)" = "$1" ] && is_healthy shop; }

# await_replicas COUNT
await_replicas() {
  until_true 300 has_replicas "$1" || untrue "the RedisCluster does not have $1 replicas: $(field hpa/shop .status)"
  seen "replicas of the RedisCluster: $1 ($TOOK_MS ms)"
}

# Keeps the replicas busy from the client pod until there is a second one. Without load, the autoscaler could remove it
# before it is ready.
overload_replicas() {
  # shellcheck disable=SC2016
  k exec client -- sh -c 'rm -f /tmp/stop-reading; until [ -e /tmp/stop-reading ]; do
    redis-benchmark -h shop-read -a "$0" -c 2 -P 100 -n 200000 -q GET key-1 || exit; done' \
    "$(secret_value shop-auth password)" >/dev/null &
  did "the autoscaler asks for a second replica" k wait --for='jsonpath={.spec.replicas}=2' rdc/shop --timeout 4m
  await_replicas 2
  k exec client -- touch /tmp/stop-reading
}
