# shellcheck shell=bash
# The real cluster's substitutes for the official images of Redis and Valkey. README.md says where they differ. Sourced by images.sh.

prepare_server_images() {
  local server
  derive_server_image redis-7.0 /usr
  for server in redis-8.0 redis-8.8 valkey-9.1; do
    ensure_servers "$server"
    has_server "$server" || die "the real cluster needs $server; the reason why it is missing is above."
    derive_server_image "$server" "/opt/$server" "$SERVERS/$server"
  done
}

# derive_server_image SERVER PREFIX [DIRECTORY]: PREFIX is where the image has the server, and DIRECTORY is copied there.
# The image is tagged with the release line, and with the version that its server reports.
derive_server_image() {
  local name=${1%-*} repository=docker.io/library/redis entrypoint='"docker-entrypoint.sh"' files=("${@:3}") instructions='' version
  [ $# = 2 ] || instructions="COPY $1 $2"$'\nRUN rm /usr/bin/redis-*\n'
  if [ "$name" = valkey ]; then
    [ -d "$TOOLS/tini" ] || unpack_packages tini bookworm tini
    repository=docker.io/valkey/valkey entrypoint="\"tini\", \"--\", $entrypoint"
    files+=("$TOOLS/tini/usr/bin/tini")
    instructions+='COPY tini /usr/bin/'
  fi
  derive_image "$repository:${1#*-}" "$ROOT/dev/kubernetes/server-entrypoint.sh" "${files[@]}" <<CONTAINERFILE
$instructions
COPY server-entrypoint.sh /usr/local/bin/docker-entrypoint.sh
RUN sed -i s/@NAME@/$name/g /usr/local/bin/docker-entrypoint.sh \
  && find $2/bin -name 'redis-*' -exec ln -st /usr/local/bin {} + -o -name 'valkey-*' -exec ln -st /usr/local/bin {} + \
  && rm -r /opt/jdk /usr/bin/java /usr/bin/python3* /usr/bin/openssl \
  && userdel redis && groupadd --system --gid 999 $name && useradd --system --uid 999 --gid $name $name \
  && install -d -o $name -g $name /data && redis-server --version | grep -F ' v=${1#*-}.'
ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
WORKDIR /data
ENTRYPOINT [$entrypoint]
CMD ["$name-server"]
CONTAINERFILE
  [ $# = 3 ] || return 0
  version=$(server_version "$1")
  podman tag "$repository:${1#*-}" "$repository:$version"
  NODE_IMAGES+=("$repository:$version")
}

# server_version SERVER
server_version() { "$SERVERS/$1/bin/redis-server" --version | sed 's/.* v=\([^ ]*\).*/\1/'; }
