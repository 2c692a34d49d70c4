# shellcheck shell=bash
# ./redtier bench features. Sourced by bench.sh.

bench_features() {
  local options=() step='' prepared=$STATE/bench-features
  while [ $# -gt 0 ]; do
    case $1 in
      --prepare | --prepared)
        step=$1
        shift
        continue
        ;;
      --only)
        [[ ${2:-} =~ ^(library|spring|quarkus|proxy|node|python|plugin)$ ]] \
          || usage_error "bench features: --only '${2:-}'; use library, spring, quarkus, proxy, node, python or plugin"
        ;;
      --seed) [[ ${2:-} =~ ^[0-9]{1,18}$ ]] || usage_error "bench features: --seed needs a whole number of at most 18 digits" ;;
      --warm-up) [[ ${2:-} =~ ^[1-9][0-9]?$ ]] || usage_error "bench features: --warm-up needs a factor from 1 to 99" ;;
      *)
        is_output "bench features" "$1" "${2:-}" \
          || usage_error "bench features: '$1'; use --only INTERFACE, --seed N, --warm-up FACTOR, --prepare, --prepared, --json FILE or --record"
        ;;
    esac
    options+=("$1" "$2")
    shift 2
  done
  ensure_tools
  ensure_node
  [ "$step" = --prepared ] || prepare_features_bench "$prepared"
  [ "$step" != --prepare ] || return 0
  [ -d "$prepared/classes" ] || die "bench features: nothing is prepared; run ./redtier bench features --prepare."
  rm -rf "$prepared/run" && mkdir "$prepared/run"
  # The process that measures must leave both CPUs to the callers and their compilers.
  NODE_PATH=$TOOLS/bench-features/node_modules PYTHONPATH=$ROOT/clients/python:$TOOLS/redis-py/usr/lib/python3/dist-packages \
    "$(java_program)" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$prepared/classes:$prepared/lib/*" \
    io.redtier.benchmarks.features.FeaturesBenchmark --root "$ROOT" --prepared "$prepared" --nginx "$GATEWAYS/nginx" "${options[@]}"
}

# prepare_features_bench DIRECTORY: fetches the peers, and puts the built programs in DIRECTORY.
prepare_features_bench() {
  local target=$ROOT/dev/benchmarks/target
  # shellcheck source=dev/cli/node-packages.sh
  . "$ROOT/dev/cli/node-packages.sh"
  ensure_packages bench-features "$ROOT/dev/benchmarks/features/package.json"
  ensure_programs /usr/bin/python3:python3
  [ -d "$TOOLS/redis-py" ] || unpack_packages redis-py bookworm python3-{redis,async-timeout,deprecated,packaging,wrapt} \
    || die "bench features needs redis-py; the reason is above."
  ensure_nginx
  has_gateway nginx || die "bench features needs nginx; the reason is above."
  rm -rf "$1" "${target:?}/lib" "$target/spring-cache/lib"
  progress "built the benchmarks, their apps, the sidecar and the plugin" build_jars -Pspring-cache,quarkus-cache -am \
    -pl :redtier-benchmarks-spring-cache,:redtier-benchmarks-quarkus-cache,:redtier-sidecar-image,:redtier-kubectl
  progress "trained the sidecar's AOT cache" train_sidecar "$1/sidecar"
  mkdir "$1/bin" "$1/spring"
  progress "installed the plugin" install_plugin "$1/bin" "$1/plugin"
  cp -R "$target"/spring-cache/{lib,classes} "$1/spring/"
  cp -R "$target/quarkus-cache/quarkus-app" "$1/quarkus"
  cp -R "$target"/{lib,classes} "$1/"
}
