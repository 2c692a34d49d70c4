# shellcheck shell=bash
# The stage clients, which packs the clients for Python and Node.js. Sourced by release.sh.

# Debian's interpreter, because it has Debian's setuptools and wheel.
WHEEL_PYTHON=/usr/bin/python3

ensure_client_tools() {
  ensure_node
  "$WHEEL_PYTHON" -c 'import pip, setuptools, wheel' 2>/dev/null || install_packages python3-pip python3-setuptools python3-wheel
}

release_clients() {
  progress "packed the client for Python" pack_python_client
  progress "packed the client for Node.js" pack_node_client
}

# Python knows only some kinds of prereleases. Any other one becomes a development release.
python_version() {
  if [[ $VERSION =~ ^[0-9.]+(-(alpha|beta|rc)[.-]?[0-9]*)?$ ]]; then echo "$VERSION"; else echo "${VERSION/-/.dev0+}"; fi
}

pack_python_client() {
  cd "$SOURCE/clients/python" || return
  cp "$SOURCE/LICENSE" .
  sed -i "s/^version = .*/version = \"$(python_version)\"/" pyproject.toml
  SOURCE_DATE_EPOCH=$(date --date 2026-01-01Z +%s) \
    "$WHEEL_PYTHON" -m pip wheel --no-index --no-deps --no-build-isolation --no-cache-dir --wheel-dir "$FILES" .
}

pack_node_client() {
  cd "$SOURCE/clients/node" || return
  cp "$SOURCE/LICENSE" .
  npm pkg set "version=$VERSION"
  # The operator's chart has the name that npm gives the file.
  mv "$(npm pack --silent)" "$FILES/redtier-node-$VERSION.tgz"
}
