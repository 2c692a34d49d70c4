#!/bin/sh
# Start-up gate of mode Cluster: starts the Redis of a data pod, POSIX sh.
#
# Replicas copy whatever their primary holds when it comes back, so a primary that comes back empty, or with an old
# snapshot, would erase what they have. Therefore a node that owned slots asks the others first who leads:
#  - they say that its slots are another's: start; Redis makes it a replica of that one. Unless that one is gone and this node
#    was given its address: then stay down as long as replicas ask for it here;
#  - a replica that has its data answers, and more than half of the primaries can elect it: stay down until they have,
#    for as long as that may take;
#  - else, with data on disk: start as before. Without: begin anew as a node that owns nothing. The operator gives it a
#    place, and makes a replica the primary that the others could not elect.
# A node whose files are incomplete has stricter rules: see incomplete-primary.sh.
# A scale-in does not end this: as long as there are more pods than shards, somebody may be a replica.
#
# The address of a primary that is gone may be given to a node of another shard, which its replicas would copy. So nodes let
# replicas in by a key that only the nodes of their shard have. A node that has no place yet makes one that nobody else
# knows; the operator gives it that of its shard.
set -eu
umask 077
. "$(dirname "$0")/common.sh"
. "$config/start.env" # SHARDS, PEERS, GATE_SECONDS, PERSISTENT, MAXMEMORY_PERCENT, ANNOUNCED_DOMAIN
. "$(dirname "$0")/volume.sh"
. "$(dirname "$0")/damaged-files.sh"
. "$(dirname "$0")/server-change.sh"
. "$(dirname "$0")/snapshot.sh"
. "$(dirname "$0")/placeholders.sh" # sets $nodes
. "$(dirname "$0")/incomplete-primary.sh"

# The id of this node if it owned slots when it was last up.
owner_id() {
  [ -s "$nodes" ] && awk '$3 ~ /myself/ && $3 ~ /master/ && NF > 8 { print $1 }' "$nodes"
}

# What the pod $1 says, in words: "replaced", "successor" (a replica that was connected to it), "voter N" (it is
# one of N primaries that own slots).
ask() {
  cli "$1" 6379 CLUSTER NODES | tr -d '\r' | awk -v id="$id" '
    $1 == id { known = 1; owner = $3 ~ /master/ && NF > 8 }
    $3 ~ /myself/ && $4 == id { replica = 1 }
    $3 ~ /myself/ && $3 ~ /master/ && NF > 8 { voter = 1 }
    $3 ~ /master/ && NF > 8 { owners++ }
    END { if (known && !owner) print "replaced"; if (known && voter) print "voter " owners; if (known && replica) print "replica" }
  ' | while read -r word rest; do
    if [ "$word" != replica ]; then
      echo "$word $rest"
    elif ! cli "$1" 6379 INFO replication | grep -q '^master_link_down_since_seconds:-1'; then
      echo successor
    fi
  done
}

# Whether a replica looks for its primary at the address of this pod.
is_followed() {
  for peer in $PEERS; do cli "$peer" 6379 INFO replication & done | tr -d '\r' | grep -qxF "master_host:$POD_IP"
}

# Whether $answers say that the slots of this node belong to another node.
is_replaced() {
  case $answers in *replaced*) ;; *) return 1 ;; esac
}

# Whether $answers name a replica with the data, and enough primaries to elect it.
can_elect_successor() {
  case $answers in *successor*) ;; *) return 1 ;; esac
  echo "$answers" | awk '$1 == "voter" { voters++; if ($2 > owners) owners = $2 } END { exit !(voters * 2 > owners) }'
}

ask_peers() {
  for peer in $PEERS; do ask "$peer" & done
  wait
}

# Whether there is a reason to stay down: see above. Sets $answers.
is_being_replaced() {
  asked_at=$(date +%s)
  answers=$(ask_peers)
  # A late answer looks like a missing voter or replica, so the peers get more time if a question may have timed out.
  if ! is_replaced && ! can_elect_successor && [ $(($(date +%s) - asked_at)) -ge 2 ]; then
    answers=$(reply_seconds=10; ask_peers)
  fi
  if is_replaced; then is_followed; else can_elect_successor; fi
}

wait_for_failover() {
  since=$(date +%s)
  while is_being_replaced; do
    if [ $(($(date +%s) - since)) -ge "$GATE_SECONDS" ]; then
      log "nobody was promoted in $GATE_SECONDS s"
      break
    fi
    if [ ! -e "$run/waiting" ]; then
      : > "$run/waiting"
      log "a replica has the data of the slots that this node owned; waiting for the others to promote it"
    fi
    sleep 1
  done
  rm -f "$run/waiting"
}

# Whether this node owned slots or was a replica when it was last up.
has_place() {
  [ -s "$nodes" ] && awk '$3 ~ /myself/ && ($3 ~ /slave/ || NF > 8) { found = 1 } END { exit !found }' "$nodes"
}

