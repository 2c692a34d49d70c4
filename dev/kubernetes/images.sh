# shellcheck shell=bash
# The images of the real cluster, whose nodes cannot pull any. Sourced; expects ROOT, STATE and the files of dev/cli.
#
# All are built on one Debian 12 base with Java, Redis 7.0 and Python, so that a node unpacks only one large layer.

# shellcheck source=dev/kubernetes/server-images.sh
. "$ROOT/dev/kubernetes/server-images.sh"

NODE_BASE=localhost/redtier-kubernetes-base:2

product_version() { sed -n 's/^appVersion: //p' "$ROOT/helm/redtier/Chart.yaml"; }

# Builds what is missing or outdated, and sets NODE_IMAGES to the names of all images.
prepare_node_images() {
  use_own_storage
  podman image exists "$NODE_BASE" || progress "built the base image from Debian packages" make_container_base "$NODE_BASE" python3
  NODE_IMAGES=()
  derive_image localhost/redtier-pause:1 <<<'ENTRYPOINT ["sleep", "infinity"]'
  derive_image docker.io/library/python:3-slim <<<'CMD ["python3"]'
  prepare_server_images
  ensure_redis_exporter
  derive_image "$(sed -n 's/^exporterImage: //p' "$ROOT/helm/redtier/values.yaml")" "$TOOLS/redis-exporter/redis_exporter" <<'CONTAINERFILE'
COPY redis_exporter /
ENTRYPOINT ["/redis_exporter"]
CONTAINERFILE
  derive_image "$(sed -n 's/^ *image: \(registry.k8s.io\)/\1/p' "$ROOT/helm/sample-app/templates/retire.yaml")" "$TOOLS/kubectl" \
    <<<'COPY kubectl /usr/local/bin/'
  # The test of a release pulls Redtier's images from a registry.
  [ -z "${PULL_REDTIER_IMAGES:-}" ] || return 0
  prepare_database_images
  BUILDAH_ISOLATION=chroot "$ROOT/redtier" images --tool podman --base "$NODE_BASE" | sed -n '/^  ok /p'
  local module
  for module in "${CLUSTER_IMAGE_MODULES[@]}"; do NODE_IMAGES+=("docker.io/redtier/$module:$(product_version)"); done
}

# The databases of ./redtier demo --context, from the programs that the embedded cluster uses.
prepare_database_images() {
  local driver
  unpack_postgres
  # pg_basebackup of dev/demo/postgres needs the sample app's JDBC driver.
  build
  driver=$(echo "$ROOT"/sample-app/target/quarkus-app/lib/main/org.postgresql.postgresql-*.jar)
  derive_image docker.io/library/postgres:16 "$STATE/postgres-16" "$ROOT/dev/demo/postgres" "$driver" <<'CONTAINERFILE'
COPY postgres-16 /opt/postgres
COPY postgres /opt/image
COPY *.jar /opt/java/
RUN echo postgres:x:999:999::/tmp:/bin/sh >>/etc/passwd && chmod -R a+rX /opt
ENV PATH=/opt/image:/opt/postgres/bin:/usr/bin:/bin JAVA_HOME=/usr LISTEN_ADDRESS=0.0.0.0
ENTRYPOINT ["/bin/sh", "/opt/image/entrypoint.sh"]
CONTAINERFILE
  [ -d "$TOOLS/pgbouncer-image" ] || unpack_packages pgbouncer-image bookworm pgbouncer libevent-2.1-7 libc-ares2
  derive_image "docker.io/$(sed -n 's/^ *image: //p' "$MANIFESTS/pgbouncer.yaml")" "$TOOLS/pgbouncer-image/usr" <<'CONTAINERFILE'
COPY usr /usr
ENTRYPOINT ["/usr/sbin/pgbouncer", "/etc/pgbouncer/pgbouncer.ini"]
CONTAINERFILE
}

# derive_image NAME [FILE...] <INSTRUCTIONS: builds an image on the base, with these files or directories in its context. It keeps an
# image that has the same instructions and files.
derive_image() {
  local instructions label context=$CONTAINERS/context
  instructions="FROM $NODE_BASE"$'\n'$(cat)
  label=$({ echo "$instructions" && { [ $# = 1 ] || find "${@:2}" -type f -exec cksum {} +; }; } | sort | cksum)
  NODE_IMAGES+=("$1")
  [ "$(podman image inspect --format '{{index .Labels "instructions"}}' "$1" 2>/dev/null)" != "$label" ] || return 0
  rm -rf "$context" && mkdir "$context"
  [ $# = 1 ] || cp -R "${@:2}" "$context/"
  echo "$instructions" >"$context/Containerfile"
  progress "built $1" podman build --isolation chroot --label "instructions=$label" --tag "$1" "$context"
}
