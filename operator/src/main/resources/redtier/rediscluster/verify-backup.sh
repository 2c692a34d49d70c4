#!/bin/sh
# Loads each snapshot of a new backup into a Redis of its own, as a restored RedisCluster would, and counts its keys, POSIX sh.
# Nobody else reaches that Redis: it has no port.
set -eu
umask 077
. "$(dirname "$0")/common.sh"
. "$(dirname "$0")/snapshot.sh"

data=${REDTIER_DATA:-/data}
socket="$run/redis.sock"
mkdir -p "$run"

ask() { redis-cli -s "$socket" "$@" 2>/dev/null || true; }

# report WORD...: tells the other container the result for $shard. Exits if that fails, so that the restart shows in the status.
report() {
  for attempt in $(seq 30); do
    [ "$(ask_store "$shard" "$@")" != OK ] || return 0
    sleep 1
  done
  log "the result for shard $shard could not be reported in $attempt attempts: $*"
  exit 1
}

shard=0
while [ "$shard" -lt "$SHARDS" ]; do
  # The other container limits these attempts: it fails the pod when they lead nowhere.
  logged=
  until fetch_snapshot "$shard" "$data/dump.rdb"; do
    problem=$(tail -n 1 "$run/transfer")
    [ "$problem" = "$logged" ] || log "waiting for shard $shard: $problem"
    logged=$problem
    sleep 1
  done
  {
    module_lines
    printf '%s\n' "${REDIS_DIRECTIVES:-}" # such as the number of databases
    printf 'port 0\nunixsocket %s\nunixsocketperm 700\ndir %s\nsave ""\nappendonly no\ndaemonize no\n' "$socket" "$data"
  } >"$run/verify.conf"
  redis-server "$run/verify.conf" >"$run/verify.log" 2>&1 &
  server=$!
  until [ "$(ask PING)" = PONG ]; do
    if ! kill -0 "$server" 2>/dev/null; then
      report FAILED "shard $shard can't be loaded: $(grep -v '^$' "$run/verify.log" | tail -n 1)"
      while sleep 1; do :; done
    fi
    sleep 0.2
  done
  keys=$(ask INFO keyspace | tr -d '\r' | sed -n 's/^db[0-9]*:keys=\([0-9]*\),.*/\1/p' | awk '{ sum += $1 } END { printf "%.0f", sum }')
  log "shard $shard was loaded: $keys keys"
  ask SHUTDOWN NOSAVE
  wait "$server" || true
  rm -f "$data/dump.rdb"
  report LOADED "$keys"
  shard=$((shard + 1))
done
# The pod ends when the backup is written down; a sidecar that ended before would begin anew.
while sleep 1; do :; done