# Whether another Redis node is the primary of this node's shard: it knows this node, and owns the first slot that the shard had.
# The shard's earlier primary must not own other slots, because then the slot has merely been migrated. Sets $follow to that node.
has_other_primary() {
  set -- $(awk '$3 ~ /myself/ { self = $1; primary = $3 ~ /slave/ ? $4 : $1 } { slot[$1] = $9 }
    END { if (slot[primary] ~ /^[0-9]/) print self, primary, slot[primary] + 0 }' "$nodes")
  [ $# -eq 3 ] || return 1
  follow=$(for peer in $PEERS; do
    cli "$peer" 6379 CLUSTER NODES | tr -d '\r' | awk -v peer="$peer" -v self="$1" -v earlier="$2" -v slot="$3" '
      $1 == self { known = 1 }
      $1 == earlier && $3 !~ /myself/ && NF > 8 { migrated = 1 }
      $1 != self && $3 ~ /myself/ && $3 ~ /master/ {
        for (i = 9; i <= NF; i++) if ($i ~ /^[0-9]/ && (n = split($i, range, "-")) && range[1] <= slot + 0 && slot + 0 <= range[n]) owns = 1
      }
      END { if (known && owns && !migrated) print peer }' &
  done | sed -n 1p)
  [ -n "$follow" ]
}

handle_damaged_files() {
  if ! has_place && [ -z "$unreadable" ]; then
    move_files_aside earlier
    log "Redis cannot load the files on this volume, which belong to no shard; they are kept as $aside*"
  elif has_place && has_other_primary; then
    replace_damaged_files
  else
    keep_damaged_files
  fi
}

# The key of this node's shard, where it has a place: Redis writes it down with its data when the operator gives it one
# (CONFIG REWRITE), and did so in $run before it had keys.
last_key() {
  last=$(ls -t "$data"/*.*.conf "$run"/*.*.conf 2>/dev/null | head -n 1)
  if [ -n "$last" ] && has_place; then sed -n -E 's/^(masterauth|primaryauth) "?([^"]+)"?$/\2/p' "$last"; fi
}

# Who may log in, and by which key this node and those that copy it know each other. The administrator's password is not
# written down in plain words, for a volume may outlive the RedisCluster.
shard_access_lines() {
  if [ -n "$password" ]; then
    administrator_line
    if [ -s "$users/users.conf" ]; then sed '/^user redtier-replication /d' "$users/users.conf"; fi
  fi
  replication_lines "$key"
}

# Nodes look for each other at the addresses that they had. On a volume of another RedisCluster these are nobody's, somebody
# else's, or, where the volume is a copy, those of nodes that still serve and would take this one for one of them. So it waits
# until the operator has it meet the others.
forget_addresses() {
  [ -s "$nodes" ] && [ "$served" = no ] && ls "$data"/*.*.conf >/dev/null 2>&1 || return 0
  if awk '$2 ~ /@/ && $3 !~ /myself/ { sub(/^[^,]*/, ":0@0", $2); if ($3 !~ /noaddr/) $3 = $3 ",noaddr" } { print }' \
    "$nodes" >"$nodes.new"; then
    mv "$nodes.new" "$nodes"
  else
    rm -f "$nodes.new"
  fi
}

configuration() {
  module_lines
  cluster_bus_line
  echo "port 6379" # unless the next file says otherwise
  echo "include $config/redis.conf"
  own_directives
  bind_line
  echo "dir $data"
  without_volume_lines
  echo "$persistence"
  echo "cluster-announce-ip $POD_IP"
  if [ -n "${ANNOUNCED_DOMAIN:-}" ]; then
    pod=${REDTIER_ORDINAL:-$(uname -n)}
    echo "cluster-announce-hostname ${pod%%.*}.$ANNOUNCED_DOMAIN"
    echo "cluster-preferred-endpoint-type hostname"
  fi
  # What a primary tells of it, to those that read from replicas.
  echo "replica-announce-ip $POD_IP"
  shard_access_lines
}

mkdir -p "$run"
rm -f "$run/silent-since" "$run/served" # of an earlier start; probes would take them for this one's
require_same_product
has_volume || PERSISTENT=no
begin_with_backup
if [ "$PERSISTENT" = yes ] && [ ! -s "$nodes" ] && { has_aof || [ -s "$snapshot" ]; }; then
  refuse_mode "Standalone or Sentinel"
fi
served=no
if ls "$data/$CLUSTER_UID".*.conf >/dev/null 2>&1; then served=yes; fi
protect_earlier_data
require_modules
open_volume
require_known_commands
id=$(owner_id || true)
if [ -n "$id" ] && [ -n "$incomplete" ] && [ "$(echo "$PEERS" | wc -w)" -gt "$SHARDS" ]; then await_newer_copy; fi
find_damage
forget_addresses
rm -f "$run/waiting" # of an earlier start; probes would take this node for alive for ever
if [ -n "$id" ] && [ $(echo "$PEERS" | wc -w) -gt "$SHARDS" ]; then
  wait_for_failover
  if [ "$PERSISTENT" != yes ] && [ "$restored" = no ] && ! is_replaced; then
    log "this node has lost its data and no other has been given its slots; it begins anew as a node without slots"
    rm -f "$nodes"
  fi
fi
if [ -n "$damage" ]; then handle_damaged_files; fi

follow_source
key=${relay_key:-$(last_key)}
if [ -z "$key" ]; then key=$(cat /proc/sys/kernel/random/uuid); fi
kept="$data/${conf##*/}"
if configuration > "$kept.new"; then
  mv "$kept.new" "$kept"
  conf=$kept
  for old in "$data"/*.*.conf "$run"/*.*.conf; do # of earlier pods
    if [ "$old" != "$conf" ]; then rm -f "$old"; fi
  done
else # the disk is full, which is no reason not to serve what is on it
  rm -f "$kept.new"
  configuration > "$conf"
fi
if [ -n "$persistence" ]; then leave_aof & fi
if has_replaced_files; then delete_replaced_files & fi
if [ "$restored" = yes ]; then leave_backup & fi
: > "$run/certificate" # see probe.sh
announce_incomplete_files
exec redis-server "$conf"
