# The decisions of fence.sh; sourced, POSIX sh. ScriptRulesTest compares them with FenceModel.
#
# These rules contact no server and read no file. An observation can take seconds, so they request each one only when they need it.
# The caller provides:
#  - observations: observe_node, observe_sentinels, read_directive, reaches_operator, finds_later_history;
#  - actions: set_directives, park, log.
# The state between two checks is $fenced (yes, no or unknown) and $confirmations.

# The fence is min-replicas-to-write 900000PPP. PPP is the previous value, plus 500 if min-replicas-max-lag was 0, which turns the
# directive off. A larger value is the fence of a migration.
fence_base=900000000

# The operator queries every Redis node at least every 3 s, and may wait for other pods that do not answer.
operator_silence_seconds=8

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

# Reads a reply to CLIENT LIST, and succeeds if the operator has recently sent a command.
lists_operator() {
  awk -v limit="$operator_silence_seconds" '
    / name=redtier-operator / { for (i = 1; i <= NF; i++) if ($i ~ /^idle=/ && substr($i, 6) + 0 < limit + 0) found = 1 }
    END { exit !found }'
}

# Reads a reply to CLIENT LIST, and prints the address of each sentinel that has recently sent a command as the user $1.
sentinel_addresses() {
  awk -v user="user=$1" '
    / name=sentinel-[0-9a-f]*-cmd / && / idle=[0-2] / && index($0 " ", " " user " ") {
      address = substr($2, 6)
      sub(/:[0-9]*$/, "", address)
      if (substr(address, 1, 1) == "[") address = substr(address, 2, length(address) - 2)
      print address
    }'
}

# Sets $reached and $confirmed to yes or no, from $views. A sentinel that names another primary does not count as reached.
count_votes() {
  answering=0 confirming=0 objecting=0
  for view in $views; do
    split_view "$view"
    if [ "$view_flags" != error ] && [ "$view_primary" != "$POD_IP" ]; then
      objecting=$((objecting + 1))
      continue
    fi
    answering=$((answering + 1))
    case $view_flags in
      master) confirming=$((confirming + 1)) supporter=$view_sentinel ;;
      *failover_in_progress*) objecting=$((objecting + 1)) ;;
    esac
  done
  reached=no confirmed=no
  [ $((answering * 2)) -le "$sentinel_count" ] || reached=yes
  [ $((confirming * 2)) -le "$sentinel_count" ] || [ "$objecting" -gt 0 ] || confirmed=yes
}

is_named_by_minority() {
  [ "$confirmed" = no ] && [ "$confirming" -gt 0 ] && [ "$objecting" = 0 ]
}

# If the sentinels that replaced this primary are lost, one that missed the failover would make the other Redis nodes copy it. Sentinels
# do that only while it reports the primary role. They are asked again because the partition may have just ended.
park_if_replaced() {
  is_named_by_minority && ! reaches_operator && finds_later_history "$supporter" || return 0
  observe_sentinels
  count_votes
  is_named_by_minority || return 0
  log "parks this primary: it was replaced in a failover that no reachable sentinel remembers"
  park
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
  set_directives "$@" || return 0
  fenced=yes
  log "rejects writes: this primary has no replica, and reaches neither a majority of the sentinels nor the operator"
}

# lift_fence REASON: leaves a value alone that the operator has set in the meantime.
lift_fence() {
  read_fence && [ "$fenced" = yes ] || return 0
  reason=$1
  set -- min-replicas-to-write $((demanded % 500))
  [ $((demanded % 1000)) -lt 500 ] || set -- "$@" min-replicas-max-lag 0
  set_directives "$@" || return 0
  fenced=no
  log "no longer rejects writes for being isolated: $reason"
}

# Checks the node once, and sets $pause to the seconds until the next check. Fails if the node is silent, or needs no further check.
check_fence() {
  pause=1
  observe_node || return 1
  [ "$fenced" = no ] || read_fence || return 0
  if [ "$fenced" = no ]; then
    [ "$situation" = alone ] || return 1
    confirmations=0
    observe_sentinels
    count_votes
    if [ "$reached" = yes ]; then pause=2; elif ! reaches_operator; then raise_fence; fi
  elif [ "$situation" = replica ]; then
    lift_fence "the node is a replica"
  else
    # Sentinels exchange their configuration every 2 s, so a single confirmation may be outdated.
    observe_sentinels
    count_votes
    if [ "$confirmed" = yes ]; then confirmations=$((confirmations + 1)) pause=2; else confirmations=0; fi
    [ "$confirmations" -lt 2 ] || lift_fence "the sentinels confirm it as the primary"
    park_if_replaced
  fi
  return 0
}
