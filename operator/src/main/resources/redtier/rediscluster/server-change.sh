# shellcheck shell=sh disable=SC2154
# Keeps a server from taking over data of which it would lose a part; sourced after damaged-files.sh, POSIX sh.
#
# A server rejects a snapshot that it cannot read. But it only logs a command with an unknown option, such as SET with IFEQ, and
# skips the write. That happens both in replication and when it loads an append-only file.
#
# Expects from start.env: REQUIRED_SERVER, such as "Valkey 8.1.1", if only that product can replicate the primary.

# Prints the server of this image, such as "Valkey 8.1.1"; nothing for another product.
own_server() {
  redis-server --version 2>/dev/null | sed -n -E 's/^(Redis|Valkey) server v=([0-9.]+) .*/\1 \2/p'
}

# Exits, so that the operator rolls the change back, if the image has a product that cannot replicate the primary.
require_same_product() {
  [ -n "${REQUIRED_SERVER:-}" ] || return 0
  own=$(own_server)
  [ -z "$own" ] || [ "${own% *}" = "${REQUIRED_SERVER% *}" ] \
    || refuse "the RedisCluster $CLUSTER_NAME runs $REQUIRED_SERVER, and this image has $own, which cannot replicate all its data." \
      "Use a ${REQUIRED_SERVER% *} image, or migrate the data as described under Switch between Redis and Valkey in docs/versions.md"
}

# Sets $writer to the server that last opened the append-only file. Scripts before version 1.0.0 did not record that server, so
# the server that wrote the base file counts instead.
find_writer() {
  read_line "$aof_in_use"
  writer=$line
  [ -z "$writer" ] || return 0
  writer=$(head -c 200 "$(first_file)" 2>/dev/null | LC_ALL=C tr -c ' -~' '\n' | grep -E -A 1 '^(redis|valkey)-ver$' | tail -n 2 | xargs \
    | sed 's/^redis-ver/Redis/; s/^valkey-ver/Valkey/')
}

# Whether $own is the same product as $writer, in the same or a later minor version.
knows_all_commands() {
  echo "$own $writer" | awk -F '[ .]' '{ exit !($1 == $5 && ($2 > $6 || $2 == $6 && $3 >= $7)) }'
}

# can_copy HOST: whether this server can load the snapshots of that primary: the same product, no later version, no more modules.
can_copy() {
  about=$(cli "$1" 6379 INFO server modules | tr -d '\r')
  own=$(own_server)
  field valkey_version "$about"
  writer="Valkey $value"
  if [ -z "$value" ]; then
    field redis_version "$about"
    writer="Redis $value"
  fi
  [ -n "$own" ] && [ -n "$value" ] && knows_all_commands || return 1
  # The modules vectorset and lua are built in.
  [ "$(echo "$about" | grep '^module:' | grep -c -v -E '^module:name=(vectorset|lua),')" -le "$(module_lines | wc -l)" ]
}

has_commands() {
  for file in "$aof"/*.incr.aof; do
    if [ -s "$file" ]; then return 0; fi
  done
  return 1
}

# Rejects the files if this server would skip a write of the append-only file. The trial takes as long as a start, so it runs only
# after a change of the product or a downgrade. Call it after open_volume.
require_known_commands() {
  [ -e "$aof_in_use" ] && [ -z "$unreadable" ] || return 0
  own=$(own_server)
  find_writer
  if [ -n "$own" ] && [ -n "$writer" ] && ! knows_all_commands && has_commands; then
    : >"$run/waiting"
    result=$(try_loading 2>/dev/null | awk '
      !failed && sub(/.*AOF-loading-client: |.*# Unknown command/, "") { failed = 1; print "skipped " substr($0, 1, 100) }
      !failed && /DB loaded from append only file/ { print "loaded" }')
    rm -f "$run/waiting"
    case $result in
      skipped*)
        reject_files "the append-only file on this volume was written by $writer, and has a write that $own cannot apply" \
          "(${result#skipped }). The data is unchanged. Use $writer again in the RedisCluster $CLUSTER_NAME; to retry the change," \
          "first stop using that command and run BGREWRITEAOF on every Redis node"
        return 0
        ;;
      loaded) ;;
      *) return 0 ;; # the start reports the failure, and the next server must check the file again
    esac
  fi
  read_line "$aof_in_use"
  [ "$line" = "$own" ] || echo "$own" >"$aof_in_use" || true
}
