# What ./redtier bench measures. Sourced; expects ROOT, STATE, tools.sh, build.sh and cluster.sh.

bench() {
  case "${1:-}" in
    cluster) shift && bench_cluster "$@" ;;
    failover) shift && bench_failover "$@" ;;
    shards) shift && bench_shards "$@" ;;
    backup) shift && bench_backup "$@" ;;
    migration) shift && bench_migration "$@" ;;
    reaction) shift && bench_reaction "$@" ;;
    fleet)
      # shellcheck source=dev/cli/bench-fleet.sh
      . "$ROOT/dev/cli/bench-fleet.sh"
      shift && bench_fleet "$@"
      ;;
    idle) shift && bench_idle "$@" ;;
    sidecar) shift && bench_sidecar "$@" ;;
    network)
      # shellcheck source=dev/cli/bench-network.sh
      . "$ROOT/dev/cli/bench-network.sh"
      shift && bench_network "$@"
      ;;
    features)
      # shellcheck source=dev/cli/bench-features.sh
      . "$ROOT/dev/cli/bench-features.sh"
      shift && bench_features "$@"
      ;;
    capacity)
      # shellcheck source=dev/cli/bench-capacity.sh
      . "$ROOT/dev/cli/bench-capacity.sh"
      shift && bench_capacity "$@"
      ;;
    gateway) shift && bench_gateway "$@" ;;
    size) shift && bench_size "$@" ;;
    policies) shift && bench_policies "$@" ;;
    sample-app) shift && bench_sample_app "$@" ;;
    usage) shift && bench_runtime usage.SamplingBenchmark "$@" ;;
    eviction) shift && bench_runtime usage.EvictionBenchmark "$@" ;;
    tls) shift && bench_runtime tls.TlsBenchmark "$@" ;;
    *) bench_runtime Bench "$@" ;;
  esac
}

# bench_runtime CLASS [OPTION...]
bench_runtime() {
  local class=$1
  shift
  ensure_tools
  rm -rf "$ROOT/dev/benchmarks/target/lib"
  progress "built the benchmarks" build_jars -pl :redtier-benchmarks -am
  "$(java_program)" -cp "$(echo "$ROOT"/dev/benchmarks/target/redtier-benchmarks-*.jar):$ROOT/dev/benchmarks/target/lib/*" "io.redtier.benchmarks.$class" "$@"
}

# Unpacks nginx with its Lua module and its Redis client into $TOOLS/nginx-lua, or fails and prints the reason.
ensure_nginx_lua() {
  [ -d "$TOOLS/nginx-lua" ] || unpack_packages nginx-lua bookworm nginx libnginx-mod-http-ndk libnginx-mod-http-lua \
    lua-resty-core lua-resty-lrucache lua-nginx-redis libluajit2-5.1-2 libluajit2-5.1-common libpcre3
}

bench_sidecar() {
  local nginx=() peers=() trained=()
  ensure_tools
  (ensure_programs nginx:nginx-light) || say "nginx is not there and could not be installed: the comparison with it is left out"
  ! command -v nginx >/dev/null || nginx=(--nginx "$(command -v nginx)")
  ! ensure_nginx_lua || peers+=(--nginx-lua "$TOOLS/nginx-lua")
  ensure_traefik
  ! has_gateway traefik || peers+=(--traefik "$GATEWAYS/traefik")
  rm -rf "$ROOT/dev/benchmarks/target/lib"
  progress "built the benchmarks and the sidecar" build_jars -pl :redtier-benchmarks,sidecar-image -am
  progress "trained the sidecar's AOT cache" train_sidecar "$STATE/trained-sidecar"
  trained=(--trained "$STATE/trained-sidecar/sidecar.jar" --trained-java "$(jdk_home)")
  "$(java_program)" -cp "$(echo "$ROOT"/dev/benchmarks/target/redtier-benchmarks-*.jar):$ROOT/dev/benchmarks/target/lib/*" \
    io.redtier.benchmarks.sidecar.SidecarBenchmark --sidecar "$ROOT/sidecar-image/target/sidecar.jar" "${trained[@]}" "${nginx[@]}" "${peers[@]}" "$@"
}

