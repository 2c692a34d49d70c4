# Opens the volume of a data pod, whatever RedisCluster of this name wrote to it; sourced after common.sh, POSIX sh.
#
# Redis 7 reads either snapshots or the append-only file, as its configuration says, and starts empty beside the other one.
# So what a volume holds decides how it is read:
#  - a snapshot, and an append-only file is wanted: it becomes the base of that file by the way that Redis itself has for
#    files of earlier versions (appendonly.aof beside appendonlydir). One rename: no copy, and no moment without the data;
#  - an append-only file, and snapshots are wanted: Redis starts with that file, and gives it up when a snapshot is written;
#  - both, since other scripts left them: the one that was written later. On a volume on which this very RedisCluster has
#    served ($served) it is the one that it writes, unless a full sync has superseded it (incomplete-files.sh).
# A volume of another mode is not opened: nodes of mode Cluster hold a part of the keys, the others all.
data=${REDTIER_DATA:-/data}
snapshot="$data/dump.rdb"
aof="$data/appendonlydir"
old_aof="$data/appendonly.aof"
aof_in_use="$aof/in-use" # there since this script has opened the append-only file: snapshots beside it are copies
. "$config/incomplete-files.sh"
. "$config/volume-cleanup.sh"

# The last line that a container prints before it fails is what Kubernetes tells of it.
refuse() {
  log "$*"
  exit 1
}

has_aof() {
  [ -s "$aof/appendonly.aof.manifest" ] || [ -s "$old_aof" ]
}

# Whether the snapshot's header can be parsed. Valkey 9.2 can compress the whole file, which leaves only fragments of the header.
has_plain_header() {
  head -c 6 "$snapshot" 2>/dev/null | grep -q -E '^(REDIS|VALKEY)'
}

# When the snapshot was begun, in seconds: Redis writes it into its head as a number with the low byte first. One that came
# from the primary has the time of another machine, which may be ahead. Without a plain header, only its end is known.
snapshot_seconds() {
  begun=0
  ! has_plain_header || begun=$(od -An -v -tx1 -N 256 "$snapshot" 2>/dev/null | tr -d ' \n' \
    | sed -n 's/.*6374696d65c2\(..\)\(..\)\(..\)\(..\).*/0x\4\3\2\1/p')
  { stat -c %Y "$snapshot" && echo $((begun)); } | grep -v '^0$' | sort -n | head -n 1
}

aof_seconds() {
  find "$aof" "$old_aof" -type f -exec stat -c %Y {} + 2>/dev/null | sort -n | tail -n 1
}

# While persistence is being added, redis.conf already has its directives, and start.env names the pods that still have an emptyDir.
has_volume() {
  case " ${WITHOUT_VOLUME:-} " in " all " | *" $POD_UID "*) return 1 ;; esac
}

# Prints the lines that keep such a pod without persistence.
without_volume_lines() {
  has_volume || printf '%s\n' 'save ""' 'appendonly no' 'rdb-del-sync-files yes'
}

wants_aof() {
  has_volume && grep -q '^appendonly yes' "$config/redis.conf"
}

# Whether the append-only file holds the newest data of this volume.
aof_leads() {
  has_aof && ! is_aof_superseded || return 1
  if [ -e "$aof_in_use" ]; then return 0; fi
  if [ "$served" = yes ]; then
    wants_aof
    return
  fi
  [ -s "$snapshot" ] || return 0
  [ "$(snapshot_seconds)" -le "$(aof_seconds)" ]
}

# The file that Redis reads first.
first_file() {
  if ! aof_leads; then
    echo "$snapshot"
  elif [ -s "$aof/appendonly.aof.manifest" ]; then
    echo "$aof/$(sed -n 's/^file \([^ ]*\) .*type b.*/\1/p' "$aof/appendonly.aof.manifest" | head -n 1)"
  else
    echo "$old_aof"
  fi
}

# reject_files MESSAGE...: this server cannot use the files of another server. On a volume of this RedisCluster a primary may supply
# the data instead, so this only sets $unreadable, and damaged-files.sh decides.
reject_files() {
  [ "$served" = yes ] || refuse "$@"
  unreadable=$*
}

