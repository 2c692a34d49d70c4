#!/bin/sh
# Start-up gate of mode Sentinel: starts the Redis of a data pod, POSIX sh.
#
# A node with replicas never comes up as a primary by itself. Replicas copy whatever answers at the address that they
# follow, so an empty node that comes up as a primary there, be it restarted or a new pod that was given an old
# address, would erase them within a second. Therefore:
#  - sentinels name this very address: stay down until they have promoted a replica, for as long as that may take;
#  - sentinels name another address, and a primary of this cluster answers there: start as its replica;
#  - else: start parked, as a replica of an address where nothing listens. A parked node refuses to serve replicas.
#    It joins the primary as soon as sentinels name one; when they can't, the operator compares the nodes and decides.
# While the RedisCluster follows a source, every node starts parked, also in Standalone mode. Only the operator connects a node
# to the source, because FOLLOWING can be outdated after the promotion.
set -eu
umask 077
. "$(dirname "$0")/common.sh"
. "$config/start.env" # REPLICAS, SENTINELS, GATE_SECONDS, MAXMEMORY_PERCENT, FORMED, FOLLOWING
. "$(dirname "$0")/volume.sh"
. "$(dirname "$0")/damaged-files.sh"
. "$(dirname "$0")/server-change.sh"
. "$(dirname "$0")/snapshot.sh"
. "$(dirname "$0")/start-fence.sh"

parking="127.0.0.1 1"

wait_for_failover() {
  since=$(date +%s)
  while [ "$(named_primary)" = "$POD_IP" ] && [ $(($(date +%s) - since)) -lt "$GATE_SECONDS" ]; do
    if [ ! -e "$run/waiting" ]; then
      : > "$run/waiting"
      log "the sentinels call this node the primary; waiting for them to promote a replica that has its data"
    fi
    sleep 1
  done
  rm -f "$run/waiting"
}

# What this node is to follow: an address and a port.
to_follow() {
  primary=$(named_primary)
  if [ -n "$primary" ] && [ "$primary" != "$POD_IP" ] && is_our_primary "$primary"; then
    echo "$primary 6379"
  else
    echo "$parking"
  fi
}

# Runs beside Redis for as long as it is parked.
leave_parking() {
  while sleep 1; do
    state=$(cli "$POD_IP" 6379 INFO replication)
    case $state in *role:*) ;; *) continue ;; esac
    field master_host "$state"
    [ "$value" = "${parking% *}" ] || return 0
    target=$(to_follow)
    if [ "$target" != "$parking" ]; then
      log "the sentinels name a primary at ${target% *}; following it"
      act "$POD_IP" 6379 REPLICAOF ${target% *} ${target#* } > /dev/null
    fi
  done
}

mkdir -p "$run"
rm -f "$run/silent-since" "$run/served" "$run/fence.pid" "$run/stale-data.pid" # of an earlier start; probes would take them for this one's
require_same_product
begin_with_backup
if [ -s "$data/nodes.conf" ]; then
  # One that serves already was opened by scripts that did not ask, and what it has written since is what counts.
  [ "$FORMED" = yes ] || refuse_mode Cluster
  mv "$data/nodes.conf" "$data/earlier-nodes.conf"
fi
served=$FORMED
require_modules
open_volume
read_aof_times
require_known_commands
find_damage
follow=""
if [ "$REPLICAS" -gt 0 ] || [ "${FOLLOWING:-}" = yes ]; then
  wait_for_failover
  follow=$(to_follow)
  log "starts as a replica of $follow"
fi
if [ -n "$damage" ]; then
  if [ -n "$follow" ] && [ "$follow" != "$parking" ]; then replace_damaged_files; else keep_damaged_files; fi
fi

{
  module_lines
  echo "port 6379" # unless the next file says otherwise
  echo "include $config/redis.conf"
  own_directives
  bind_line
  echo "dir $data"
  echo "replica-announce-ip $POD_IP"
  without_volume_lines
  echo "$persistence"
  access_lines
  if [ -n "$follow" ]; then echo "replicaof $follow"; fi
} > "$conf"

# The sentinels must not promote a replica before it has caught up. A new RedisCluster has no data that a replica could lack.
if [ "$FORMED" = no ] && [ -z "$(named_primary)" ] && ! has_aof && [ ! -s "$snapshot" ]; then
  start_stale_data_check new || true
elif has_automatic_failover; then
  echo "replica-priority 0" >> "$conf"
  start_stale_data_check barred || true
fi
if [ "$follow" = "$parking" ]; then leave_parking & fi
if [ -n "$persistence" ]; then leave_aof & fi
if has_replaced_files; then delete_replaced_files & fi
if [ "$restored" = yes ]; then leave_backup & fi
start_fence || true
: > "$run/certificate" # see probe.sh
announce_incomplete_files
announce_aof_times
exec redis-server "$conf"
