#!/bin/sh
# Keeps the sentinels from promoting a Redis node whose data is outdated; runs alongside Redis in Sentinel mode, POSIX sh.
#
# Sentinels skip a replica whose link has long been down. They accept one whose link has never been up, one that has just noticed
# the loss of its link after a hang, and a former primary that has not been demoted yet. The nodes with the current data would then
# copy that node. So this script sets replica-priority 0:
#  - on a replica that has not caught up since its start or its demotion, or that has missed the writes of $limit seconds;
#  - on a former primary whose successor has failed. It also parks that node, because sentinels read the priority of replicas only.
# The operator ignores the priority when it compares the nodes and elects one.
set -u
. "${0%/*}/common.sh"

limit=10

# How Redis starts: in a new RedisCluster (new), with a priority of 0 (barred), or it runs already (running).
start=$1

# The last time at which this node had all writes, as a replica; or had a replica, as a primary. Empty if there was none.
current_at=
# The last time at which the sentinels showed that the primary has accepted no writes since $current_at.
excused_at=0
# Whether this script is responsible for a priority of 0. The operator also sets that priority, before a scale-in.
barred=no
[ "$start" != barred ] || barred=yes
role=replica own_epoch=0 host='' target='' queued=no checks=0

read_clock() {
  read_line /proc/uptime
  now=${line%%.*}
  [ -n "$now" ] || now=$(date +%s)
}

# Reads the settings again, and fails if this process is no longer needed. A rollback of the operator removes this file.
is_active() {
  FOLLOWING=no
  . "$config/start.env" # REPLICAS, SENTINELS, FOLLOWING
  read_line "$auth/password"
  password=$line
  read_line "$run/stale-data.pid"
  [ "$line" = $$ ] && [ -e "$config/stale-data.sh" ] && [ "$REPLICAS" -gt 0 ] && [ "$FOLLOWING" != yes ]
}

# Reads one reply to INFO replication. Sets $reported to primary or replica, and $connected to yes if a replica receives data, or a
# primary has a replica. The sentinels' hello messages pass through the link every 2 s. Fails if there is no reply.
read_state() {
  reported='' connected=no priority=''
  while IFS= read -r entry; do
    case $entry in
      role:master*) reported=primary ;;
      role:*) reported=replica ;;
      master_host:*) field master_host "$entry" && host=$value ;;
      master_last_io_seconds_ago:[0-3][!0-9]* | slave[0-9]*,port=[1-9]*,state=online,*,lag=[0-3][!0-9]*) connected=yes ;;
      slave_priority:*) field slave_priority "$entry" && priority=$value ;;
      master_replid:*) field master_replid "$entry" && history=$value ;;
      master_repl_offset:*) field master_repl_offset "$entry" && offset=$value && return 0 ;;
      tick) read_clock && [ $((now - current_at)) -lt 6 ] || return 1 ;;
      NOAUTH* | NOPERM*) return 1 ;;
    esac
  done
  return 1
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
  while read_state && [ "$reported $connected" = "$role yes" ] && read_clock && [ $((now - current_at)) -lt 6 ]; do
    current_at=$now
  done <"$run/stale-data.pipe"
}

# Prints one line for each sentinel that answers: the epoch, the primary's address, the seconds since the primary's last reply, the
# role that the primary reports, and the flags.
ask_sentinels() {
  for sentinel in $SENTINELS; do
    cli "$sentinel" 26379 SENTINEL MASTER "$primary_name" | awk '
      NR % 2 { key = $0; next }
      { of[key] = $0 }
      END { if (of["ip"]) print of["config-epoch"], of["ip"], int(of["last-ok-ping-reply"] / 1000), of["role-reported"], of["flags"] }' &
  done
  wait
}

# Whether a majority of the sentinels shows, without objection, that the primary failed when this replica lost it. A primary that has
# restarted answers again, but is parked.
has_lost_primary() {
  # shellcheck disable=SC2086
  set -- $SENTINELS
  (ask_sentinels) | awk -v total=$# -v host="$host" \
    -v away=$((now - current_at)) -v limit="$limit" -v unexcused=$((now - excused_at)) '
    $2 == host && ($3 >= 2 && away - $3 < limit || $4 != "master" && unexcused < limit) { agreeing++; next }
    { objection = 1 }
    END { exit objection || agreeing * 2 <= total }'
}