# Redis would end as well, and not say what to do. It judges by the first bytes, under the name of its tool for that: the tool that
# is found by name may be of another version.
refuse_the_unreadable() {
  file=$(first_file)
  [ -f "$file" ] || return 0
  head -c 9 "$file" >"$run/head"
  signature=$(head -c 5 "$run/head")
  case $signature in REDIS | VALKE | VCS*) ;; *) return 0 ;; esac
  reader="$run/redis-check-rdb.valkey-check-rdb"
  ln -sf "$(command -v redis-server)" "$reader"
  case $("$reader" "$run/head" 2>&1) in
    *"format version"* | *"rong signature"*)
      writer=$(head -c 200 "$file" | LC_ALL=C tr -c ' -~' '\n' | grep -E -A 1 '^(redis|valkey)-ver$' | xargs | sed 's/-ver//')
      case $signature in VCS*) writer="Valkey 9.2 or later with compression" ;; esac
      reject_files "the data on this volume was written by ${writer:-a later version}, which this version" \
        "($(redis-server --version | sed 's/.* v=\([^ ]*\).*/\1/')) can't read. Nothing was changed; write that version or a" \
        "later one as version, or its image, in the RedisCluster $CLUSTER_NAME"
      ;;
  esac
}

# refuse_mode HELD: says what to do with a volume of the mode HELD.
refuse_mode() {
  refuse "this volume holds data of mode $1, which can't be read in another mode. Nothing was changed. Delete the RedisCluster" \
    "$CLUSTER_NAME and apply it with mode $1; or, if the data is not wanted, delete it and its volumes" \
    "(kubectl delete pvc -n $NAMESPACE -l redtier.io/cluster=$CLUSTER_NAME) and apply it as it is"
}

# Sets $persistence, lines of redis.conf that go after those of the RedisCluster.
open_volume() {
  persistence="" unreadable="" incomplete=""
  rm -rf "$aof.done" # what leave_aof had no time to remove
  refuse_the_unreadable
  [ -z "$unreadable" ] || return 0
  remove_partial_files
  set_aside_superseded_files
  if wants_aof; then
    if [ -s "$snapshot" ] && ! aof_leads; then
      if has_aof; then
        aside="$data/earlier-$(date +%s)-"
        log "keeps an append-only file that is older than the snapshot as $aside*; delete it if nobody misses it"
        for file in "$aof" "$old_aof"; do if [ -e "$file" ]; then mv "$file" "$aside${file##*/}"; fi; done
      fi
      log "the volume holds a snapshot; it becomes the base of the append-only file"
      mv "$snapshot" "$old_aof"
    fi
  elif aof_leads; then
    if [ -s "$snapshot" ] && [ ! -e "$aof_in_use" ]; then
      log "keeps a snapshot that is older than the append-only file in $data/earlier-dump.rdb; delete it if nobody misses it"
      mv "$snapshot" "$data/earlier-dump.rdb"
    fi
    log "the volume holds an append-only file; it is used until there is a snapshot"
    # A replica that writes its first append-only file refuses to end, forgets that it was told to, and would be waited for as long
    # as a snapshot may take. What it has copied is with its primary.
    persistence="appendonly yes
shutdown-on-sigterm force"
  else
    return 0
  fi
  # A full disk is no reason not to serve what is on it.
  mkdir -p "$aof" && touch "$aof_in_use" || log "can't write to the volume"
}

# Runs beside a Redis that was started with an append-only file and is to have snapshots. At each moment one of both is
# complete, and the next start finds it. What was saved before the node began to follow another history does not count.
leave_aof() {
  pause=1
  saving="" saves_before=""
  while sleep "$pause"; do
    pause=1
    state=$(cli "$POD_IP" 6379 INFO persistence)
    case $state in
      *loading:1* | *rdb_bgsave_in_progress:1*) continue ;;
      *rdb_bgsave_in_progress:0*) ;;
      *) continue ;;
    esac
    field rdb_saves "$state"
    saves=$value
    field rdb_last_bgsave_status "$state"
    status=$value
    field master_replid "$(cli "$POD_IP" 6379 INFO replication)"
    history=$value
    [ -n "$history" ] || continue
    # After a full sync, Valkey 9.1 moves the snapshot into the append-only file.
    if [ "$saving" != "$history" ] || [ "$saves" = "$saves_before" ] || [ "$status" != ok ] || [ ! -s "$snapshot" ]; then
      [ "$status" = ok ] || pause=60 # there may be no room; the append-only file goes on
      saving=$history
      saves_before=$saves
      admin BGSAVE SCHEDULE >/dev/null
      continue
    fi
    if [ -d "$aof" ]; then mv "$aof" "$aof.done"; fi
    if [ "$(admin CONFIG SET appendonly no shutdown-on-sigterm default)" = OK ]; then
      rm -rf "$aof.done"
      log "the volume holds a snapshot now, and no append-only file"
      return 0
    fi
  done
}
