#!/bin/sh
# Answers the kubelet, POSIX sh: probe.sh (live|ready) (redis|sentinel).
#  live:  the process gives a sign of life, whatever it is. Loading, saving, a script that does not end, too many clients or
#         waiting for a failover is no reason to be killed, and neither is silence, before it has lasted: a large command, a
#         slow disk or a machine without processor time end, and who is killed for them may lose all that it holds.
#  ready: it serves its role now. A primary has loaded its data; a replica is in sync with its primary and not far behind
#         it. In mode Cluster a primary owns slots, and the node sees most of the others. A sentinel knows who the primary is.
#         One that has as many clients as it may have stays what it was: it serves these. An edited password reaches Redis and
#         the mounted file at different times: the probe then asks as the default user, and if that fails too, nothing changes.
set -eu
# Runs every few seconds in every pod, and costs what the programs cost that it starts: asks with one, reads with none, and
# does not ask again so soon after Redis said that it serves.
. "${0%/*}/common.sh"

served="$run/served" # when it last said so
trusted=${REDTIER_TRUST_SECONDS:-10}
read_line /proc/uptime
now=${line%%.*}

# served_within SECONDS: whether Redis said so that lately.
served_within() {
  read_line "$served"
  [ -n "$line" ] && [ -n "$now" ] && [ "$now" -ge "$line" ] && [ $((now - line)) -lt "$1" ]
}

lag_limit=67108864 # bytes

# For so long a node may be silent, and seven times as long while it is at work; the kubelet then waits for six more probes,
# which are a minute.
silence_limit=${REDTIER_SILENCE_LIMIT:-240} # seconds

if [ "$2" = sentinel ]; then port=26379 directory=$run; else port=6379 directory=${REDTIER_DATA:-/data}; fi

# Whether Redis has reacted, by what redis-cli has said: it closes the connection of one client too many.
is_sign_of_life() {
  case $1 in
    *"SSL_connect failed"*) ;; # Redis took part in a handshake; a restart repairs no certificate
    "" | "Could not connect"*) return 1 ;;
  esac
}

# Whether this pod's Redis uses the processor, or waits for that or for a disk. One that hangs for good sleeps.
is_at_work() {
  for process in /proc/[0-9]*; do
    if [ "$process/cwd" -ef "$directory" ]; then
      read_line "$process/stat" 2>/dev/null
      case $line in *"-server) "[RD]*) return 0 ;; esac
    fi
  done
  return 1
}

if [ "$1" = live ]; then
  silent="$run/silent-since"
  if [ -e "$run/waiting" ] || served_within $((trusted * 2)) || is_sign_of_life "$(reply probe "$POD_IP" "$port" PING 2>&1)"; then
    [ ! -e "$silent" ] || rm -f "$silent"
    exit 0
  fi
  now=$(date +%s)
  read_line "$silent"
  since=${line:-$now}
  [ -n "$line" ] || echo "$since" >"$silent" || true
  if is_at_work; then silence_limit=$((silence_limit * 7)); fi
  [ $((now - since)) -ge "$silence_limit" ] || exit 0
  echo "no answer at $POD_IP:$port for $((now - since)) s"
  exit 1
fi

# Redis reads a renewed certificate when it is told to. The one that it still presents may have expired, and this is the pod's own
# address, so it is not verified.
if [ "$2" = redis ] && [ "$tls/tls.crt" -nt "$run/certificate" ]; then
  answer=$(admin --insecure CONFIG SET tls-cert-file "$tls/tls.crt" tls-key-file "$tls/tls.key" tls-ca-cert-file "$tls/ca.crt")
  [ "$answer" != OK ] || : >"$run/certificate"
fi

if served_within "$trusted"; then exit 0; fi

serves() {
  echo "$now" >"$served" || true
  exit 0
}

# Whether the RedisCluster follows a source.
is_following() {
  [ ! -r "$config/start.env" ] || . "$config/start.env"
  [ "${FOLLOWING:-}" = yes ]
}

# unready ANSWER WHY
unready() {
  case $1 in
    *"max number of clients"* | *WRONGPASS*) [ ! -e "$served" ] || exit 0 ;;
    "") ;; # silence says nothing of what it was
    *) [ ! -e "$served" ] || rm -f "$served" ;;
  esac
  echo "$2"
  exit 1
}

if [ "$2" = sentinel ]; then
  [ -z "$(named_by "$POD_IP")" ] || serves
  answer=$(reply probe "$POD_IP" "$port" SENTINEL GET-MASTER-ADDR-BY-NAME "$CLUSTER_NAME" 2>&1)
  case $answer in
    *WRONGPASS*)
      users=/nonexistent # see reply
      [ -z "$(named_by "$POD_IP")" ] || serves
      answer=$(reply probe "$POD_IP" "$port" SENTINEL GET-MASTER-ADDR-BY-NAME "$CLUSTER_NAME" 2>&1)
      ;;
  esac
  # Until the promotion there is no primary to monitor.
  if [ -z "$answer" ] && is_following && [ "$(cli "$POD_IP" "$port" PING)" = PONG ]; then serves; fi
  unready "$answer" "names no primary: $(echo "$answer" | head -n 1)"
fi

ask_state() {
  reply probe "$POD_IP" "$port" <<'QUESTIONS' 2>&1
PING
INFO replication
CLUSTER INFO
CLUSTER NODES
QUESTIONS
}

state=$(ask_state)
case $state in
  *WRONGPASS*)
    users=/nonexistent # see reply
    state=$(ask_state)
    ;;
esac
case $state in
  *PONG*) ;;
  *)
    unready "$state" "PING at $POD_IP:$port says: $(echo "${state:-nothing}" | head -n 1)"
    ;;
esac
case $state in
  *"cluster support disabled"*) ;;
  *cluster_state:ok*)
    case $state in
      *role:master*)
        # Line by line: large clusters say much.
        set -f
        IFS='
'
        for node in $state; do
          # What follows the word "connected" are slots.
          case $node in *" myself,"*" connected "*) serves ;; esac
        done
        unready "$state" "a primary without slots"
        ;;
    esac
    ;;
  *)
    field cluster_state "$state"
    unready "$state" "cluster_state is ${value:-not known}"
    ;;
esac
case $state in
  *role:master*) serves ;;
  *master_link_status:up*) ;;
  *)
    # A complete copy stays readable while its source is gone. Redis reports -1 if the link has never been up.
    case $state in *master_link_down_since_seconds:[0-9]*) if is_following; then serves; fi ;; esac
    unready "$state" "not connected to its primary: $(echo "$state" | tr -d '\r' \
      | grep -E '^master_(host|link_status|sync_in_progress):' | xargs)"
    ;;
esac

# A primary that gives no answer says nothing about this replica, which can be read all the same.
field slave_repl_offset "$state"
read=$value
field master_host "$state"
host=$value
field master_port "$state"
primary=$(cli "$host" "$value" INFO replication)
field master_repl_offset "$primary"
behind=$((${value:-0} - ${read:-0}))
if [ "$behind" -gt "${REDTIER_LAG_LIMIT:-$lag_limit}" ]; then
  unready "$state" "$behind bytes behind its primary"
fi
serves
