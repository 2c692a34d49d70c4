# shellcheck shell=bash
# ./redtier bench network. Sourced by bench.sh.

bench_network() {
  local options=() step='' baseline='' prepare=prepare_network_bench only='' prepared=$STATE/bench-network
  while [ $# -gt 0 ]; do
    case $1 in
      --prepare | --prepared) step=$1 ;;
      --smoke) options+=("$1") ;;
      --only)
        [[ ${2:-} == hits || ${2:-} == calls ]] || usage_error "bench network: --only '${2:-}'; use --only hits or --only calls"
        only=" --only $2" prepare=prepare_hits_bench prepared=$STATE/bench-network-hits
        options+=("--only-$2")
        shift
        ;;
      --baseline)
        [ -f "${2:-}/sidecar-image/target/sidecar.jar" ] || usage_error "bench network: --baseline needs a built checkout"
        baseline=$(cd "$2" && pwd)
        shift
        ;;
      *)
        is_output "bench network" "$1" "${2:-}" \
          || usage_error "bench network: '$1'; use --only hits|calls, --baseline CHECKOUT, --prepare, --prepared, --smoke, --json FILE or --record"
        options+=("$1" "$2")
        shift
        ;;
    esac
    shift
  done
  [[ $step != --prepared || -z $baseline ]] || usage_error "bench network: pass --baseline with --prepare, not with --prepared"
  ensure_tools
  [ "$step" = --prepared ] || "$prepare" "$prepared" "$baseline"
  [ "$step" != --prepare ] || return 0
  [ -d "$prepared/classes" ] || die "bench network: nothing is prepared; run ./redtier bench network$only --prepare."
  [ ! -d "$prepared/baseline" ] || options+=(--baseline "$prepared/baseline/sidecar.jar")
  rm -rf "$prepared/run" && mkdir "$prepared/run"
  "$(java_program)" -cp "$prepared/classes:$prepared/lib/*" io.redtier.benchmarks.network.NetworkBenchmark \
    --sidecar "$prepared/sidecar/sidecar.jar" --sidecar-java "$(jdk_home)" --nginx-lua "$TOOLS/nginx-lua" \
    --gateways "$GATEWAYS" --directory "$prepared/run" "${options[@]}"
}

# prepare_hits_bench DIRECTORY BASELINE: as prepare_network_bench, without the sidecars and their peers.
prepare_hits_bench() {
  rm -rf "$1" "$ROOT/dev/benchmarks/target/lib"
  progress "built the benchmarks" build_jars -pl :redtier-benchmarks -am
  mkdir -p "$1"
  if [ -n "$2" ]; then
    mkdir -p "$1/baseline/lib"
    cp "$2"/sidecar-image/target/lib/redtier-runtime-*.jar "$1/baseline/lib/"
  fi
  cp -R "$ROOT"/dev/benchmarks/target/{lib,classes} "$1/"
}

# prepare_network_bench DIRECTORY BASELINE: fetches the peers, and puts the built programs in DIRECTORY. BASELINE may be empty.
prepare_network_bench() {
  local gateway
  for gateway in nginx traefik; do
    "ensure_$gateway"
    has_gateway "$gateway" || die "bench network needs $gateway; the reason is above."
  done
  ensure_nginx_lua || die "bench network needs nginx with Lua; the reason is above."
  rm -rf "$1" "$ROOT/dev/benchmarks/target/lib"
  progress "built the benchmarks and the sidecar" build_jars -pl :redtier-benchmarks,sidecar-image -am
  progress "trained the sidecar's AOT cache" train_sidecar "$1/sidecar"
  [ -z "$2" ] || ROOT=$2 progress "trained the baseline's AOT cache" train_sidecar "$1/baseline"
  cp -R "$ROOT"/dev/benchmarks/target/{lib,classes} "$1/"
}
