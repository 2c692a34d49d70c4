# shellcheck shell=bash
# ./redtier test --repeat: repeats tests or a scenario while other processes take the CPUs in bursts, to expose races.
# Sourced; expects ROOT, STATE, tools.sh, help.sh and test-logs.sh. Checked by dev/cli/check-repeat.

# Enough to leave a test's thread a small share of a CPU, but not to stop it.
BURST_PROCESSES_PER_CPU=4

# test_repeatedly RUNS [--seed NUMBER] [--scenario NAME | ARGUMENT_OF_TEST...]
test_repeatedly() {
  local runs=${1:-} seed=1 command directory run failed=()
  [[ $runs =~ ^[1-9][0-9]{0,3}$ ]] || usage_error "test --repeat: '$runs' is not a number of runs; use a number from 1 to 9999"
  shift
  if [ "${1:-}" = --seed ]; then
    seed=${2:-}
    [[ $seed =~ ^[1-9][0-9]{0,8}$ ]] || usage_error "test --repeat: --seed '$seed' is not a seed; use a positive number of up to 9 digits"
    shift 2
  fi
  case ${1:-} in
    --scenario)
      [ $# = 2 ] || usage_error "test --repeat: --scenario needs the name of one scenario, such as tour"
      command=(demo --script "$2")
      ;;
    --repeat | --parts) usage_error "test --repeat: $1 cannot be repeated; name a class or a scenario, or nothing for the default tests" ;;
    *) command=(test "$@") ;;
  esac
  mkdir -p "$STATE/repeat"
  directory=$(mktemp -d "$STATE/repeat/$(date +%Y%m%d-%H%M%S)-XXXXXX")
  say "Running ./redtier ${command[*]} $runs times under CPU contention. The logs are in $directory."
  for ((run = 1; run <= runs; run++)); do
    contended_run "$directory/$run" $((seed + run - 1)) "${command[@]}" || failed+=("$run")
  done
  [ ${#failed[@]} = 0 ] || die "test --repeat: ${#failed[@]} of $runs runs failed: ${failed[*]}. The logs are in $directory."
  say "All $runs runs passed."
}

# contended_run DIRECTORY SEED ARGUMENT...: runs ./redtier once, and keeps its output in DIRECTORY, and after a failure all logs.
contended_run() {
  local directory=$1 seed=$2 begin=$SECONDS status=0 outcome=passed bursts
  shift 2
  mkdir -p "$directory"
  touch "$directory/running"
  trap 'stop_jobs; keep_failure_logs "$directory"; exit 130' INT TERM
  take_cpus "$seed" >/dev/null 2>&1 &
  bursts=$!
  "$ROOT/redtier" "$@" >"$directory/log" 2>&1 &
  wait $! || status=$?
  stop_jobs
  wait "$bursts" 2>/dev/null || :
  if [ "$status" = 0 ]; then rm "$directory/running"; else keep_failure_logs "$directory"; fi
  trap 'exit 130' INT TERM
  # Wrong arguments are wrong in every run.
  if [ "$status" = 2 ] && tail -n 1 "$directory/log" | grep '^redtier: ' >&2; then exit 2; fi
  [ "$status" = 0 ] || outcome=failed
  say "== run ${directory##*/} $outcome in $((SECONDS - begin)) s (seed $seed)"
  [ "$status" != 0 ] || return 0
  grep -E '^failed: |^ *FAILED: |^redtier: ' "$directory/log" || tail -n 5 "$directory/log"
  return 1
}

# take_cpus SEED: occupies all CPUs for 0.2 to 1.5 s after each pause of 1 to 6 s, until the calling script exits.
take_cpus() {
  local processes tenths busy session
  # Linux can share the CPUs between sessions instead of processes, and each pod of the embedded cluster is a session.
  session=$(command -v setsid) || session='env'
  processes=$(($(getconf _NPROCESSORS_ONLN) * BURST_PROCESSES_PER_CPU))
  RANDOM=$1
  while kill -0 $$; do
    tenths=$((10 + RANDOM % 51))
    sleep "$((tenths / 10)).$((tenths % 10))"
    busy=()
    while [ ${#busy[@]} -lt "$processes" ]; do
      # The loop has its own limit, in case this function is killed during a burst.
      "$session" bash -c 'while ((SECONDS < 4)); do :; done' &
      busy+=($!)
    done
    tenths=$((2 + RANDOM % 14))
    sleep "$((tenths / 10)).$((tenths % 10))"
    kill "${busy[@]}" || :
    wait
  done
}
