# shellcheck shell=bash
# The stages install-chart and install-manifest: the quickstart on the real cluster, whose nodes pull the released images.
# Sourced by suite.sh.

start_cluster_with_registry() {
  local machine
  export PULL_REDTIER_IMAGES=yes
  real_cluster_up 0 ipv4
  trap remove_real_cluster_and_exit EXIT
  # Every machine finds the registry at its own loopback address, through a Unix socket.
  cd "$REAL" || return
  offline socat UNIX-LISTEN:registry.socket,fork "TCP:$REGISTRY_ADDRESS" >logs/registry.log 2>&1 9>&- &
  for machine in control-plane "${REAL_NODES[@]/#/node-}"; do
    detach "registry-$machine" nsenter "--net=/run/netns/redtier-$machine" \
      socat "TCP-LISTEN:${REGISTRY_ADDRESS#*:},bind=127.0.0.1,fork,reuseaddr" UNIX-CONNECT:registry.socket
  done
  cd "$ROOT" || return
}

# The user works in the control plane's network namespace, which has the API server and the registry.
on_cluster() {
  nsenter --net=/run/netns/redtier-control-plane env -u http_proxy -u https_proxy -u HTTP_PROXY -u HTTPS_PROXY "${AS_USER[@]}" "$@"
}

prepare_quickstart() {
  kubectl --kubeconfig "$REAL/internal.kubeconfig" config view --flatten >kubeconfig
  chmod 600 kubeconfig
  install_released_plugin
  read_quickstart quickstart
  INSTALL_BLOCK=$(grep -l '^helm install redtier helm/redtier ' quickstart/*.sh)
  CLEANUP_BLOCK=$(grep -l '^helm uninstall ' quickstart/*.sh)
  sed -i 's/^kubectl delete -f crds$/kubectl delete -f redtier-crds.yaml/' "$CLEANUP_BLOCK"
}

check_install_chart() {
  prepare_quickstart
  sed -i "s|helm/redtier|oci://$REGISTRY/charts/redtier --version $VERSION --plain-http|" "$INSTALL_BLOCK"
  run_released_quickstart
}

check_install_manifest() {
  prepare_quickstart
  cat >"$INSTALL_BLOCK" <<'COMMANDS'
kubectl create namespace redtier-system
kubectl apply -f redtier-crds.yaml -f redtier.yaml
kubectl rollout status --namespace redtier-system deployment/redtier-operator --timeout=5m
COMMANDS
  printf '<...>\ndeployment "redtier-operator" successfully rolled out\n' >"${INSTALL_BLOCK%.sh}.text"
  sed -i 's/^helm uninstall .*/kubectl delete -f redtier.yaml/' "$CLEANUP_BLOCK"
  sed -i '/^release "redtier" uninstalled$/d' "${CLEANUP_BLOCK%.sh}.text"
  run_released_quickstart
}

run_released_quickstart() {
  local block
  for block in quickstart/*.sh; do
    [ "$block" != "$CLEANUP_BLOCK" ] || check_installation
    run_quickstart on_cluster "$block"
  done
  expect_whole_quickstart
}

check_installation() {
  local images name
  step "The pods run the signed images, and the plugin shows the RedisCluster"
  images=$(on_cluster kubectl get pods --all-namespaces --output json \
    | jq -r '.items[].status | (.containerStatuses + .initContainerStatuses)[].imageID')
  for name in operator sidecar; do
    expect "$name" "$(grep "/$name@" <<<"$images" | sort -u)" "$(grep "/$name@" digests.txt)"
  done
  did "kubectl redtier status" on_cluster kubectl redtier status --namespace shop
  expect_like "its first line" "$(head -n 1 <<<"$OUT")" 'shop +Sentinel'
}
