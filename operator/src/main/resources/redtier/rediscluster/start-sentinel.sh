#!/bin/sh
# Starts the Sentinel of a sentinel pod, POSIX sh.
#
# A new one watches the primary that the others name, so that those who are replaced one after the other can still fail over
# when no operator runs. Where nobody names one the operator does. What it learns it keeps in its configuration file, on a
# volume that lives as long as the pod, so a restarted container must find that file as it left it. Only the pod's address may
# be another one by then: a machine that is rebooted keeps its pods, and mostly not their addresses.
set -eu
umask 077
. "$(dirname "$0")/common.sh"
. "$config/start.env" # SENTINELS, GATE_SECONDS, QUORUM, DOWN_AFTER_MILLIS, FAILOVER_TIMEOUT_MILLIS, PARALLEL_SYNCS
. "$(dirname "$0")/restore-down-after.sh"

# Sets $watched, to the primary that the others name; while it does not answer they may be about to promote another one.
choose_watched() {
  watched=""
  since=$(date +%s)
  while primary=$(named_primary) && [ -n "$primary" ] && [ $(($(date +%s) - since)) -lt "$GATE_SECONDS" ]; do
    if is_our_primary "$primary"; then
      watched=$primary
      break
    fi
    : > "$run/waiting"
    sleep 1
  done
  rm -f "$run/waiting"
}

# Valkey has a second name for some commands, and Redis rejects an ACL rule with that name. See SentinelAliases.
user_lines() {
  case $(redis-server --version) in
    Valkey*)
      sed -E -e 's/[+]sentinel[|]masters/+sentinel|primaries &/' \
        -e 's/[+]sentinel[|](get-|is-)?master(-[a-z-]+)?( |$)/+sentinel|\1primary\2 &/g' "$users/sentinel-users.conf"
      ;;
    *) cat "$users/sentinel-users.conf" ;;
  esac
}

watch_lines() {
  echo "sentinel monitor $primary_name $1 6379 $QUORUM"
  # A failover by sentinels that start in epoch 0 would rank below the primary that it replaces.
  latest=$(latest_epoch)
  if [ "${latest#* }" = "$1" ]; then
    echo "sentinel config-epoch $primary_name ${latest% *}"
    echo "sentinel current-epoch ${latest% *}"
  fi
  echo "sentinel down-after-milliseconds $primary_name $DOWN_AFTER_MILLIS"
  echo "sentinel failover-timeout $primary_name $FAILOVER_TIMEOUT_MILLIS"
  echo "sentinel parallel-syncs $primary_name $PARALLEL_SYNCS"
  if [ -s "$users/sentinel-users.conf" ]; then
    printf 'sentinel auth-user %s redtier-sentinel\nsentinel auth-pass %s %s\n' \
      "$primary_name" "$primary_name" "$(cat "$users/sentinel")"
  fi
}

mkdir -p "$run"
rm -f "$run/silent-since" "$run/served" # of an earlier start; probes would take them for this one's
bind=$(bind_line)
announce="sentinel announce-ip $POD_IP"
if [ -s "$conf" ]; then
  sed -e "s/^bind .*/$bind/" -e "s/^sentinel announce-ip .*/$announce/" "$conf" > "$conf.new"
  if is_lowered; then
    sed -i "s/^\(sentinel down-after-milliseconds .*\) [0-9]*$/\1 $DOWN_AFTER_MILLIS/" "$conf.new"
  fi
  mv "$conf.new" "$conf"
else
  choose_watched
  {
    echo "port 26379" # unless the next file says otherwise
    cat "$config/sentinel.conf"
    printf '%s' "${REDTIER_TLS_DIRECTIVES:-}"
    echo "$bind"
    echo "dir $run"
    echo "$announce"
    if [ -n "$password" ]; then password_line; fi
    if [ -s "$users/sentinel-users.conf" ]; then
      user_lines
      printf 'sentinel sentinel-user redtier-sentinel\nsentinel sentinel-pass %s\n' "$(cat "$users/sentinel")"
    fi
    if [ -n "$watched" ]; then watch_lines "$watched"; fi
  } > "$conf.new"
  mv "$conf.new" "$conf"
fi
restore_down_after > /dev/null 2>&1 &
# INFO shows this other path to the same file. It tells the operator that the process runs with the loop above.
[ -L "$run/restores-down-after" ] || ln -s . "$run/restores-down-after"
exec redis-server "$run/restores-down-after/${conf##*/}" --sentinel
