# Deletes the files that Redis leaves behind, so that a volume of three times maxmemory is enough; sourced by volume.sh, POSIX sh.
# The readiness probe calls these functions, so they start a program only if there is a file to delete.

# Deletes the partial snapshots and rewrites, before Redis starts. Redis itself deletes those of its child processes.
remove_partial_files() {
  rm -f "$data"/temp-[0-9]*.rdb "$data"/temp-rewriteaof-*.aof
}

# Deletes the snapshot of a full sync once the append-only file has a newer base. Other snapshots have no replication ID, or stay
# at least until the next rewrite.
remove_sync_snapshot() {
  [ -s "$snapshot" ] && ! is_newer "$run/snapshot-kept" "$snapshot" || return 0
  list_aof b
  [ -n "$parts" ] && is_newer "$aof/${parts##* }" "$snapshot" && wants_aof || return 0
  if has_plain_header && head -c 256 "$snapshot" | LC_ALL=C tr -c ' -~' '\n' | grep -q '^repl-id'; then
    rm -f "$snapshot"
  else
    touch "$run/snapshot-kept"
  fi
}

# Whether the volume has no room for another file of the snapshot's size, with a margin for the writes meanwhile.
lacks_room() {
  room=$(df -Pk "$data" | awk 'NR == 2 { print $4 }')
  for size in $(stat -c %s "$data"/temp-rewriteaof-*.aof 2>/dev/null); do room=$((room + size / 1024)); done
  [ $((room * 1024)) -lt $(($(stat -c %s "$snapshot") * 3 / 2)) ]
}

# The first rewrite, or a further sync, needs room in addition to the sync's snapshot and to the old append-only file, which can be
# twice as large. Redis has loaded the snapshot, and would delete the old file after the rewrite. Without room, that file goes first.
make_room_for_rewrite() {
  list_aof bi
  [ -n "$parts" ] && [ -e "$data/incomplete-after-sync" ] && has_newer_snapshot && has_plain_header && lacks_room || return 0
  list_aof bi
  # The rewrite may finish at any moment, and its files are newer than the snapshot.
  for part in $parts; do
    if is_newer "$snapshot" "$aof/$part"; then rm -f "$aof/$part"; fi
  done
}

# The running sync will replace a snapshot that is not in use.
make_room_for_sync() {
  if [ -s "$snapshot" ] && wants_aof && lacks_room; then rm -f "$snapshot"; fi
}

# release_superseded_files STATE: a primary keeps them for an administrator. A replica needs their room to copy its primary.
release_superseded_files() {
  for file in "$data"/superseded-[0-9]*; do
    [ -e "$file" ] || continue
    case $1 in
      *master_link_status:up* | *master_sync_in_progress:1*) rm -rf "$file" ;;
      *) if has_current_data "$1"; then mv "$file" "$data/earlier-${file##*/superseded-}"; fi ;;
    esac
  done
}

# clean_volume STATE: expects that update_marker has seen the same STATE.
clean_volume() {
  release_superseded_files "$1"
  # Redis turns the append-only file on again when it has loaded the snapshot of a sync.
  case $incomplete:$1 in
    incomplete-*aof_enabled:1*) make_room_for_rewrite ;;
    :*master_sync_in_progress:1*aof_enabled:1*) make_room_for_sync ;;
  esac
  [ -z "$incomplete" ] && has_current_data "$1" || return 0
  case $1 in *aof_enabled:1*) remove_sync_snapshot ;; esac
}