bench_gateway() {
  local options=() gateway
  while [ $# -gt 0 ]; do
    if [ "$1" != --quick ]; then
      is_output "bench gateway" "$1" "${2:-}" || usage_error "bench gateway: '$1 ${2:-}'; use --quick, --json FILE or --record"
      options+=("$1")
      shift
    fi
    options+=("$1")
    shift
  done
  ensure_tools
  for gateway in nginx traefik; do
    "ensure_$gateway"
    has_gateway "$gateway" || die "bench gateway needs $gateway; the reason is above."
  done
  rm -rf "$ROOT/dev/benchmarks/target/lib"
  progress "built the benchmarks and the rate limit service" build_jars -pl :redtier-benchmarks,sidecar-image -am
  BENCH=$(mktemp -d "$STATE/bench.XXXXXX")
  CLUSTER_PID=
  trap stop_bench EXIT
  "$(java_program)" -cp "$(echo "$ROOT"/dev/benchmarks/target/redtier-benchmarks-*.jar):$ROOT/dev/benchmarks/target/lib/*" \
    io.redtier.benchmarks.gateway.GatewayBenchmark --sidecar "$ROOT/sidecar-image/target/sidecar.jar" --gateways "$GATEWAYS" \
    --directory "$BENCH" "${options[@]}"
}

bench_size() {
  local options=()
  while [ $# -gt 0 ]; do
    case "$1 ${2:-}" in
      "--only names" | "--only jobs" | "--only keys" | "--only responses" | "--only policies" | "--only workload" | "--only clusters") ;;
      *) is_output "bench size" "$1" "${2:-}" \
        || usage_error "bench size: '$1 ${2:-}'; write --only with names, jobs, keys, responses, policies, workload or clusters, --json FILE or --record" ;;
    esac
    options+=("$1" "$2")
    shift 2
  done
  bench_inside size.SizeBenchmark "${options[@]}"
}

# is_output COMMAND OPTION FILE: whether this says where figures go; ends the command if there is no such place.
is_output() {
  case "$2 $3" in
    "--json "?*) [ -d "$(dirname "$3")" ] || usage_error "$1: --json '$3': no folder $(dirname "$3")" ;;
    *) return 1 ;;
  esac
}

# The shop, its PostgreSQL and its Redis are processes of this machine, without a cluster.
bench_sample_app() {
  local options=() build=yes modules=(-Pspring-cache -pl ':redtier-benchmarks,sample-app,:redtier-benchmarks-spring-cache')
  while [ $# -gt 0 ]; do
    case "$1 ${2:-}" in
      "--quick "*)
        options+=("$1")
        shift
        continue
        ;;
      "--no-build "*)
        build=
        shift
        continue
        ;;
      "--only slow-query")
        options+=(--only-slow-query) modules=(-pl ':redtier-benchmarks,sample-app')
        shift 2
        continue
        ;;
      *)
        is_output "bench sample-app" "$1" "${2:-}" \
          || usage_error "bench sample-app: '$1 ${2:-}'; use --quick, --only slow-query, --no-build, --json FILE or --record"
        ;;
    esac
    options+=("$1" "$2")
    shift 2
  done
  ensure_tools
  if [ -n "$build" ]; then
    rm -rf "$ROOT/dev/benchmarks/target/lib" "$ROOT/dev/benchmarks/target/spring-cache/lib"
    progress "built the benchmarks and the apps" build_jars "${modules[@]}" -am
  fi
  [[ -d $ROOT/dev/benchmarks/target/lib && -d $ROOT/sample-app/target/quarkus-app ]] \
    || die "bench sample-app: the benchmarks or the sample app are not built; omit --no-build."
  unpack_postgres
  BENCH=$(mktemp -d "$STATE/bench.XXXXXX")
  CLUSTER_PID=
  trap stop_bench EXIT
  "$(java_program)" -Dorg.slf4j.simpleLogger.defaultLogLevel=warn \
    -cp "$(echo "$ROOT"/dev/benchmarks/target/redtier-benchmarks-*.jar):$ROOT/dev/benchmarks/target/lib/*" io.redtier.benchmarks.shop.SampleAppBenchmark \
    --shop "$ROOT/sample-app/target/quarkus-app/quarkus-run.jar" --spring "$ROOT/dev/benchmarks/target/spring-cache" \
    --postgres "$STATE/postgres-16" --directory "$BENCH" "${options[@]}"
}

# On a cluster of its own, which is kept to two cores wherever there are more.
bench_cluster() {
  json_option "bench cluster" "$@"
  ensure_cluster_tools
  ensure_devcluster
  launch_bench
  measure -cp "$ROOT/dev/benchmarks/target/classes:$DEVCLUSTER" io.redtier.benchmarks.cluster.ClusterBenchmark --pid "$CLUSTER_PID"
}

bench_shards() {
  json_option "bench shards" "$@"
  ensure_tools
  ensure_servers redis-8.0 redis-8.8
  rm -rf "$ROOT/dev/benchmarks/target/lib"
  progress "built the benchmarks and their libraries" build_jars -pl :redtier-benchmarks -am
  launch_operator
  measure -cp "$ROOT/dev/benchmarks/target/classes:$ROOT/dev/benchmarks/target/lib/*:$DEVCLUSTER" \
    io.redtier.benchmarks.rediscluster.ShardsBenchmark --servers "$SERVERS"
}

launch_operator() {
  ensure_tools
  build
  launch_bench
  install_operator
}

# measure_operator CLASS [OPTION...]
measure_operator() {
  local class=$1
  shift
  measure -cp "$ROOT/dev/benchmarks/target/classes:$ROOT/dev/load/target/classes:$DEVCLUSTER:$ROOT/dev/load/target/lib/*" \
    "io.redtier.benchmarks.$class" "$@"
}

