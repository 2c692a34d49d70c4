# shellcheck shell=bash
# Checks that this machine can run the embedded cluster. Sourced; expects ROOT and tools.sh. Checked by dev/cli/check-machine.

# Redis, its cluster bus, Sentinel, and the operator's HTTP server and webhook.
# shellcheck disable=SC2034
CLUSTER_PORTS=(6379 16379 26379 8080 8443)
# PostgreSQL, PgBouncer and the mail server.
# shellcheck disable=SC2034
SHOP_PORTS=(5432 6432 2525)

require_linux() {
  [ "$(uname -s)" = Linux ] \
    || die "the embedded cluster needs Linux or WSL2, and this is $(uname -s); use ./redtier demo --context NAME, or ./redtier test --fast."
}

# What the embedded cluster alone needs.
ensure_cluster_tools() {
  require_linux
  ensure_programs redis-cli:redis-tools bwrap:bubblewrap nsenter:util-linux ps:procps
  check_user_namespaces
  ensure_jdk
  ensure_redis_server
}

ensure_tools() {
  ensure_cluster_tools
  ensure_kubectl_and_helm
}

check_user_namespaces() {
  local reason restricted
  reason=$(bwrap --unshare-user --unshare-pid --ro-bind / / --proc /proc true 2>&1) && return
  restricted=$(cat /proc/sys/kernel/apparmor_restrict_unprivileged_userns 2>/dev/null) || :
  die "the embedded cluster cannot create user namespaces ($reason). $(user_namespace_remedy "$restricted" "$(id -u)")"
}

# user_namespace_remedy APPARMOR_RESTRICTS UID. A profile for bwrap would lift the restriction for every program that calls bwrap.
user_namespace_remedy() {
  local script
  script=$(cd "$ROOT" && pwd -P)/redtier
  if [ "$2" = 0 ]; then
    echo "A container usually forbids them; run this command on the host or in a virtual machine."
  elif [ "$1" = 1 ]; then
    echo "AppArmor restricts them. This command allows them only for ./redtier, until the next reboot:"
    echo "  echo 'abi <abi/4.0>, profile redtier \"${script//\'/\'\\\'\'}\" flags=(unconfined) { userns, }' | sudo apparmor_parser --replace"
  else
    echo "Run this one command with sudo and outside a container, or use an existing cluster: ./redtier demo --context NAME"
  fi
}

# Debian's package redis-server has only a system service, and a link to a program of redis-tools. The link is enough.
# Pods see the machine's /usr, and the directory DEVCLUSTER_REDIS.
ensure_redis_server() {
  local directory=$TOOLS/redis
  [[ ! -x /usr/bin/redis-server && ! -x /usr/local/bin/redis-server && -z ${DEVCLUSTER_REDIS:-} ]] || return 0
  ensure_programs /usr/bin/redis-check-rdb:redis-tools
  mkdir -p "$directory/bin"
  [ -L "$directory/bin/redis-server" ] || ln -s /usr/bin/redis-check-rdb "$directory/bin/redis-server"
  export DEVCLUSTER_REDIS=$directory PATH=$directory/bin:$PATH
}

# check_free_ports PORT...: pods listen on loopback addresses of their own, so only a server on all addresses conflicts with them.
# Such a server is the only one that accepts a connection to an unused loopback address.
check_free_ports() {
  local port occupied=()
  for port in "$@"; do
    ! timeout 2 bash -c ": <>/dev/tcp/127.63.255.254/$port" 2>/dev/null || occupied+=("$port")
  done
  [ ${#occupied[@]} = 0 ] \
    || die "the embedded cluster needs these ports, which another program uses on all addresses: ${occupied[*]}." \
      "Stop that program, or bind it to 127.0.0.1. To find it, run: sudo ss -ltnp 'sport = :${occupied[0]}'"
}
