# shellcheck shell=bash
# Steps of the end-to-end cases that install, upgrade and remove the operator. Sourced by suite.sh.

operators() { in_system kubectl get pods --selector app.kubernetes.io/component=operator --output "jsonpath={range .items[*]}$1{\"\n\"}{end}"; }
operator_pods() { operators '{.metadata.name}'; }
installed_version() { in_system helm list --output json | jq -r '.[].app_version'; }
custom_values() { in_system helm get values redtier --output json | jq length; }

# Installs the chart of this checkout with its default values, unless an earlier case has done so.
use_current_operator() {
  if prints "$(product_version)" installed_version && prints 0 custom_values; then return; fi
  remove_redtier
  install_chart "$ROOT/helm/redtier" "$(product_version)"
}

# use_release VERSION: installs an earlier release on a cluster without Redtier.
use_release() {
  remove_redtier
  install_chart "$RELEASES/$1/helm/redtier" "$1"
  excuse_operator_pods 0
}

# install_chart DIRECTORY VERSION [HELM_OPTION...]
install_chart() {
  create_restricted_namespace redtier-system
  did "helm install of $2" in_system helm install redtier "$1" --wait --timeout 5m "${@:3}"
  await_operators "$2"
}

# The command of docs/upgrade.md.
upgrade_operator() {
  did "helm upgrade --reuse-values" in_system helm upgrade redtier "$ROOT/helm/redtier" --reuse-values --wait --timeout 5m
  await_operators "$(product_version)"
}

# roll_back_operator VERSION: the command of docs/upgrade.md.
roll_back_operator() {
  excuse_operator_pods
  did "helm rollback" in_system helm rollback redtier --wait --timeout 5m
  await_operators "$1"
  excuse_operator_pods 0
}

# await_operators VERSION: waits until only this version runs and holds the Lease.
await_operators() {
  until_true 120 only_operators_of "$1" || untrue "the operators are not all of version $1: $(operators '{.spec.containers[0].image}' | xargs)"
  until_true 60 has_leader || untrue "no running operator holds the Lease"
  # Not for earlier releases: on a busy machine 0.1.0 exits when it is late to renew its Lease.
  prints_other "$1" product_version \
    || expect "restarts of the operators" "$(operators '{.status.containerStatuses[0].restartCount}' | sort -u)" 0
}

only_operators_of() { [ "$(operators '{.spec.containers[0].image}' | sed 's/.*://' | sort -u)" = "$1" ]; }

has_leader() {
  local holder pod
  holder=$(in_system kubectl get lease redtier-operator --output 'jsonpath={.spec.holderIdentity}')
  for pod in $(operator_pods); do [[ "$holder" != "$pod"* ]] || return 0; done
  return 1
}

remove_redtier() {
  if [ -n "$(installed_version)" ]; then
    excuse_operator_pods
    in_system helm uninstall redtier --wait --timeout 5m >/dev/null
  fi
  kubectl delete namespace redtier-system --ignore-not-found --timeout 5m >/dev/null
  kubectl delete --filename "$ROOT/crds" --ignore-not-found --timeout 5m >/dev/null
}
