# Real containers on this machine, for the story images: podman with runc, a storage of its own, and an image of Java and Redis
# from Debian packages and the JDK of the build. No registry is asked for anything. Sourced; expects ROOT, STATE and tools.sh.

CONTAINERS=$STATE/containers
CONTAINER_BASE=localhost/redtier-base:java25

# containers_obstacle: why there can be none here; nothing where they work.
containers_obstacle() {
  local reason
  if [ "$(id -u)" != 0 ]; then
    echo "running containers on this machine requires root"
  elif ! command -v apt-get >/dev/null; then
    echo "the base image is built from Debian packages, and this system is not Debian or Ubuntu"
  else
    ensure_programs podman:podman runc:runc debootstrap:debootstrap docker-registry:docker-registry >&2
    use_own_storage
    # A static program of this machine is enough to see whether containers run.
    podman image exists localhost/redtier-probe || tar c -C / sbin/ldconfig | podman import -q - localhost/redtier-probe >/dev/null 2>&1 || :
    reason=$(podman run --rm --memory 64m localhost/redtier-probe /sbin/ldconfig --version 2>&1 >/dev/null) || echo "podman cannot run containers: $(tail -n 1 <<<"$reason")"
  fi
}

# For podman here, and in each ./redtier images that the story starts.
use_own_storage() {
  mkdir -p "$CONTAINERS"
  # What a container on a CI machine may not raise is left as it is.
  cat >"$CONTAINERS/containers.conf" <<CONF
[containers]
default_ulimits = ["nofile=1024:1024", "nproc=1024:1024"]
netns = "host"
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
CONF
  printf '[storage]\ndriver = "overlay"\ngraphroot = "%s/storage"\nrunroot = "%s/run"\n' "$CONTAINERS" "$CONTAINERS" \
    >"$CONTAINERS/storage.conf"
  [ -f "$CONTAINERS/registries.conf" ] || allow_registries
  [ -f "$CONTAINERS/auth.json" ] || echo '{}' >"$CONTAINERS/auth.json"
  export CONTAINERS_CONF=$CONTAINERS/containers.conf CONTAINERS_STORAGE_CONF=$CONTAINERS/storage.conf
  export CONTAINERS_REGISTRIES_CONF=$CONTAINERS/registries.conf REGISTRY_AUTH_FILE=$CONTAINERS/auth.json
}

# allow_registries [HOST:PORT...]: plain HTTP to these, and nothing to Docker Hub.
allow_registries() {
  {
    printf 'unqualified-search-registries = []\n[[registry]]\nlocation = "docker.io"\nblocked = true\n'
    [ $# -eq 0 ] || printf '[[registry]]\nlocation = "%s"\ninsecure = true\n' "$@"
  } >"$CONTAINERS/registries.conf"
}

# make_container_base [IMAGE MORE_PACKAGES]
make_container_base() {
  local image=${1:-$CONTAINER_BASE} root=$CONTAINERS/root
  podman image exists "$image" && return
  ensure_jdk
  # One that was interrupted has left the kernel's own file systems there.
  umount "$root/proc" "$root/sys" 2>/dev/null || :
  rm -rf --one-file-system "$root"
  debootstrap --variant=minbase --include="ca-certificates,redis-server,redis-tools${2:+,$2}" bookworm "$root" http://deb.debian.org/debian
  copy_jdk "$(jdk_home)" "$root/opt/jdk"
  ln -s /opt/jdk/bin/java "$root/usr/bin/java"
  rm -rf "$root"/var/cache/apt/* "$root"/var/lib/apt/lists/* "$root"/usr/share/{doc,man,locale}
  tar c -C "$root" . | podman import - "$image"
  rm -rf "$root"
}
