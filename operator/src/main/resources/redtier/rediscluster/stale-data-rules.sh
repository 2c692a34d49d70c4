# The decisions of stale-data.sh; sourced, POSIX sh. ScriptRulesTest compares them with StaleDataModel.
#
# These rules contact no server and read no file. An observation can take seconds, so they request each one only when they need it.
# The caller provides:
#  - observations: read_clock, observe_node, observe_primary, observe_sentinels;
#  - actions: queue, restore_priority, log.

limit=10

# initialize START: sets the state that lasts between two checks.
initialize() {
  # How Redis starts: in a new RedisCluster (new), with a priority of 0 (barred), or it runs already (running).
  start=$1
  # The last time at which this node had all writes, as a replica; or had a replica, as a primary. Empty if there was none.
  current_at=
  # The last time at which the sentinels showed that the primary has accepted no writes since $current_at.
  excused_at=0
  # Whether this script is responsible for a priority of 0. The operator also sets that priority, before a scale-in.
  barred=no
  [ "$start" != barred ] || barred=yes
  role=replica own_epoch=0 promoted_at=0 host='' target='' target_history='' target_at=0 queued=no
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
      tick) read_clock && is_watched || return 1 ;;
      NOAUTH* | NOPERM*) return 1 ;;
    esac
  done
  return 1
}

# Whether a majority of the sentinels shows, without objection, that the primary failed when this replica lost it. A primary that has
# restarted answers again, but is parked.
has_lost_primary() {
  observe_sentinels
  agreeing=0
  for view in $views; do
    split_view "$view"
    [ "$view_flags" != error ] || continue
    [ "$view_primary" = "$host" ] || return 1
    { [ "$view_silence" -ge 2 ] && [ $((now - current_at - view_silence)) -lt "$limit" ]; } \
      || { [ "$view_role" != master ] && [ $((now - excused_at)) -lt "$limit" ]; } || return 1
    agreeing=$((agreeing + 1))
  done
  [ $((agreeing * 2)) -gt "$sentinel_count" ]
}

# Splits the view with the highest epoch, and fails if there is none. Among views of one primary, one that finds it silent wins.
select_latest_view() {
  latest='' latest_in=-1 latest_rank=''
  for view in $views; do
    split_view "$view"
    case $view_flags in error | *failover_in_progress*) continue ;; esac
    rank="$view_primary $view_silence $view_role"
    # shellcheck disable=SC3012 # dash and BusyBox compare strings
    if [ "$view_epoch" -gt "$latest_in" ] || { [ "$view_epoch" = "$latest_in" ] && [ "$rank" \> "$latest_rank" ]; }; then
      latest=$view latest_in=$view_epoch latest_rank=$rank
    fi
  done
  [ -n "$latest" ] && split_view "$latest"
}

# Sets $successor to running or failed if the sentinels name a later primary than this one. Remembers the epoch in which this node is
# the primary. Just after a promotion, the sentinels may still name the predecessor. If none answered then, whichever other node they
# name counts as a successor.
find_successor() {
  [ -n "$own_epoch" ] || [ $((now - promoted_at)) -lt "$limit" ] || own_epoch=0
  observe_sentinels
  select_latest_view || return 0
  if [ "$view_primary" = "$POD_IP" ] || [ -z "$own_epoch" ]; then own_epoch=$view_epoch; fi
  [ "$view_epoch" -gt "$own_epoch" ] || return 0
  if [ "$view_silence" -ge 2 ] || [ "$view_role" != master ]; then successor=failed; else successor=running; fi
}

# Whether the sentinels name another primary than this replica's. A replica that hung together with its primary still follows it.
# Sentinels that name this replica have not heard of its demotion yet.
follows_former_primary() {
  observe_sentinels
  select_latest_view && [ "$view_primary" != "$host" ] && [ "$view_primary" != "$POD_IP" ]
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
  [ "$barred" = yes ] && [ -n "$reported" ] && restore_priority || return 0
  barred=no
}

# Advances $current_at when this replica has reached an offset that its primary had. An open link proves nothing after a hang,
# because Redis first reads what was in the socket's buffer.
compare_with_primary() {
  if [ -n "$target" ] && [ "$history" = "$target_history" ] && [ "$offset" -lt "$target" ]; then return 0; fi
  [ -z "$target" ] || [ "$history" != "$target_history" ] || current_at=$target_at
  observe_primary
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
    # The sentinels are asked last, because one that is silent would delay the comparison of the offsets.
    was_current_at=$current_at
    compare_with_primary
    if [ "$current_at" != "$was_current_at" ] && follows_former_primary; then current_at=$was_current_at; fi
  fi
  if [ "$connected" = no ] && [ -n "$current_at" ] && has_lost_primary; then excused_at=$now; fi
  if is_current || [ "$excused_at" = "$now" ]; then
    allow_promotion
  elif [ $((now - excused_at)) -ge "$limit" ]; then
    bar "it has not caught up with the primary"
  fi
}

check_primary() {
  start=running successor=none
  # A replica that hung together with this node has missed a failover too, so its connection proves nothing after a gap.
  { [ -n "$own_epoch" ] && is_current; } || find_successor
  [ "$connected $successor" != "yes none" ] || current_at=$now
  if [ "$successor" != failed ]; then
    allow_promotion
  else
    bar "it was replaced as the primary, and its successor has failed" "REPLICAOF 127.0.0.1 1"
  fi
}

# Checks the node once, at the time $now. After a freeze of the whole container, the priority is set before anything else.
check() {
  if [ "$role" = replica ] && [ -n "$current_at" ] && ! is_current && [ $((now - excused_at)) -ge "$limit" ]; then
    bar "it has not caught up with the primary"
  fi
  if observe_node; then
    queued=no
    if [ "$reported" != "$role" ]; then
      role=$reported current_at='' excused_at=0 own_epoch='' target=''
      [ "$role" = replica ] || current_at=$now promoted_at=$now
    fi
  fi
  "check_$role"
}

# Whether it is enough to watch the node's own replies, until stays_settled fails.
is_settled() {
  [ "$connected $barred" = "yes no" ] && is_current && [ "$role/$own_epoch" != primary/ ]
}

# A settled node replies every 2 s. After a longer gap, Redis or this script has hung.
is_watched() { [ $((now - current_at)) -lt 6 ]; }

stays_settled() {
  [ "$reported $connected" = "$role yes" ] && is_watched && current_at=$now
}
