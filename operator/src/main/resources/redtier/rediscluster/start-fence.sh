# Starts fence.sh and stale-data.sh; sourced by start-redis.sh and probe.sh, POSIX sh. The probe starts them in a running pod, when
# the spec turns the fence on or the operator has been upgraded.

# is_started NAME: a script that start-redis.sh started is a child of Redis, and remains a zombie if it is killed.
is_started() {
  read_line "$run/$1.pid"
  [ -n "$line" ] && kill -0 "$line" 2>/dev/null || return 1
  read_line "/proc/$line/stat"
  case $line in *") Z "*) return 1 ;; esac
}

start_fence() {
  if is_started fence; then return 0; fi
  [ ! -r "$config/start.env" ] || . "$config/start.env"
  [ "${FENCE_ISOLATED_PRIMARY:-}" = yes ] || return 0
  /bin/sh "$config/fence.sh" </dev/null &
  echo $! >"$run/fence.pid"
}

# Tells the operator that this pod has mounted the start.env of Sentinel mode, so that it may add replicas. See SentinelConversion.
confirm_sentinel_mode() {
  [ ! -r "$config/start.env" ] || . "$config/start.env"
  [ "${BECOMES_SENTINEL:-}" != yes ] || admin CONFIG SET replica-announce-port 6379
}

# Whether sentinels can promote a replica of this RedisCluster.
has_automatic_failover() {
  [ ! -r "$config/start.env" ] || . "$config/start.env"
  [ -n "${SENTINELS:-}" ] && [ "${REPLICAS:-0}" -gt 0 ] && [ "${FOLLOWING:-}" != yes ]
}

# start_stale_data_check new|barred|running
start_stale_data_check() {
  if is_started stale-data || ! has_automatic_failover; then return 0; fi
  # The script reads its PID file first, so the file is written before the script starts.
  # shellcheck disable=SC2016
  /bin/sh -c 'echo $$ >"$0" && exec /bin/sh "$1" "$2"' "$run/stale-data.pid" "$config/stale-data.sh" "$1" </dev/null &
}
