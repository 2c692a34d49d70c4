# Keeps a primary in Cluster mode down while its files are incomplete and a newer copy may exist; sourced by start-cluster.sh,
# POSIX sh. Its replicas would otherwise copy those files. See incomplete-files.sh.

# describe_peer PEER SLOT EPOCH: prints one line if the peer answers, which starts with one of these words:
#  - loading: the peer cannot say yet;
#  - replaced: another Redis node has taken over the slot in a later epoch. Without the epoch, this may be an outdated view;
#  - replica: the peer replicates this node, and has data from memory or from complete files;
#  - copy: the peer has other data of this shard;
#  - none: the peer has no data of this shard.
describe_peer() {
  printf '%s\n' "CLUSTER NODES" "INFO server persistence replication keyspace" | cli "$1" 6379 | tr -d '\r' \
    | awk -v peer="$1" -v slot="$2" -v epoch="$3" -v id="$id" '
      $2 ~ /@/ {
        for (i = 9; i <= NF; i++) {
          if ($i ~ /^[0-9]/ && (n = split($i, range, "-")) && range[1] <= slot + 0 && slot + 0 <= range[n]) { owner = $1; later = $7 > epoch + 0 }
        }
        if ($1 == id) has_slots = NF > 8
        if ($3 ~ /myself/) shard = $4 == "-" ? $1 : $4
      }
      /^loading:1/ { loading = 1 }
      /^# Keyspace/ { answered = 1 }
      /^config_file:.*\/incomplete-/ { marked = 1 }
      /^master_link_down_since_seconds:[0-9]|^master_link_status:up/ { synced = 1 }
      /^db[0-9]+:keys=/ { keys = 1 }
      END {
        if (loading) print "loading"
        else if (!answered || shard == "") exit
        else if (later && !has_slots) print "replaced"
        else if (!keys && !synced || shard != id && shard != owner) print "none"
        else print (shard == id && keys && (synced || !marked) ? "replica " : "copy ") peer
      }'
}

# count_peers PATTERN: prints the number of such lines in $peer_states.
count_peers() {
  echo "$peer_states" | grep -c -E "^($1)" || true
}

# In a shard of two, the other Redis node was the source of the sync, so its data is at least as new as the snapshot. If it has
# restarted too, it does not start an election unless it is told to.
promote_source_of_sync() {
  [ "$incomplete" = incomplete-after-sync ] && [ "$pods" -le $((2 * SHARDS)) ] || return 0
  [ "$(count_peers replica) $(count_peers 'copy|loading')" = "1 0" ] || return 0
  act "$(echo "$peer_states" | sed -n 's/^replica //p')" 6379 CLUSTER FAILOVER FORCE >/dev/null
}

# Returns when this node was replaced, holds the only copy, or is approved. Otherwise exits, so that the status shows the message.
await_newer_copy() {
  pods=$(echo "$PEERS" | wc -w) pod=${REDTIER_ORDINAL:-$(uname -n)} rounds=0 since=$(date +%s)
  approval=$(echo "$CLUSTER_UID $id $(stat -c %Y "$data/$incomplete")" | sha256sum | cut -c 1-16)
  position=$(awk '$3 ~ /myself/ { print $9 + 0, $7 }' "$nodes")
  : >"$run/waiting"
  log "this node was a primary, and its files are incomplete; it waits while another Redis node may hold a newer copy"
  while [ "${APPROVED_REPAIR:-}" != "$approval" ]; do
    peer_states=$(for peer in $PEERS; do describe_peer "$peer" "${position% *}" "${position#* }" & done; wait)
    if [ "$(count_peers replaced)" != 0 ] || [ "$(count_peers none)" -ge $((pods - 1)) ]; then break; fi
    [ "$(count_peers loading)" = 0 ] || since=$(date +%s)
    [ $(($(date +%s) - since)) -lt $((GATE_SECONDS + 60)) ] \
      || refuse "the files of this primary lack its last writes, and another pod may hold a newer copy. Restore the missing pods," \
        "or approve a takeover if the condition Degraded offers one. To start $pod with these files and overwrite the other" \
        "copies: kubectl annotate rdc $CLUSTER_NAME -n $NAMESPACE --overwrite redtier.io/approve=$approval"
    rounds=$((rounds + 1))
    # The operator and the replica get the first seconds, because two elections would compete for the votes.
    [ $((rounds % 8)) != 4 ] || promote_source_of_sync
    sleep 1
    . "$config/start.env"
    pods=$(echo "$PEERS" | wc -w)
  done
  rm -f "$run/waiting"
}
