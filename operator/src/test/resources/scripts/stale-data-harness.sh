# shellcheck shell=sh disable=SC1091,SC2034,SC2154
# Gives stale-data-rules.sh the observations in the variables seen_*, and records its calls.
. "$config/stale-data-rules.sh"

observe_node() {
  calls="$calls node;" reported=$seen_role connected=$seen_connected priority=$seen_priority
  [ -n "$reported" ] || return 1
  history=$seen_history offset=$seen_offset host=${seen_host:-$host}
}
observe_primary() { calls="$calls primary;" answer=$seen_primary; }
observe_sentinels() { calls="$calls sentinels;" views=$seen_views; }
queue() { calls="$calls queue $*;"; }
restore_priority() { calls="$calls restore;" && [ "$seen_ok" = yes ]; }
log() { :; }

print_state() {
  echo "start='$start' role='$role' host='$host' barred='$barred' queued='$queued' current_at='$current_at'" \
    "excused_at='$excused_at' own_epoch='$own_epoch' promoted_at='$promoted_at' target='$target'" \
    "target_history='$target_history' target_at='$target_at'" "$@"
}

run_check() {
  calls='' settled=yes
  check
  is_settled || settled=no
  print_state "settled='$settled'$calls"
}

run_watch() {
  settled=yes current_at=$((1000 - age)) now=1000
  stays_settled || settled=no
  echo "settled='$settled' age='$((now - current_at))'"
}
