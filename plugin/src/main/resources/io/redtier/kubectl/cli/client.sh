# shellcheck shell=sh
# Runs redis-cli as the administrator of this pod's server. Reads only files, because the pod's scripts vary with the operator.
# Arguments: primary|any|sentinel, input|no-input, seconds for the first reply, and then those of redis-cli. $0 names the pod.
role=$1 input=$2 seconds=$3
shift 3
files=/etc/redtier
port=6379
[ "$role" != sentinel ] || port=26379

first_line() { [ ! -r "$1" ] || head -n 1 "$1"; }
user=$(first_line $files/auth/username)
transport=$(first_line $files/config/transport)
REDISCLI_AUTH=$(first_line $files/auth/password)
export REDISCLI_AUTH REDISCLI_HISTFILE=/dev/null
[ -n "$REDISCLI_AUTH" ] || unset REDISCLI_AUTH

# exec_client SECONDS ARGUMENT...: an empty SECONDS sets no time limit.
exec_client() {
  limit=$1
  shift
  [ "$transport" != tls ] || set -- --tls --cacert $files/tls/ca.crt --cert $files/tls/tls.crt --key $files/tls/tls.key "$@"
  exec ${limit:+timeout "$limit"} redis-cli -h "$POD_IP" -p $port ${user:+--user "$user"} "$@"
}

# redis-cli would wait forever for a server that hangs, and exits with 0 if a session cannot connect.
ask_role() {
  reply=$(exec_client "$seconds" ROLE 2>&1 </dev/null)
  case $? in
    0) ;;
    124 | 143)
      echo "error: Redis in pod $0 did not reply within $seconds s; check the pod's log, or raise --connect-timeout" >&2
      exit 1
      ;;
    *) return 1 ;;
  esac
}

# While TLS is being turned on or off, the server uses either transport.
if ! ask_role && ! { [ "$transport" = either ] && transport=tls && ask_role; }; then
  printf "error: cannot connect to Redis in pod %s (%s); check the pod's log\n" "$0" "$reply" >&2
  exit 1
fi
case $role/$reply in primary/slave*)
  echo "error: pod $0 is a replica, although the status names it as the primary; try again, or choose a pod with --pod" >&2
  exit 3
  ;;
esac

[ "$input" = no-input ] || exec_client "" -e "$@"

# The input ends when the plugin exits. Kubernetes would leave a command such as MONITOR running.
exec 3<&0
exec_client "" -e "$@" &
client=$!
{ read -r _ <&3 || kill $client; } >/dev/null 2>&1 &
watcher=$!
wait $client
status=$?
{ kill $watcher; wait $watcher; } 2>/dev/null
exit $status
