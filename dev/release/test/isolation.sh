# shellcheck shell=bash
# Keeps the test's release away from the internet, and its user away from the checkout. Sourced by suite.sh.

# The registry listens on the loopback interface of a network namespace that has no other interface.
start_registry() {
  printf 'version: 0.1\nlog: {accesslog: {disabled: true}}\nstorage: {filesystem: {rootdirectory: "%s"}}\nhttp: {addr: "%s"}\n' \
    "$TEST/registry" "$REGISTRY_ADDRESS" >"$TEST/registry.yaml"
  : >"$TEST/registry.log"
  # The registry would read podman's REGISTRY_AUTH_FILE as its own setting.
  env -u REGISTRY_AUTH_FILE unshare --net sh -c 'ip link set lo up && exec "$@"' sh docker-registry serve "$TEST/registry.yaml" \
    >>"$TEST/registry.log" 2>&1 9>&- &
  REGISTRY_PID=$!
  until_true 30 grep -q 'listening on' "$TEST/registry.log" || untrue "the registry does not start: $(tail -n 3 "$TEST/registry.log")"
  # Also blocks Docker Hub. The file of other tests stays as it is.
  CONTAINERS=$TEST allow_registries "$REGISTRY_ADDRESS"
  export CONTAINERS_REGISTRIES_CONF=$TEST/registries.conf
}

# offline COMMAND...: runs the command in the registry's network namespace.
offline() { nsenter "--net=/proc/$REGISTRY_PID/ns/net" env -u http_proxy -u https_proxy -u HTTP_PROXY -u HTTPS_PROXY "$@"; }

# Gives the user a directory with the release's files, and sets AS_USER to a command prefix that hides the checkout and the build.
download_release() {
  local program
  [ -f "$RELEASE/done/sign" ] || die "test --release: there is no signed release; run the stages up to sign first."
  USER_HOME=$(mktemp -d)
  cp "$RELEASE"/files/* "$USER_HOME/"
  mkdir "$USER_HOME/bin"
  AS_USER=(bwrap --dev-bind / / --tmpfs "$(realpath "$STATE")" --tmpfs "$(realpath "$ROOT")" --tmpfs "$HOME/.m2/repository/io/redtier")
  for program in kubectl helm cosign; do AS_USER+=(--ro-bind "$(realpath "$(command -v "$program")")" "$USER_HOME/bin/$program"); done
  AS_USER+=(--chdir "$USER_HOME" env "PATH=$USER_HOME/bin:$PATH" "KUBECONFIG=$USER_HOME/kubeconfig" "KUBECACHEDIR=$USER_HOME/cache"
    "HELM_CACHE_HOME=$USER_HOME/helm" "HELM_CONFIG_HOME=$USER_HOME/helm" "HELM_DATA_HOME=$USER_HOME/helm")
  cd "$USER_HOME" || return
  as_user test ! -e "$ROOT/pom.xml" -a ! -e "$RELEASE" || untrue "the user can reach the checkout"
}

as_user() { offline "${AS_USER[@]}" "$@"; }
