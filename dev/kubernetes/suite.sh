# shellcheck shell=bash
# ./redtier test --kubernetes: runs the cases of dev/kubernetes/cases on the real cluster or on kind.
# Sourced; expects ROOT, STATE, the files of dev/cli, cluster.sh and images.sh.

CASES=$ROOT/dev/kubernetes/cases
SUITE=$STATE/kubernetes-tests
KIND_CLUSTER=redtier-tests

# test_on_kubernetes [--kind | [--ipv6 | --dual-stack] [--nodes COUNT] [--oldest]] [CASE...]
test_on_kubernetes() {
  local name names failed=() begin=$SECONDS
  PROVIDER=real
  # kubectl in a tight loop would take one of two cores from the cluster.
  export MAX_PAUSE_TENTHS=20
  select_network ipv4
  [ "${1:-}" != --kind ] || { PROVIDER=kind && shift; }
  while [[ "${1:-}" == --* ]]; do
    case "$PROVIDER $1" in
      "real --ipv6" | "real --dual-stack") select_network "${1#--}" ;;
      "real --nodes") select_nodes "test --kubernetes" "${2:-}" && shift ;;
      "real --oldest") select_oldest_kubernetes ;;
      *) usage_error "test --kubernetes: unexpected option '$1'; use either --kind, or any of --ipv6, --dual-stack, --nodes and --oldest" ;;
    esac
    shift
  done
  mapfile -t names < <(ls "$CASES")
  for name in "$@"; do
    [[ -f "$CASES/$name" && "$name" != */* ]] || usage_error "test --kubernetes: there is no case '$name'; the cases are: ${names[*]}"
  done
  [ $# = 0 ] || names=("$@")
  for name in e2e/library.sh kubernetes/{releases,audit,operator,redis,tls,app,nodes,updates,s3,recipes,shop,prices,autoscaling,argo-cd}.sh; do
    # shellcheck source=/dev/null
    . "$ROOT/dev/$name"
  done
  [ "$PROVIDER" = kind ] || check_real_cluster_needs
  ensure_kubectl_and_helm
  ensure_programs jq:jq openssl:openssl
  exec 9>"$STATE/kubernetes-tests.lock"
  flock -n 9 || die "test --kubernetes is already running from this checkout; wait until it has finished."
  rm -rf "$SUITE" && mkdir -p "$SUITE"
  export KUBECACHEDIR=$SUITE/cache HELM_CACHE_HOME=$SUITE/helm HELM_CONFIG_HOME=$SUITE/helm HELM_DATA_HOME=$SUITE/helm
  "use_${PROVIDER}_cluster"
  for name in $(cd "$CASES" && sed -n 's/^use_release //p' "${names[@]}" | sort -u); do
    "load_release_into_$PROVIDER" "$name"
  done
  start_audit

  for name in "${names[@]}"; do
    # In the background, because a condition would disable set -e inside the case.
    run_case "$name" &
    wait $! || { failed+=("$name") && save_diagnostics "$name"; }
    clean_up_case "$name"
  done
  say ""
  check_audit_log || failed+=("audit log")
  remove_redtier
  [ ${#failed[@]} = 0 ] || die "failed: ${failed[*]}. Logs, Events and objects are in $SUITE."
  say "All ${#names[@]} cases passed in $((SECONDS - begin)) s, on Kubernetes $(kubernetes_version)."
}

kubernetes_version() { kubectl get --raw /version | jq -r '.gitVersion | scan("[0-9]+[.][0-9]+[.][0-9]+")'; }

# Uses the real cluster if it is up, and leaves it up. Otherwise starts it for this run.
use_real_cluster() {
  export KUBECONFIG=$REAL/kubeconfig
  if real_cluster_is_up; then
    [ "$NETWORK" = ipv4 ] || [ "$(cat "$REAL/network")" = "$NETWORK" ] \
      || die "test --kubernetes --$NETWORK: the running cluster has another network; remove it first: ./redtier cluster down --real"
    [ -d "$REAL/node-${REAL_NODES[-1]}" ] && [ ! -d "$REAL/node-$((REAL_NODES[-1] + 1))" ] \
      || die "test --kubernetes --nodes: the running cluster has another number of nodes; remove it first: ./redtier cluster down --real"
    prints "$REAL_VERSION" kubernetes_version \
      || die "test --kubernetes: the running cluster has Kubernetes $PRINTED, not $REAL_VERSION; add or omit --oldest, or remove the cluster: ./redtier cluster down --real"
    select_network "$(cat "$REAL/network")"
    reject_installed_redtier "test --kubernetes" "start with an empty cluster: ./redtier cluster down --real"
    prepare_node_images
    progress "loaded the images" load_into_real_cluster "${NODE_IMAGES[@]}"
  else
    real_cluster_up 0 "$NETWORK"
    trap remove_real_cluster_and_exit EXIT
  fi
  AUDIT_COMMAND=(cat "$REAL/logs/audit.log")
}

load_release_into_real() {
  prepare_release "$1" podman "$NODE_BASE"
  progress "loaded the images of version $1" load_into_real_cluster "${RELEASE_IMAGES[@]}"
}

use_kind_cluster() {
  command -v kind >/dev/null || die "test --kubernetes --kind needs kind and docker on PATH; install them, or leave out --kind."
  export KUBECONFIG=$SUITE/kubeconfig KIND_CLUSTER_NAME=$KIND_CLUSTER
  # The paths in kind.yaml are relative to the working directory.
  cd "$ROOT" || return
  progress "created the kind cluster $KIND_CLUSTER" kind create cluster --config dev/kubernetes/kind.yaml --wait 5m
  trap 'stop_jobs; kind delete cluster' EXIT
  "$ROOT/redtier" images --tool docker --load kind
  AUDIT_COMMAND=(docker exec "$KIND_CLUSTER-control-plane" cat /var/log/kubernetes/audit.log)
}

load_release_into_kind() {
  prepare_release "$1" docker "$IMAGE_BASE"
  progress "loaded the images of version $1" kind load docker-image "${RELEASE_IMAGES[@]}"
}

# A case runs in a namespace of its own name, which enforces the Pod Security level restricted.
run_case() {
  local begin=$SECONDS unsupported
  unsupported=$(unsupported_policies)
  NAMESPACE=${1//./-}
  printf '\n== %s\n' "$1"
  create_restricted_namespace "$NAMESPACE"
  # shellcheck source=/dev/null
  . "$CASES/$1"
  [ "$(unsupported_policies)" = "$unsupported" ] || untrue "a NetworkPolicy was not enforced: $(unsupported_policies | tail -n 1)"
  say "== $1 passed ($((SECONDS - begin)) s)"
}

# What the stand-in for a network plugin could not translate.
unsupported_policies() { [ "$PROVIDER" = kind ] || cat "$REAL"/logs/node-*-enforce.py.log; }

audit_log() { "${AUDIT_COMMAND[@]}"; }

# Succeeds, and says why, if a case that runs programs on the control plane's host cannot run.
lacks_control_plane_host() {
  [ "$PROVIDER" = kind ] && seen "skipped: this case runs programs from conda-forge beside the API server, which kind does not allow"
}

# beside_api_server LOG COMMAND...: starts a program in the network namespace of the control plane. stop_jobs ends it.
beside_api_server() {
  env -u http_proxy -u https_proxy -u HTTP_PROXY -u HTTPS_PROXY "KUBECONFIG=$REAL/internal.kubeconfig" \
    nsenter --net=/run/netns/redtier-control-plane "${@:2}" >"$SUITE/$1.log" 2>&1 9>&- &
}

create_restricted_namespace() {
  kubectl apply -f - >/dev/null <<<"{\"apiVersion\": \"v1\", \"kind\": \"Namespace\",
    \"metadata\": {\"name\": \"$1\", \"labels\": {\"pod-security.kubernetes.io/enforce\": \"restricted\"}}}"
}

save_diagnostics() {
  local namespaces=${1//./-},redtier-system
  say "== $1 FAILED"
  mkdir -p "$SUITE/$1"
  kubectl cluster-info dump --namespaces "$namespaces" --output-directory "$SUITE/$1" --output yaml >/dev/null 2>&1 || :
  in_system kubectl logs --selector app.kubernetes.io/component=operator --previous --tail 200 --prefix --ignore-errors \
    >"$SUITE/$1/restarted-operators.log" 2>&1 || :
  kubectl get rdc,rbak,cpol,rlim --all-namespaces --output yaml >"$SUITE/$1/redtier.yaml" 2>&1 || :
}

clean_up_case() {
  reconnect_node
  kubectl get nodes --output name | xargs kubectl uncordon >/dev/null
  kubectl delete namespace "${1//./-}" --ignore-not-found --timeout 5m >/dev/null
}
