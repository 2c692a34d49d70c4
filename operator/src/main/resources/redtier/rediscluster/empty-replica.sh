# Keeps the sentinels from promoting a replica that has no data yet; sourced after volume.sh, POSIX sh.
#
# Sentinels accept a replica that has never had a link to its primary. They would then make the nodes that have the data copy
# the empty one. The operator allows the promotion earlier if no other node can hold data.

starts_as_empty_replica() {
  [ -n "$follow" ] && [ "$FORMED" = yes ] && [ "${FOLLOWING:-}" != yes ] && ! has_aof && [ ! -s "$snapshot" ]
}

# Runs beside Redis until it has copied a primary, or has become the primary. A sentinel asks a connected replica for its priority
# only every 10 s, so the first checks follow each other quickly.
allow_promotion_after_copy() {
  checks=0 pause=0.2
  while sleep "$pause"; do
    case $(cli "$POD_IP" 6379 INFO replication) in
      *role:master* | *master_link_status:up*)
        # After an error reply, the operator sets the priority.
        [ -z "$(admin CONFIG SET replica-priority 100)" ] || return 0
        ;;
    esac
    checks=$((checks + 1))
    if [ "$checks" -ge 25 ]; then pause=1; fi
  done
}
