#!/bin/sh
# Runs before the Redis of a data pod of mode Cluster is told to end, POSIX sh: a primary changes places with a replica
# that is in sync, so that nobody has to notice its absence first. Nothing that was acknowledged is lost.
set -eu
. "$(dirname "$0")/common.sh"
trap await_first_aof EXIT

role() {
  cli "$POD_IP" 6379 INFO replication | tr -d '\r' | sed -n 's/^role://p'
}

owns_slots() {
  cli "$POD_IP" 6379 CLUSTER NODES | awk '$3 ~ /myself/ && NF > 8 { found = 1 } END { exit !found }'
}

# Prints the replicas that are in sync. Those that may not have written their first append-only file come last.
candidates() {
  last=
  # The link of a standby announces port 0, and its address is not that of a Redis node.
  for replica in $(cli "$POD_IP" 6379 INFO replication | tr -d '\r' \
    | sed -n 's/^slave[0-9]*:ip=\([^,]*\),port=[1-9].*state=online,.*/\1/p'); do
    case $(cli "$replica" 6379 INFO persistence) in
      *aof_rewrite_in_progress:0*aof_rewrite_scheduled:0*) echo "$replica" ;;
      *) last="$last $replica" ;;
    esac
  done
  echo "$last"
}

# Prints the commands that mark the slots which this node is migrating to other nodes.
marks() {
  cli "$POD_IP" 6379 CLUSTER NODES | grep myself | tr -d '\r' | tr ' ' '\n' \
    | sed -n 's/^\[\([0-9]*\)->-\([0-9a-f]*\)\]$/CLUSTER SETSLOT \1 MIGRATING \2/p'
}

# Whether a successor would lack marks, and so let clients create keys again that have moved. Valkey 8 replicates marks.
loses_marks() {
  [ -n "$(marks)" ] || return 1
  field valkey_version "$(cli "$POD_IP" 6379 INFO server)"
  case $value in "" | 7.*) ;; *) return 1 ;; esac
}

# within SECONDS COMMAND...: repeats the command until it succeeds; fails if it does not in time.
within() {
  deadline=$(($(date +%s) + $1))
  shift
  until "$@"; do
    [ "$(date +%s)" -lt "$deadline" ] || return 1
    sleep 0.05
  done
}

has_no_marks() {
  [ -z "$(marks)" ]
}

has_offset() {
  field master_repl_offset "$(cli "$1" 6379 INFO replication)"
  [ "${value:-0}" -ge "$2" ]
}

is_primary() {
  cli "$1" 6379 INFO replication | grep -q '^role:master'
}

is_demoted() {
  [ "$(role)" = slave ]
}

# Only a primary accepts marks, so the replica $1 holds back writes from before its promotion until it has them.
switch_with_marks() {
  act "$POD_IP" 6379 CLIENT PAUSE 15000 WRITE >/dev/null
  field master_repl_offset "$(cli "$POD_IP" 6379 INFO replication)"
  # A paused replica does not apply its primary's writes either.
  if within 3 has_offset "$1" "${value:-0}"; then act "$1" 6379 CLIENT PAUSE 15000 WRITE >/dev/null; fi
  commands=$(marks)
  if [ "$(act "$1" 6379 CLUSTER FAILOVER)" = OK ] && within 6 is_primary "$1"; then
    log "marks the migrating slots on $1: $(echo "$commands" | act "$1" 6379 | sort -u)"
  fi
  act "$1" 6379 CLIENT UNPAUSE >/dev/null
  within 2 is_demoted || true
  act "$POD_IP" 6379 CLIENT UNPAUSE >/dev/null
  is_demoted
}

# A busy one may need a moment to answer.
for attempt in 1 2 3 4 5; do
  role=$(role)
  if [ -n "$role" ] || [ -e "$run/waiting" ]; then break; fi
  sleep 0.2
done
[ "$role" = master ] || exit 0
owns_slots || exit 0 # nobody would elect a replica of it, and nobody misses it
if loses_marks; then within 5 has_no_marks || true; fi
for replica in $(candidates); do
  log "asks the replica at $replica to take over"
  if loses_marks; then
    if switch_with_marks "$replica"; then exit 0; fi
    continue
  fi
  [ "$(act "$replica" 6379 CLUSTER FAILOVER)" = OK ] || continue
  for attempt in 1 2 3 4 5 6; do
    sleep 1
    if [ "$(role)" = slave ]; then exit 0; fi
  done
done
exit 0
