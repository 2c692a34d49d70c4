# shellcheck shell=sh disable=SC2154
# Raises maxclients on a Redis node that rejects new connections; sourced by probe.sh, POSIX sh.
#
# A new leader of the operator has no connection to such a node. Each Redis pod therefore keeps one open: a redis-cli in the
# background that reads commands from a named pipe. A probe sends one command and reads the reply to the previous one, so it
# neither waits nor starts a program.
#
# Expects from start.env: MAXCLIENTS.

reserved="$run/reserved-connection"

# A restarted container keeps the files, and reuses process IDs.
has_reserved_connection() {
  read_line "$reserved.pid"
  # shellcheck disable=SC3013
  [ -n "$line" ] && [ "/proc/$line/fd/0" -ef "$reserved" ]
}

open_reserved_connection() {
  if has_reserved_connection; then kill "$line"; fi
  rm -f "$reserved" "$reserved.replies" && mkfifo -m 600 "$reserved" || return 1
  find_options "$POD_IP" 6379
  (
    # The container runtime waits until every process has closed the probe's output.
    exec <>"$reserved" >>"$reserved.replies" 2>&1
    if [ -n "$password" ]; then export REDISCLI_AUTH="$password"; fi
    # shellcheck disable=SC2086
    exec redis-cli $options ${administrator:+--user "$administrator"} --no-auth-warning -h "$POD_IP"
  ) &
  echo $! >"$reserved.pid"
}

# use_reserved_connection ANSWER: ANSWER is what the probe's own connection received.
#
# The mounted start.env can be older than what the operator has set. The script therefore only raises the limit, and only while the
# probe itself gets no connection.
use_reserved_connection() {
  MAXCLIENTS=
  # shellcheck disable=SC1091
  [ ! -r "$config/start.env" ] || . "$config/start.env"
  [ -n "$MAXCLIENTS" ] || return 0

  first='' limit='' is_open=yes
  [ ! -r "$reserved.replies" ] || { read -r first && read -r limit; } <"$reserved.replies" || true
  case $first in
    *AUTH* | *WRONGPASS* | Error* | *"I/O error"* | "Could not connect"* | *"max number of clients"*) is_open=no ;;
  esac
  if [ "$is_open" = no ] || ! has_reserved_connection; then
    case $1 in "" | "Could not connect"*) return 0 ;; esac
    open_reserved_connection
    return 0
  fi

  request="CONFIG GET maxclients"
  case $1 in
    *PONG*) ;;
    *) if [ "$first" = maxclients ] && [ "$limit" -lt "$MAXCLIENTS" ]; then request="CONFIG SET maxclients $MAXCLIENTS"; fi ;;
  esac
  true >"$reserved.replies"
  echo "$request" 1<>"$reserved"
}
