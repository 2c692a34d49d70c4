# A replica's connection to its primary, which stays open between readiness probes; sourced by probe.sh, POSIX sh.
#
# Starting redis-cli costs far more than a question does, especially with TLS. The connection is a redis-cli in the background that
# reads commands from a named pipe and appends the replies to a file. It is only a shortcut: if its replies are late or incomplete,
# the probe closes it and asks with a new redis-cli.
#
# The probe never asks its own node this way, because it must notice faults that affect only new connections, such as an expired
# certificate.

# The lifetime terminates a redis-cli that waits for a server that hangs.
connection_seconds=300

# open_connection HOST PORT: opens the connection, unless it is open.
open_connection() {
  pipe="$run/connection-$1-$2"
  [ ! -p "$pipe" ] || return 0
  rm -f "$run/connection-"* && mkfifo -m 600 "$pipe" || return 0
  (
    # The container runtime waits until every process has closed the probe's output.
    exec <>"$pipe" >>"$pipe.replies" 2>&1
    reply_seconds=$connection_seconds
    reply probe "$1" "$2"
  ) &
}

# ask_connection HOST PORT COMMAND: sets $answer to the reply. Fails unless the server also replies to a PING after the command.
ask_connection() {
  pipe="$run/connection-$1-$2"
  [ -p "$pipe" ] || return 1
  end="end-$$-$uptime"
  # Opening the pipe for reading too never blocks, even if redis-cli has exited.
  if true >"$pipe.replies" && printf '%s\nPING %s\n' "$3" "$end" 1<>"$pipe"; then
    for pause in 0.02 0.1 0.5; do # POSIX sh cannot read with a timeout
      sleep "$pause"
      read_replies || continue
      # If the server had closed the connection, redis-cli loses a command, and reconnects for the next one.
      case "
$answer" in *"
Error:"*) break ;; *) return 0 ;; esac
    done
  fi
  echo quit 1<>"$pipe" || true
  rm -f "$pipe" "$pipe.replies" || true
  return 1
}

# Sets $answer to the lines before $end, and fails if $end has not arrived.
read_replies() {
  answer=''
  while IFS= read -r line; do
    [ "$line" != "$end" ] || return 0
    answer="$answer$line
"
  done <"$pipe.replies"
  return 1
}
