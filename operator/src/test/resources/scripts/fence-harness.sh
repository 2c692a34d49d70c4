# shellcheck shell=sh disable=SC1091,SC2034,SC2154
# Gives fence-rules.sh the observations in the variables seen_*, and records its calls.
. "$config/fence-rules.sh"

observe_node() { calls="$calls node;" situation=$seen_situation && [ "$situation" != silent ]; }
observe_sentinels() { calls="$calls sentinels;" views=$seen_views seen_views=$seen_later_views; }
reaches_operator() { calls="$calls operator;" && [ "$seen_operator" = yes ]; }
finds_later_history() { calls="$calls history $1;" && [ "$seen_successor" = yes ]; }
read_directive() {
  calls="$calls get $1;"
  if [ "$1" = min-replicas-max-lag ]; then value=$seen_lag; else value=$seen_required seen_required=$seen_later_required; fi
  [ -n "$value" ]
}
set_directives() { calls="$calls set $*;" && [ "$seen_ok" = yes ]; }
park() { calls="$calls park;"; }
log() { :; }

run_check() {
  calls='' again=yes
  check_fence || again=no
  echo "fenced='$fenced' confirmations='$confirmations' pause='$pause' again='$again'$calls"
}
