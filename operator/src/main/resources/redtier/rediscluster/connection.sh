# Connections that stay open between readiness probes; sourced by probe.sh, POSIX sh.
#
# Starting redis-cli costs far more than the questions do, especially with TLS. A connection is a redis-cli in the background that
# reads commands from a named pipe and appends the replies to a file. A connection is only a shortcut: if its replies are late or
# incomplete, the probe closes it and asks with a new redis-cli.
#
# The functions take a KIND ("own" or "primary"), a HOST and a PORT.

# The lifetime limits how long a problem that affects only new connections stays unnoticed, such as an expired certificate. It also
# terminates a redis-cli that waits for a server that hangs.
connection_seconds=${REDTIER_CONNECTION_SECONDS:-300}

# open_connection KIND HOST PORT: opens the connection, unless it is open.
open_connection() {
  pipe="$run/connection-$1-$2-$3"
  [ ! -p "$pipe" ] || return 0
  rm -f "$run/connection-$1-"* && mkfifo -m 600 "$pipe" || return 0
  (
    # The container runtime waits until every process has closed the probe's output.
    exec <>"$pipe" >>"$pipe.replies" 2>&1
    reply_seconds=$connection_seconds
    reply probe "$2" "$3"
  ) &
}

# close_connection KIND HOST PORT
close_connection() {
  pipe="$run/connection-$1-$2-$3"
  [ -p "$pipe" ] || return 0
  echo quit 1<>"$pipe" || true
  rm -f "$pipe" "$pipe.replies" || true
}

# ask_connection KIND HOST PORT COMMANDS: sets $answer to the replies to COMMANDS, which are separated by newlines. Fails unless the
# server also replies to a PING after them.
ask_connection() {
  pipe="$run/connection-$1-$2-$3"
  [ -p "$pipe" ] || return 1
  end="end-$$-$uptime"
  # Opening the pipe for reading too never blocks, even if redis-cli has exited.
  if true >"$pipe.replies" && printf '%s\nPING %s\n' "$4" "$end" 1<>"$pipe"; then
    for pause in 0.02 0.1 0.5; do # POSIX sh cannot read with a timeout
      sleep "$pause"
      read_replies || continue
      # If the server had closed the connection, redis-cli loses a command, and reconnects for the next one.
      case "
$answer" in *"
Error:"*) break ;; *) return 0 ;; esac
    done
  fi
  close_connection "$1" "$2" "$3"
  return 1
}

# Sets $answer to the lines before $end, and fails if $end has not arrived.
read_replies() {
  answer='' count=0
  while IFS= read -r line; do
    [ "$line" != "$end" ] || return 0
    answer="$answer$line
"
    count=$((count + 1))
    if [ "$count" -gt 80 ]; then # the shell reads byte by byte, which is slower than cat for a large Redis Cluster
      answer=$(cat "$pipe.replies")
      case $answer in *"
$end") return 0 ;; *) return 1 ;; esac
    fi
  done <"$pipe.replies"
  return 1
}