# Whether a later primary than this one has failed. Remembers the epoch in which this node is the primary. Just after a promotion,
# the sentinels may still name the predecessor. If none answered then, whichever other node they name counts as a successor.
has_failed_successor() {
  [ -n "$own_epoch" ] || [ $((now - promoted_at)) -lt "$limit" ] || own_epoch=0
  # shellcheck disable=SC2046
  set -- $( (ask_sentinels) | grep -v failover_in_progress | sort -n | tail -n 1)
  [ $# = 5 ] || return 1
  if [ "$2" = "$POD_IP" ] || [ -z "$own_epoch" ]; then own_epoch=$1; fi
  [ "$1" -gt "$own_epoch" ] && { [ "$3" -ge 2 ] || [ "$4" != master ]; }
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

# bar REASON [COMMAND]: repeats the commands for as long as Redis answers without having executed them.
bar() {
  [ "$barred" = yes ] || log "the sentinels must not promote this node: $1"
  barred=yes
  shift
  if [ "$priority" != 0 ] && [ "$queued" = no ]; then
    queue "CONFIG SET replica-priority 0" "$@"
    queued=yes
  fi
}

allow_promotion() {
  [ "$barred" = yes ] && [ -n "$reported" ] && [ "$(admin CONFIG SET replica-priority 100)" = OK ] || return 0
  barred=no
}

# Advances $current_at when this replica has reached an offset that its primary had. An open link proves nothing after a hang,
# because Redis first reads what was in the socket's buffer.
compare_with_primary() {
  if [ -n "$target" ] && [ "$history" = "$target_history" ] && [ "$offset" -lt "$target" ]; then return 0; fi
  [ -z "$target" ] || [ "$history" != "$target_history" ] || current_at=$target_at
  answer=$(cli "$host" 6379 INFO replication)
  field master_replid "$answer"
  target='' target_history=$value target_at=$now
  field master_repl_offset "$answer"
  case $answer in *role:master*) [ "$history" != "$target_history" ] || target=$value ;; esac
  [ -z "$target" ] || [ "$offset" -lt "$target" ] || current_at=$now
}

is_current() { [ -n "$current_at" ] && [ $((now - current_at)) -lt "$limit" ]; }

check_replica() {
  case $start/$host in new/ | new/127.0.0.1) current_at=$now ;; *) start=running ;; esac
  if [ "$connected" = no ]; then
    [ "$priority $barred" != "0 no" ] || barred=yes current_at=''
  elif [ "$barred" = no ] && is_current; then
    current_at=$now
  else
    compare_with_primary
  fi
  if [ "$connected" = no ] && [ -n "$current_at" ] && has_lost_primary; then excused_at=$now; fi
  if is_current || [ "$excused_at" = "$now" ]; then
    allow_promotion
  elif [ $((now - excused_at)) -ge "$limit" ]; then
    bar "it has not caught up with the primary"
  fi
}

check_primary() {
  start=running
  [ "$connected" = no ] || current_at=$now
  if [ -n "$own_epoch" ] && is_current || ! has_failed_successor; then
    allow_promotion
  else
    bar "it was replaced as the primary, and its successor has failed" "REPLICAOF 127.0.0.1 1"
  fi
}

# Checks the node once. After a freeze of the whole container, the priority is set before anything else.
check() {
  read_clock
  if [ "$role" = replica ] && [ -n "$current_at" ] && ! is_current && [ $((now - excused_at)) -ge "$limit" ]; then
    bar "it has not caught up with the primary"
  fi
  if read_state <<REPLY
$(cli "$POD_IP" 6379 INFO replication)
REPLY
  then
    queued=no
    if [ "$reported" != "$role" ]; then
      role=$reported current_at='' excused_at=0 own_epoch='' target=''
      [ "$role" = replica ] || current_at=$now promoted_at=$now
    fi
  fi
  "check_$role"
}

# A sentinel asks a connected replica for its priority only every 10 s, so the first checks follow each other quickly.
while is_active; do
  check
  if [ "$connected $barred" = "yes no" ] && is_current && [ "$role/$own_epoch" != primary/ ]; then
    await_trouble
    read_clock
    is_current || continue
  fi
  checks=$((checks + 1))
  if [ "$checks" -lt 25 ] && [ "$barred" = yes ]; then sleep 0.2; else sleep 1; fi
done
read_line "$run/stale-data.pid"
[ "$line" != $$ ] || rm -f "$run/stale-data.pid"
