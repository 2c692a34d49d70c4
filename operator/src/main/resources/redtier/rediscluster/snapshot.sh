# Snapshots of backups, as the image's program "restore" or "backup" gives them; sourced after common.sh, POSIX sh.

# Sets $options and $password for one call. A rotation may replace the password while this script waits.
prepare_store_call() {
  find_options "$STORE" 6379
  read_line "$auth/password"
  password=$line
}

# ask_store SHARD COMMAND...: what it answers about a shard, by its number.
ask_store() {
  shard=$1
  shift
  prepare_store_call
  REDISCLI_AUTH=$password timeout 10 redis-cli $options --no-auth-warning -h "$STORE" -n "$shard" "$@" 2>/dev/null || true
}

# fetch_snapshot SHARD FILE: whether all of it is there now. The last byte comes only if the checksum was right.
fetch_snapshot() {
  prepare_store_call
  if REDISCLI_AUTH=$password redis-cli $options --no-auth-warning -h "$STORE" -n "$1" --rdb "$2.part" >"$run/transfer" 2>&1; then
    mv "$2.part" "$2"
  else
    rm -f "$2.part"
    return 1
  fi
}

# Whether the store answers, which it does when the operator has looked at the backup; sets $shards.
knows_shards() {
  shards=$(ask_store 0 SHARDS)
  case $shards in "" | *[!0-9]*) return 1 ;; esac
}

# knows_slots SHARD: the same for the slots of a shard; sets $slots to them, or to "none" outside mode Cluster.
knows_slots() {
  slots=$(ask_store "$1" SLOTS)
  case $slots in none | [0-9]*) ;; *) return 1 ;; esac
}

# begin_with_backup: gives a data pod of a new RedisCluster that is made from a backup its shard, before anything else reads its
# volume. Each of the first pods has one; the others begin empty. Sets $restored to whether there is one to load.
begin_with_backup() {
  restored=no
  [ -n "${STORE:-}" ] || return 0
  read_line "$data/restored" # by which RedisCluster
  if [ "$line" != "$CLUSTER_UID" ]; then
    read_line "$data/restoring"
    if [ "$line" = "$CLUSTER_UID" ]; then # half of it may be there
      rm -f "$snapshot" "$data/nodes.conf"
    elif has_aof || [ -s "$snapshot" ]; then
      # A short condition message keeps the beginning and the last sentence, so no command that deletes data is offered.
      refuse "this volume holds data of an earlier RedisCluster $CLUSTER_NAME, which the backup would replace. Nothing was changed." \
        "To keep the data, remove spec.restoreFrom (to get the backup too, restore it under another name)"
    fi
    echo "$CLUSTER_UID" >"$data/restoring"
    : >"$run/waiting"
    log "waits for the backup"
    until knows_shards; do
      sleep 1
      is_restoring || return 0
    done
    ordinal=${REDTIER_ORDINAL:-$(uname -n)}
    ordinal=${ordinal##*-}
    [ "$ordinal" -ge "$shards" ] || fetch_shard "$ordinal" || return 0
    mv "$data/restoring" "$data/restored"
    rm -f "$run/waiting"
  fi
  [ ! -s "$snapshot" ] || restored=yes
}

# Whether backups are still given out: this pod may begin when all others have, or nobody may want the backup any more.
is_restoring() {
  STORE=""
  . "$config/start.env"
  if [ -z "$STORE" ]; then
    rm -f "$run/waiting" "$data/restoring"
    return 1
  fi
}

# fetch_shard SHARD: makes the volume what that of its primary was.
fetch_shard() {
  until knows_slots "$1"; do
    sleep 1
    is_restoring || return 1
  done
  until fetch_snapshot "$1" "$snapshot"; do
    log "the backup could not be read and is asked for again: $(tail -n 1 "$run/transfer")"
    sleep 2
    is_restoring || return 1
  done
  [ "$slots" != none ] || return 0
  id=$(cat /proc/sys/kernel/random/uuid /proc/sys/kernel/random/uuid | tr -d '\n-' | head -c 40)
  printf '%s %s:6379@16379 myself,master - 0 0 %s connected %s\nvars currentEpoch %s lastVoteEpoch 0\n' \
    "$id" "$POD_IP" "$(($1 + 1))" "$(echo "$slots" | tr ',' ' ')" "$shards" >"$data/nodes.conf"
}

# Runs beside a Redis that keeps nothing on its disk, once all data is restored: a later start must not find what this one began
# with.
leave_backup() {
  if has_volume && { wants_aof || ! grep -q '^save ""' "$config/redis.conf"; }; then return 0; fi
  while sleep 5; do
    STORE=""
    . "$config/start.env"
    [ -z "$STORE" ] || continue
    case $(cli "$POD_IP" 6379 INFO persistence) in
      *loading:1*) ;; # also async_loading
      *loading:0*)
        rm -f "$snapshot"
        return 0
        ;;
    esac
  done
}
