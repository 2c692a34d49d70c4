# shellcheck shell=bash
# The stage prepare: throwaway keys, and a base image for two architectures that needs no public registry. Sourced by suite.sh.

prepare_release_test() {
  rm -rf "$TEST"/{prepared,keys} && mkdir -m 700 "$TEST/keys"
  progress "generated throwaway keys" generate_test_keys
  local architecture
  for architecture in "${RELEASE_ARCHITECTURES[@]}"; do
    podman image exists "localhost/redtier-release-base:$architecture" \
      || progress "built a base image for $architecture from Debian packages" build_test_base "$architecture"
  done
  progress "pushed $TEST_BASE" push_test_base
  touch "$TEST/prepared"
}

generate_test_keys() {
  cd "$TEST/keys" || return
  local prefix gpg=(gpg --batch --pinentry-mode loopback --passphrase "$TEST_PASSPHRASE")
  for prefix in cosign other; do COSIGN_PASSWORD=$TEST_PASSPHRASE offline cosign generate-key-pair --output-key-prefix "$prefix"; done
  # The agent's socket needs a short path.
  GNUPGHOME=$(mktemp -d)
  export GNUPGHOME
  trap 'gpgconf --kill gpg-agent; rm -rf "$GNUPGHOME"' EXIT
  "${gpg[@]}" --quick-generate-key 'Redtier release test <test@example.com>' rsa2048 sign never
  "${gpg[@]}" --armor --export-secret-keys >gpg.key
  "${gpg[@]}" --export >gpg.pub
}

# The packages are only unpacked, so that the base for arm64 needs no emulator.
build_test_base() {
  local root=$TOOLS/.all-release-base-$1 java=/usr/lib/jvm/java-$JAVA_RELEASE-openjdk-$1
  PACKAGE_ARCHITECTURE=$1 unpack_packages --with-dependencies "${root##*/}" trixie base-files dash coreutils findutils grep sed \
    "openjdk-$JAVA_RELEASE-jre-headless"
  rm -rf "$root"/usr/share/{doc,man,info,locale}
  # What the packages' installation scripts would do.
  ln -s "$java/bin/java" "$root/usr/bin/java"
  echo root:x:0:0::/root:/bin/sh >"$root/etc/passwd"
  echo root:x:0: >"$root/etc/group"
  [ ! -f /etc/ssl/certs/java/cacerts ] || install -D -m 644 /etc/ssl/certs/java/cacerts "$root/etc/ssl/certs/java/cacerts"
  chmod 755 "$root"
  tar c -C "$root" . | podman import --os linux --arch "$1" --change ENV=PATH=/usr/bin - "localhost/redtier-release-base:$1"
  rm -rf "$root"
}

push_test_base() {
  local architecture index=localhost/redtier-release-base:index
  podman manifest rm "$index" 2>/dev/null || :
  podman manifest create "$index"
  for architecture in "${RELEASE_ARCHITECTURES[@]}"; do
    podman manifest add --arch "$architecture" "$index" "containers-storage:localhost/redtier-release-base:$architecture"
  done
  offline podman manifest push --all --tls-verify=false "$index" "docker://$TEST_BASE"
  podman manifest rm "$index"
}
