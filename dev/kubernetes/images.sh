# shellcheck shell=bash
# The images of the real cluster, whose nodes cannot pull any. Sourced; expects ROOT, STATE and the files of dev/demo/lib.
#
# All are built on one Debian 12 base with Java, Redis 7.0 and Python, so that a node unpacks only one large layer.

NODE_BASE=localhost/redtier-kubernetes-base:1

product_version() { sed -n 's/^appVersion: //p' "$ROOT/helm/redtier/Chart.yaml"; }

# Builds what is missing or outdated, and sets NODE_IMAGES to the names of all images.
prepare_node_images() {
  use_own_storage
  podman image exists "$NODE_BASE" || progress "built the base image from Debian packages" make_container_base "$NODE_BASE" python3
  ensure_servers redis-8.0
  has_server redis-8.0 || die "the real cluster needs Redis 8.0 from Debian 13; the reason why it is missing is above."
  NODE_IMAGES=()
  derive_image localhost/redtier-pause:1 <<<'ENTRYPOINT ["sleep", "infinity"]'
  derive_image docker.io/library/python:3-slim <<<'CMD ["python3"]'
  derive_image docker.io/library/redis:7.0 <<<'CMD ["redis-server"]'
  derive_image docker.io/library/redis:8.0 "$SERVERS/redis-8.0" <<'CONTAINERFILE'
COPY . /opt/redis
ENV PATH=/opt/redis/bin:/usr/local/bin:/usr/bin:/bin
CMD ["redis-server"]
CONTAINERFILE
  BUILDAH_ISOLATION=chroot "$ROOT/redtier" images --tool podman --base "$NODE_BASE" | sed -n '/^  ok /p'
  local module
  for module in "${IMAGE_MODULES[@]}"; do NODE_IMAGES+=("docker.io/redtier/$module:$(product_version)"); done
}

# derive_image NAME [CONTEXT] <INSTRUCTIONS: builds an image on the base, unless it exists with the same instructions.
derive_image() {
  local instructions label context=${2:-$CONTAINERS/empty}
  instructions="FROM $NODE_BASE"$'\n'$(cat)
  label=$(cksum <<<"$instructions")
  NODE_IMAGES+=("$1")
  [ "$(podman image inspect --format '{{index .Labels "instructions"}}' "$1" 2>/dev/null)" != "$label" ] || return 0
  mkdir -p "$context"
  echo "$instructions" >"$CONTAINERS/Containerfile"
  progress "built $1" podman build --isolation chroot --label "instructions=$label" --file "$CONTAINERS/Containerfile" --tag "$1" "$context"
}
