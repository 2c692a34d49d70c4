#!/bin/sh
# Keeps the sentinels from promoting a Redis node whose data is outdated; runs alongside Redis in Sentinel mode, POSIX sh.
#
# Sentinels skip a replica whose link has long been down. They accept one whose link has never been up, one that has just noticed
# the loss of its link after a hang, and a former primary that has not been demoted yet. The nodes with the current data would then
# copy that node. So this script sets replica-priority 0:
#  - on a replica that has not caught up since its start or its demotion, or that has missed the writes of $limit seconds;
#  - on a former primary whose successor has failed. It also parks that node, because sentinels read the priority of replicas only.
# The operator ignores the priority when it compares the nodes and elects one.
#
# This file observes and acts, and stale-data-rules.sh decides.
set -u
. "${0%/*}/common.sh"
. "${0%/*}/stale-data-rules.sh"

read_clock() {
  read_line /proc/uptime
  now=${line%%.*}
  [ -n "$now" ] || now=$(date +%s)
}

# Reads the settings again, and fails if this process is no longer needed.
is_active() {
  FOLLOWING=no
  . "$config/start.env" # REPLICAS, SENTINELS, FOLLOWING
  read_line "$auth/password"
  password=$line
  read_line "$run/stale-data.pid"
  [ "$line" = $$ ] && [ "$REPLICAS" -gt 0 ] && [ "$FOLLOWING" != yes ]
}

# Returns when this node is no longer connected, changes its role, or hangs. One redis-cli repeats the query. The ticks interrupt the
# wait for its reply, because POSIX sh cannot read with a timeout.
await_trouble() {
  rm -f "$run/stale-data.pipe" && mkfifo "$run/stale-data.pipe" || return 0
  (
    reply_seconds=300
    call probe "$POD_IP" 6379 -r -1 -i 2 INFO replication
    echo NOAUTH
  ) >"$run/stale-data.pipe" 2>/dev/null &
  while sleep 5 && echo tick; do :; done >"$run/stale-data.pipe" 2>/dev/null &
  while read_state && read_clock && stays_settled; do :; done <"$run/stale-data.pipe"
}

observe_node() {
  read_state <<REPLY
$(cli "$POD_IP" 6379 INFO replication)
REPLY
}

# Sets $answer to the reply of this replica's primary to INFO replication.
observe_primary() {
  answer=$(cli "$host" 6379 INFO replication)
}

restore_priority() {
  [ "$(admin CONFIG SET replica-priority 100)" = OK ]
}

# queue COMMAND...: sends commands to this pod's Redis without waiting for the reply to AUTH. A Redis that hangs then executes them
# before it answers the sentinels again.
queue() {
  find_options "$POD_IP" 6379
  # shellcheck disable=SC2086
  {
    [ -z "$password" ] || printf 'AUTH %s %s\n' "${administrator:-default}" "$(quoted "$password")"
    printf '%s\n' "$@"
  } | redis-cli $options -h "$POD_IP" --pipe --pipe-timeout 0 >/dev/null 2>&1 &
}

initialize "$1"
checks=0
# A sentinel asks a connected replica for its priority only every 10 s, so the first checks follow each other quickly.
while is_active; do
  read_clock
  check
  if is_settled; then
    await_trouble
    read_clock
    is_current || continue
  fi
  checks=$((checks + 1))
  if [ "$checks" -lt 25 ] && [ "$barred" = yes ]; then sleep 0.2; else sleep 1; fi
done
read_line "$run/stale-data.pid"
[ "$line" != $$ ] || rm -f "$run/stale-data.pid"
