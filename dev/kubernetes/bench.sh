# shellcheck shell=bash
# ./redtier bench backup and ./redtier bench failover. Sourced; expects ROOT, STATE, the files of dev/cli, cluster.sh and images.sh.

bench_backup() {
  local options=() embedded='' reason
  while [ $# -gt 0 ]; do
    if [ "$1" = --embedded ]; then
      embedded=yes
      shift
      continue
    fi
    [[ "$1 ${2:-}" =~ ^--rounds\ [1-9][0-9]?$ ]] || { [ "$1" = --json ] && is_output "bench backup" "$1" "${2:-}"; } \
      || usage_error "bench backup: '$1 ${2:-}'; use --embedded, --rounds with a number from 1 to 99, or --json FILE"
    options+=("$1" "$2")
    shift 2
  done
  if [ -z "$embedded" ] && reason=$(check_backup_bench_needs 2>&1); then
    bench_on_real_cluster control-plane BackupBenchmark --assign-cpus "$ROOT/dev/kubernetes/assign-cpus" "${options[@]}"
    say "To measure the speed of a restore, run: ./redtier bench backup --embedded"
    return
  fi
  [ -n "$embedded" ] || say "Not measuring on the real cluster: ${reason#redtier: }"
  say "Measuring on the embedded cluster. It has no cgroups and only one Kubernetes node, so the backup competes with the primary"
  say "as an equal. The latency is therefore reported without a goal; the goal applies to the real cluster."
  launch_operator
  measure_operator rediscluster.BackupBenchmark "${options[@]}"
}

check_backup_bench_needs() {
  check_real_cluster_needs
  { taskset --cpu-list 0 true && taskset --cpu-list 1 true; } 2>/dev/null \
    || die "the benchmark needs taskset and the CPUs 0 and 1, one for each Kubernetes node."
}

bench_failover() {
  json_option "bench failover" "$@"
  check_real_cluster_needs
  # The client enters through a Service, which only a Kubernetes node can reach.
  bench_on_real_cluster node-1 FailoverBenchmark "${JSON[@]}"
}

# bench_on_real_cluster MACHINE CLASS [OPTION...]: measures from the network of MACHINE. Uses the real cluster if it is up, and its
# operator if it has one. Removes only what it has added.
bench_on_real_cluster() {
  ensure_kubectl_and_helm
  ensure_jdk
  build
  progress "built the benchmarks" build_benchmarks
  BENCH_STARTED_CLUSTER='' BENCH_INSTALLED_OPERATOR=''
  if real_cluster_is_up; then
    say "Using the running real cluster, with the images that it has loaded."
  else
    real_cluster_up 0
    BENCH_STARTED_CLUSTER=yes
  fi
  export KUBECONFIG=$REAL/kubeconfig
  trap stop_real_bench EXIT
  if ! real_kubectl get crd/redisbackups.redtier.io >/dev/null 2>&1; then
    BENCH_INSTALLED_OPERATOR=yes
    progress "installed the operator" "$TOOLS/helm" install redtier "$ROOT/helm/redtier" --namespace redtier-system \
      --create-namespace --set replicas=1 --wait --timeout 5m
  fi
  # Only the cluster's own network reaches pods. Without C2 and with a large young generation, this JVM is idle while it measures.
  env -u http_proxy -u https_proxy -u HTTP_PROXY -u HTTPS_PROXY nsenter "--net=/run/netns/redtier-$1" \
    "$(java_program)" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmn256m -Xmx1g -Dorg.slf4j.simpleLogger.defaultLogLevel=error \
    -cp "$ROOT/dev/benchmarks/target/classes:$ROOT/dev/load/target/classes:$DEVCLUSTER:$ROOT/dev/load/target/lib/*" \
    "io.redtier.benchmarks.rediscluster.$2" --kubeconfig "$REAL/internal.kubeconfig" "${@:3}"
}

stop_real_bench() {
  local status=$? machine
  trap '' INT TERM
  stop_jobs
  if [ -n "$BENCH_STARTED_CLUSTER" ]; then
    real_cluster_down
    exit "$status"
  fi
  for machine in control-plane "${REAL_NODES[@]/#/node-}"; do
    "$ROOT/dev/kubernetes/assign-cpus" "$machine" "$(taskset --cpu-list --pid $$ | sed 's/.*: //')"
  done
  real_kubectl delete namespace bench-backup bench-sentinel bench-cluster --ignore-not-found --timeout 5m >/dev/null
  if [ -n "$BENCH_INSTALLED_OPERATOR" ]; then
    "$TOOLS/helm" uninstall redtier --namespace redtier-system --ignore-not-found --wait --timeout 5m >/dev/null
    real_kubectl delete namespace redtier-system --ignore-not-found --timeout 5m >/dev/null
    real_kubectl delete --filename "$ROOT/crds" --ignore-not-found --timeout 5m >/dev/null
  fi
  exit "$status"
}
