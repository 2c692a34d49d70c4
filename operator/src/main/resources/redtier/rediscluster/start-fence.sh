# Starts fence.sh; sourced by start-redis.sh and probe.sh, POSIX sh. The probe starts it in a running pod when the spec turns it on.

start_fence() {
  read_line "$run/fence.pid"
  if [ -n "$line" ] && kill -0 "$line" 2>/dev/null; then return 0; fi
  [ ! -r "$config/start.env" ] || . "$config/start.env"
  [ "${FENCE_ISOLATED_PRIMARY:-}" = yes ] || return 0
  /bin/sh "$config/fence.sh" </dev/null &
  echo $! >"$run/fence.pid"
}
