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
set -u
. "${0%/*}/common.sh"

# The fence is min-replicas-to-write 900000PPP. PPP is the previous value, plus 500 if min-replicas-max-lag was 0, which turns the
# directive off. A larger value is the fence of a migration.
fence_base=900000000

# The operator queries every Redis node at least every 3 s, and may wait for other pods that do not answer.
operator_silence_seconds=8

# Reads the settings again, and fails if this process is no longer needed.
is_active() {
  FENCE_ISOLATED_PRIMARY=no
  . "$config/start.env" # SENTINELS, FENCE_ISOLATED_PRIMARY
  read_line "$auth/password"
  password=$line
  read_line "$run/fence.pid"
  [ "$FENCE_ISOLATED_PRIMARY" = yes ] && [ "$line" = $$ ]
}

# Reads one reply to INFO replication, and sets $situation to replica, replicated or alone. The link of a standby announces port 0.
read_situation() {
  situation=
  while IFS= read -r line; do
    case $line in
      role:master*) situation=alone ;;
      role:*) situation=replica ;;
      slave[0-9]*,port=[1-9]*,state=online,*,lag=[01][!0-9]*) [ "$situation" != alone ] || situation=replicated ;;
      master_replid:*) return 0 ;;
      NOAUTH* | NOPERM*) return 1 ;;
    esac
  done
  return 1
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

# Prints the opinion of the sentinel $1: confirms:$1, replaced, promoting, answers, or nothing if it cannot be reached.
ask_sentinel() {
  reply probe "$1" 26379 SENTINEL MASTER "$primary_name" 2>&1 | awk -v self="$POD_IP" -v name="$1" '
    /^(ERR|NOAUTH|NOPERM)/ { opinion = "answers" }
    NR % 2 == 0 && key == "ip" { ip = $0 }
    NR % 2 == 0 && key == "flags" {
      opinion = ip != self ? "replaced" : $0 == "master" ? "confirms:" name : $0 ~ /failover_in_progress/ ? "promoting" : "answers"
    }
    { key = $0 }
    END { print opinion }'
}

# Sets $reached and $confirmed to yes or no. A sentinel that names another primary does not count as reached.
ask_sentinels() {
  answering=0 confirming=0 objecting=0
  for opinion in $(for sentinel in $SENTINELS; do ask_sentinel "$sentinel" & done); do
    [ "$opinion" = replaced ] || answering=$((answering + 1))
    case $opinion in
      confirms:*) confirming=$((confirming + 1)) supporter=${opinion#*:} ;;
      replaced | promoting) objecting=$((objecting + 1)) ;;
    esac
  done
  # shellcheck disable=SC2086
  set -- $SENTINELS
  reached=no confirmed=no
  [ $((answering * 2)) -le $# ] || reached=yes
  [ $((confirming * 2)) -le $# ] || [ "$objecting" -gt 0 ] || confirmed=yes
}

reaches_operator() {
  admin CLIENT LIST TYPE normal | awk -v limit="$operator_silence_seconds" '
    / name=redtier-operator / { for (i = 1; i <= NF; i++) if ($i ~ /^idle=/ && substr($i, 6) + 0 < limit + 0) found = 1 }
    END { exit !found }'
}

is_named_by_minority() {
  [ "$confirmed" = no ] && [ "$confirming" -gt 0 ] && [ "$objecting" = 0 ]
}

# Whether the sentinel $supporter knows a Redis node whose history branched off from this one's in a promotion.
finds_later_history() {
  field master_replid "$(cli "$POD_IP" 6379 INFO replication)"
  [ -n "$value" ] || return 1
  for peer in $(cli "$supporter" 26379 SENTINEL REPLICAS "$primary_name" | awk '
    key == "ip" { ip = $0 }
    key == "flags" && !/s_down|disconnected/ { print ip }
    { key = $0 }'); do
    cli "$peer" 6379 INFO replication &
  done | grep -q "^master_replid2:$value"
}

# If the sentinels that replaced this primary are lost, one that missed the failover would make the other Redis nodes copy it. Sentinels
# do that only while it reports the primary role. They are asked again because the partition may have just ended.
park_if_replaced() {
  is_named_by_minority && ! reaches_operator && finds_later_history || return 0
  ask_sentinels
  is_named_by_minority || return 0
  log "parks this primary: it was replaced in a failover that no reachable sentinel remembers"
  admin CONFIG SET replica-priority 0 >/dev/null
  admin REPLICAOF 127.0.0.1 1 >/dev/null
}

# read_directive NAME: sets $value, and fails if Redis does not report a number.
read_directive() {
  value=$(admin CONFIG GET "$1")
  value=${value#"$1"?}
  case $value in "" | *[!0-9]*) return 1 ;; esac
}

# Sets $fenced to yes or no, and $demanded to min-replicas-to-write. Fails if Redis does not answer.
read_fence() {
  read_directive min-replicas-to-write || return 1
  demanded=$value fenced=no
  [ "$demanded" -lt "$fence_base" ] || [ "$demanded" -ge $((fence_base + 1000)) ] || fenced=yes
}

raise_fence() {
  read_fence && [ "$demanded" -lt 500 ] && read_directive min-replicas-max-lag || return 0
  set -- min-replicas-to-write $((fence_base + demanded))
  [ "$value" -gt 0 ] || set -- min-replicas-to-write $((fence_base + demanded + 500)) min-replicas-max-lag 10
  fenced=unknown # Redis may apply a command whose reply is late
  [ "$(admin CONFIG SET "$@")" = OK ] || return 0
  fenced=yes
  log "rejects writes: this primary has no replica, and reaches neither a majority of the sentinels nor the operator"
}

# lift_fence REASON: leaves a value alone that the operator has set in the meantime.
lift_fence() {
  read_fence && [ "$fenced" = yes ] || return 0
  reason=$1
  set -- min-replicas-to-write $((demanded % 500))
  [ $((demanded % 1000)) -lt 500 ] || set -- "$@" min-replicas-max-lag 0
  [ "$(admin CONFIG SET "$@")" = OK ] || return 0
  fenced=no
  log "no longer rejects writes for being isolated: $reason"
}

# Runs for as long as this node is fenced, or a primary without a replica. The first pause gives the replicas and the sentinels time
# to learn of a promotion.
guard() {
  pause=2 confirmations=0
  while sleep "$pause" && is_active; do
    pause=1
    read_situation <<REPLY || return 0
$(cli "$POD_IP" 6379 INFO replication)
REPLY
    [ "$fenced" = no ] || read_fence || continue
    if [ "$fenced" = no ]; then
      [ "$situation" = alone ] || return 0
      confirmations=0
      ask_sentinels
      if [ "$reached" = yes ]; then pause=2; elif ! reaches_operator; then raise_fence; fi
    elif [ "$situation" = replica ]; then
      lift_fence "the node is a replica"
    else
      # Sentinels exchange their configuration every 2 s, so a single confirmation may be outdated.
      ask_sentinels
      if [ "$confirmed" = yes ]; then confirmations=$((confirmations + 1)) pause=2; else confirmations=0; fi
      [ "$confirmations" -lt 2 ] || lift_fence "the sentinels confirm it as the primary"
      park_if_replaced
    fi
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
