# shellcheck shell=bash
# Steps of the end-to-end cases that start rolling updates, and let them race with drains. Sourced by suite.sh.

BACKLOG=100

# change_backlog NAME: changes a directive that needs a restart.
change_backlog() {
  BACKLOG=$((BACKLOG + 1))
  k patch rdc "$1" --type merge --patch "{\"spec\": {\"config\": {\"tcp-backlog\": \"$BACKLOG\"}}}" >/dev/null
  until_true 60 is_observed "$1" || untrue "the operator has not seen the change of $1"
}

# finish_update NAME
finish_update() {
  until_true 600 has_reason "rdc/$1" ConfigurationApplied Applied \
    || untrue "the rolling update of $1 has not finished: $(condition "rdc/$1" Progressing message)"
  await_healthy "$1"
}

# race_drain_and_update NAME FIRST: drains the Kubernetes node of a primary during a rolling update. FIRST is drain or update.
# The other one starts when FIRST has replaced a Redis pod. Both must finish.
race_drain_and_update() {
  local node uids processes drain
  node=$(node_of "$(primaries "$1" | cut -d ' ' -f 1)")
  uids=$(of_pods "$1" .metadata.uid | tr ' ' '\n')
  processes=$(redis_processes "$1")
  if [ "$2" = update ]; then
    change_backlog "$1"
    until_true 180 prints_other "$processes" redis_processes "$1" || untrue "the update has replaced no pod of $1"
  fi
  kubectl drain "$node" --pod-selector "redtier.io/cluster=$1" --delete-emptydir-data --timeout 10m >"$SUITE/drain.log" 2>&1 &
  drain=$!
  if [ "$2" = drain ]; then
    until_true 180 prints_other "$processes" redis_processes "$1" || untrue "the drain has replaced no pod of $1"
    change_backlog "$1"
  fi
  wait "$drain" || untrue "the drain of $node has failed: $(tail -n 3 "$SUITE/drain.log")"
  kubectl uncordon "$node" >/dev/null
  finish_update "$1"
  prints_none_of "$uids" of_pods "$1" .metadata.uid || untrue "the update has skipped a pod of $1"
  seen "the $2 was first; $node is drained, and the update has finished"
}
