#!/bin/sh
# Stops the writes of an isolated primary in Sentinel mode; runs alongside Redis, POSIX sh.
#
# A primary is isolated if it has no replica, and reaches neither a majority of the sentinels nor the operator. The sentinels may
# then promote another Redis node, and the writes of this one would be discarded. Redis rejects them with NOREPLICAS until:
#  - the node has become a replica;
#  - a majority of the sentinels confirms it as the primary; or
#  - the operator has confirmed it as the primary, and sets min-replicas-to-write back to the value of the spec.
# An operator that reaches the primary either confirms it or fences it, so this script leaves the decision to the operator.
# A replica that reconnects proves nothing, because it may not have heard of a failover yet.
#
# This file observes and acts, and fence-rules.sh decides.
set -u
. "${0%/*}/common.sh"
. "${0%/*}/fence-rules.sh"

# Reads the settings again, and fails if this process is no longer needed.
is_active() {
  FENCE_ISOLATED_PRIMARY=no
  . "$config/start.env" # SENTINELS, FENCE_ISOLATED_PRIMARY
  read_line "$auth/password"
  password=$line
  read_line "$run/fence.pid"
  [ "$FENCE_ISOLATED_PRIMARY" = yes ] && [ "$line" = $$ ]
}

# Returns when this node is a primary without a replica, or the connection has ended. One redis-cli repeats the query, so a healthy
# pod starts no programs.
await_loss_of_replicas() {
  rm -f "$run/fence.pipe" && mkfifo "$run/fence.pipe" || return 0
  (
    reply_seconds=300
    call probe "$POD_IP" 6379 -r -1 -i 2 INFO replication
  ) >"$run/fence.pipe" &
  while read_situation && [ "$situation" != alone ]; do :; done <"$run/fence.pipe"
}

observe_node() {
  read_situation <<REPLY
$(cli "$POD_IP" 6379 INFO replication)
REPLY
}

reaches_operator() {
  admin CLIENT LIST TYPE normal | lists_operator
}

# Whether the sentinel $1 knows a Redis node whose history branched off from this one's in a promotion.
finds_later_history() {
  field master_replid "$(cli "$POD_IP" 6379 INFO replication)"
  [ -n "$value" ] || return 1
  for peer in $(query_sentinel "$1" REPLICAS ip flags | awk -F / '$2 !~ /s_down|disconnected/ { print $1 }'); do
    cli "$peer" 6379 INFO replication &
  done | grep -q "^master_replid2:$value"
}

# read_directive NAME: sets $value, and fails if Redis does not report a number.
read_directive() {
  value=$(admin CONFIG GET "$1")
  value=${value#"$1"?}
  case $value in "" | *[!0-9]*) return 1 ;; esac
}

# set_directives NAME VALUE...
set_directives() {
  [ "$(admin CONFIG SET "$@")" = OK ]
}

park() {
  admin CONFIG SET replica-priority 0 >/dev/null
  admin REPLICAOF 127.0.0.1 1 >/dev/null
}

# A sentinel demotes a second primary only after 8 s, in which it would learn of a failover. It does not wait if that Redis node was
# already a primary when it last answered, as a former primary is for up to 10 s after its demotion. If the other sentinels promote that
# node during a partition, it would copy this one as soon as the partition ends. A reset makes the sentinel wait again.
reset_outdated_sentinels() {
  # DNS may be on the other side of the partition. The user proves that a client is a sentinel.
  sentinel_user=default
  [ -z "$password" ] || sentinel_user=redtier-sentinel
  # shellcheck disable=SC2046
  set -- $(admin CLIENT LIST TYPE normal | sentinel_addresses "$sentinel_user")
  [ $(($# * 2)) -le "$sentinel_count" ] || return 0
  # A service mesh hides the addresses of clients.
  for view in $views; do set -- "$@" "${view%%/*}"; done
  for outdated; do
    query_sentinel "$outdated" REPLICAS role-reported flags | grep -q '^master/.*s_down' || continue
    [ "$(named_by "$outdated")" = "$POD_IP" ] || continue
    [ "$(act "$outdated" 26379 SENTINEL RESET "$primary_name")" = 1 ] || continue
    log "reset the sentinel $outdated, which could otherwise undo a failover when the partition ends"
  done
}

# Runs for as long as this node is fenced, or a primary without a replica. The first pause gives the replicas and the sentinels time
# to learn of a promotion.
guard() {
  pause=2 confirmations=0
  while sleep "$pause" && is_active && reached=yes && check_fence; do
    [ "$reached" = yes ] || reset_outdated_sentinels
  done
}

fenced=unknown
while guard && is_active; do
  [ "$fenced" != no ] || await_loss_of_replicas
done
read_line "$run/fence.pid"
if [ "$line" = $$ ]; then
  lift_fence "spec.sentinel.fenceIsolatedPrimary is false"
  rm -f "$run/fence.pid"
fi
