# Restores a sentinel's down-after-milliseconds if the operator has lowered it for a failover and then fails to restore it.
# Sourced by start-sentinel.sh, POSIX sh.

# Whether the sentinel has the lowered value. SENTINEL SET rewrites the configuration file, so this starts no program.
is_lowered() {
  command . "$config/start.env" # DOWN_AFTER_MILLIS, LOWERED_DOWN_AFTER_MILLIS
  # The file may still be that of Standalone mode.
  [ "${DOWN_AFTER_MILLIS:-0}" -gt "${LOWERED_DOWN_AFTER_MILLIS:-0}" ] || return 1
  while IFS= read -r line; do
    case $line in "sentinel down-after-milliseconds "*" $LOWERED_DOWN_AFTER_MILLIS") return 0 ;; esac
  done < "$conf"
  return 1
}

# Runs in the background for as long as the sentinel, which has the process ID of the start script.
restore_down_after() {
  set +e
  while sleep 20 && kill -0 $$; do
    # The shell reads byte by byte, and the file grows with the number of users.
    if [ "$run/down-after-checked" -nt "$conf" ]; then continue; fi
    echo > "$run/down-after-checked"
    # The pause lets a failover start for which the value was lowered just now.
    while is_lowered && sleep 3 && kill -0 $$ && is_lowered; do
      read_line "$auth/password" # may have been rotated
      password=$line
      call default "$POD_IP" 26379 SENTINEL SET "$primary_name" down-after-milliseconds "$DOWN_AFTER_MILLIS"
    done
  done
}