bench_migration() {
  local options=()
  while [ $# -gt 0 ]; do
    [[ "$1 ${2:-}" =~ ^--keys\ [1-9][0-9]{0,6}$ ]] || { [ "$1" = --json ] && is_output "bench migration" "$1" "${2:-}"; } \
      || usage_error "bench migration: '$1 ${2:-}'; use --keys with a number from 1 to 9999999, or --json FILE"
    options+=("$1" "$2")
    shift 2
  done
  launch_operator
  measure_operator rediscluster.MigrationBenchmark "${options[@]}"
}

bench_reaction() {
  local options=()
  while [ $# -gt 0 ]; do
    is_output "bench reaction" "$1" "${2:-}" || usage_error "bench reaction: '$1 ${2:-}'; write --json FILE or --record"
    options+=("$1" "$2")
    shift 2
  done
  launch_operator
  measure_operator reaction.ReactionBenchmark --pid "$CLUSTER_PID" "${options[@]}"
}

bench_idle() {
  local options=()
  while [ $# -gt 0 ]; do
    case "$1" in
      --clusters | --seconds)
        [[ ${2:-} =~ ^[1-9][0-9]{0,3}$ ]] || usage_error "bench idle: $1 needs a number from 1 to 9999"
        options+=("$1" "$2")
        ;;
      --only)
        [ "${2:-}" = operator ] || usage_error "bench idle: --only '${2:-}'; use --only operator"
        options+=("$1" "$2")
        ;;
      --json) json_option "bench idle" "${@:1:2}" ;;
      *) usage_error "bench idle: unknown option '$1'; use --only operator, --clusters N, --seconds N or --json FILE" ;;
    esac
    shift 2
  done
  ensure_tools
  ensure_redis_exporter
  bench_inside rediscluster.IdleBenchmark "${options[@]}"
}

bench_policies() {
  local options=()
  while [ $# -gt 0 ]; do
    case "$1 ${2:-}" in
      "--only start" | "--only changes") ;;
      *) is_output "bench policies" "$1" "${2:-}" || usage_error "bench policies: '$1 ${2:-}'; write --only start, --only changes, --json FILE or --record" ;;
    esac
    options+=("$1" "$2")
    shift 2
  done
  bench_inside policies.PoliciesBenchmark "${options[@]}"
}

# bench_inside CLASS [OPTION...]: on a cluster inside the measuring process, which counts the operator's writes; the operator is a
# process of its own.
bench_inside() {
  ensure_tools
  build
  rm -rf "$ROOT/dev/benchmarks/target/lib"
  progress "built the benchmarks" build_jars -pl :redtier-benchmarks -am
  measure_inside "$@"
}

# measure_inside CLASS [OPTION...]: as bench_inside, with the last build.
measure_inside() {
  local class=$1
  shift
  BENCH=$(mktemp -d "$STATE/bench.XXXXXX")
  CLUSTER_PID=
  trap stop_bench EXIT
  : >"$BENCH/hosts"
  "$(java_program)" -Dorg.slf4j.simpleLogger.defaultLogLevel=error -Djava.io.tmpdir="$BENCH" -Djdk.net.hosts.file="$BENCH/hosts" \
    "${INSIDE_JAVA_OPTIONS[@]}" \
    -cp "$ROOT/dev/benchmarks/target/classes:$ROOT/dev/benchmarks/target/lib/*:$DEVCLUSTER" \
    "io.redtier.benchmarks.$class" --root "$ROOT" --directory "$BENCH" "$@" "${JSON[@]}"
}

INSIDE_JAVA_OPTIONS=()
JSON=()
json_option() {
  local command=$1
  shift
  while [ $# -gt 0 ]; do
    case "$1" in
      --json)
        [ $# -gt 1 ] || usage_error "$command: --json needs a file"
        JSON=(--json "$2")
        [ -d "$(dirname "$2")" ] || usage_error "$command: --json '$2': no folder $(dirname "$2")"
        shift 2
        ;;
      *) usage_error "$command: unknown option '$1'; write --json FILE" ;;
    esac
  done
}

launch_bench() {
  progress "built the benchmarks" build_benchmarks
  BENCH=$(mktemp -d "$STATE/bench.XXXXXX")
  trap stop_bench EXIT
  launch_cluster "$BENCH/state" "$BENCH/log" --images "$ROOT/dev/demo/images.json"
  [ "$(nproc)" -le 2 ] || taskset -a -c -p 0,1 "$CLUSTER_PID" >/dev/null
}

measure() {
  "$(java_program)" -Dorg.slf4j.simpleLogger.defaultLogLevel=error -Djava.io.tmpdir="$BENCH" "$@" --kubeconfig "$KUBECONFIG" "${JSON[@]}"
}

build_benchmarks() {
  cd "$ROOT" && ./mvnw -B -ntp -pl :redtier-benchmarks -am compile -Dspotless.check.skip=true
}

stop_bench() {
  local status=$?
  trap '' INT TERM
  stop_jobs "$CLUSTER_PID"
  [ -z "$CLUSTER_PID" ] || kill_cluster "$CLUSTER_PID"
  rm -rf "$BENCH"
  exit "$status"
}
