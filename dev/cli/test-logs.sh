# shellcheck shell=bash
# Keeps the logs of a part or of a repeated run, which the next one would overwrite. Sourced; expects ROOT and STATE.
# Checked by dev/cli/check-parts and dev/cli/check-repeat.

# start_part_logs NAME
start_part_logs() {
  keep_interrupted_parts
  rm -rf "$STATE/parts/${1:?}"
  mkdir -p "$STATE/parts/$1"
  touch "$STATE/parts/$1/running"
}

keep_interrupted_parts() {
  local directory
  for directory in "$STATE"/parts/*; do
    [ ! -f "$directory/running" ] || keep_part_logs "${directory##*/}" failed
  done
}

# keep_part_logs NAME OUTCOME: a passed part keeps Maven's log until its next attempt. Each failed attempt moves to parts/failed.
keep_part_logs() {
  local directory=$STATE/parts/$1
  if [ "$2" = failed ]; then
    keep_failure_logs "$directory"
    cp "$directory.log" "$directory/log"
    mkdir -p "$STATE/parts/failed"
    mv --no-target-directory "$directory" "$(mktemp -d "$STATE/parts/failed/$1-$(date +%Y%m%d-%H%M%S)-XXXXXX")"
  else
    copy_new_logs "$directory" "$ROOT" target/test.log
    rm "$directory/running"
  fi
}

# keep_failure_logs DIRECTORY: copies Maven's log, the test reports, and the logs of the clusters and of their pods.
keep_failure_logs() {
  copy_new_logs "$1" "$ROOT" target/test.log "$ROOT"/{*,*/*}/target/{*-reports,*.log,*.jsonl,chaos-clusters/*/logs}
  copy_new_logs "$1" "$STATE" "$STATE"/{.,fuzz,demo}/*.log demo/logs kubernetes-tests
  rm -f "$1/running"
}

# copy_new_logs DIRECTORY BASE PATH...: copies the files below BASE that are newer than DIRECTORY/running.
copy_new_logs() (
  directory=$(realpath "$1")
  cd "$2" || exit
  for path in "${@:3}"; do
    path=${path#"$2"/}
    [ ! -e "$path" ] || find "$path" -type f -newer "$directory/running" ! -name kubeconfig -exec cp --parents --target-directory "$directory" {} +
  done
)
