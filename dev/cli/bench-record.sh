# shellcheck shell=bash
# ./redtier bench --record and ./redtier bench tables. Sourced; expects ROOT, STATE, tools.sh, build.sh, cluster.sh and bench.sh.

bench_command() {
  local options=() record='' runs=''
  mkdir -p "$STATE"
  if [ "${1:-}" = tables ]; then
    [ $# -eq 1 ] || usage_error "bench tables takes no options"
    publish_results
    return
  fi
  while [ $# -gt 0 ]; do
    case $1 in
      --record) record=yes ;;
      --runs)
        [[ ${2:-} =~ ^[13579]$ ]] || usage_error "bench: --runs needs an odd number from 1 to 9"
        runs=$2
        shift
        ;;
      *) options+=("$1") ;;
    esac
    shift
  done
  case ${options[0]:-} in network | features | failover | fleet | capacity) select_recommended_versions ;; esac
  if [ -n "$record" ]; then
    record_bench "${runs:-1}" "${options[@]}"
  else
    [ -z "$runs" ] || usage_error "bench: --runs needs --record"
    bench "${options[@]}"
  fi
}

# Selects the recommended Redis. If it is unavailable, the machine's version is measured and recorded.
select_recommended_versions() {
  ensure_servers redis-8.8
  ! has_server redis-8.8 || export DEVCLUSTER_REDIS=$SERVERS/redis-8.8 PATH=$SERVERS/redis-8.8/bin:$PATH
}

# record_bench RUNS [NAME] [OPTION...]
record_bench() {
  local runs=$1 name=library commit machine dir run json='' options=()
  shift
  while [ $# -gt 0 ]; do
    if [[ $1 == --json && $# -gt 1 ]]; then
      is_output bench "$1" "$2" && json=$2
      shift
    else
      options+=("$1")
    fi
    shift
  done
  set -- "${options[@]}"
  [[ ${1:--} == -* ]] || name=$1
  commit=$(git -C "$ROOT" rev-parse --short=8 HEAD) || die "bench: --record stores the commit that it measures, and $ROOT is not a Git checkout."
  git -C "$ROOT" diff --quiet HEAD -- . ':!*.md' ':!dev/benchmarks/results' || commit+=-dirty
  ensure_cluster_tools
  machine="$(nproc) CPUs, Redis $(redis-server --version | sed 's/.* v=\([^ ]*\).*/\1/'), Java $(java_major "$(java_program)")"
  machine+=", load average $(cut -d ' ' -f 1 /proc/loadavg) before the start"
  dir=$(mktemp -d "$STATE/record-$name.XXXXXX")
  for ((run = 1; run <= runs; run++)); do
    "$ROOT/redtier" bench "$@" --json "$dir/$run.json"
  done
  [ -z "$json" ] || cp "$dir/$runs.json" "$json"
  publish_results --name "$name" --command "$(recorded_command "$@")" --commit "$commit" --machine "$machine" "$dir"/*.json
  rm -rf "$dir"
}

# Prints the command with the baseline's version in place of its directory, which exists only on this machine.
recorded_command() {
  local command='./redtier bench' previous='' option checkout jars version
  for option in "$@"; do
    if [ "$previous" = --baseline ]; then
      checkout=$(realpath "$option")
      option=''
      if [[ $checkout == *.jar ]]; then
        option=${checkout#"${checkout%/*/target/*}"}
        checkout=${checkout%"$option"}
      fi
      jars=("$checkout"/sidecar*/target/lib/redtier-runtime-*.jar)
      version=baseline
      [ ! -f "${jars[0]}" ] || version=$(basename "${jars[0]##*/redtier-runtime-}" .jar)
      option=../redtier-$version$option
    fi
    command+=" $option"
    previous=$option
  done
  echo "$command"
}

# Builds the benchmarks only if the last build lacks the libraries or is older than the sources.
publish_results() {
  local module=$ROOT/dev/benchmarks
  local class=$module/target/classes/io/redtier/benchmarks/results/PublishResults.class
  ensure_jdk
  if [ ! -d "$module/target/lib" ] || [ ! -f "$class" ] || [ -n "$(find "$module/src/main" -newer "$class")" ]; then
    progress "built the benchmarks" build_jars -pl :redtier-benchmarks -am
  fi
  "$(java_program)" -cp "$module/target/classes:$module/target/lib/*" io.redtier.benchmarks.results.PublishResults --root "$ROOT" "$@"
}
