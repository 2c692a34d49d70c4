# shellcheck shell=bash
# The steps of an upgrade from version 1.0.0 or later. The upgrade restarts no Redis pod in any mode, and the pods of the earlier
# version still fail over under the new operator. Sourced by a case.

NAMES=(single shop shards)
ONLY_COPIES="shards-0 shards-1 shards-2 single-0"

# manifest NAME MAXLEN FIELDS
manifest() {
  echo "apiVersion: redtier.io/v1
kind: RedisCluster
metadata: {name: $1}
spec: {version: '8.0', memory: {maxMemory: 32Mi, policy: noeviction}, config: {slowlog-max-len: '$2'}, $3}"
}

# apply_all MAXLEN: sets a directive that needs no restart, and waits until the operator has written the status.
apply_all() {
  local name
  did "client-side apply" k apply -f - <<<"$(manifest single "$1" 'mode: Standalone')
---
$(manifest shards "$1" 'mode: Cluster, shards: 3, replicas: 0')"
  did "server-side apply" k apply --server-side --field-manager gitops -f - \
    <<<"$(manifest shop "$1" 'mode: Sentinel, replicas: 2, persistence: {mode: AppendOnly, size: 1Gi}')"
  for name in "${NAMES[@]}"; do
    until_true 120 is_observed "$name" || untrue "the operator has not written the status of $name"
  done
}

all_processes() {
  local name
  for name in "${NAMES[@]}"; do redis_processes "$name" || return; done
}
has_same_processes() { prints "$processes" all_processes; }

# A changed pod template would restart Redis later, or ask for an approval.
templates() {
  local name
  for name in "${NAMES[@]}"; do field "statefulset/$name" .status.updateRevision || exit; echo; done | xargs
}

expect_undisturbed() {
  local name
  stays_true 20 has_same_processes || untrue "Redis was restarted"
  for name in "${NAMES[@]}"; do
    await_healthy "$name"
    expect "ConfigurationApplied of $name" "$(condition "rdc/$name" ConfigurationApplied reason)" Applied
    expect_keys "$name" 200
  done
  expect "the pod templates" "$(templates)" "$revisions"
  expect "budgets per Redis pod" "$(budgets_per_pod)" 1
  has_same_processes || untrue "Redis was restarted"
}

protected_pods() { field pods '.items[?(@.metadata.annotations.karpenter\.sh/do-not-disrupt=="true")].metadata.name'; }
unsafe_pods() { field pods '.items[?(@.metadata.annotations.cluster-autoscaler\.kubernetes\.io/safe-to-evict=="false")].metadata.name'; }

# budgets_per_pod: prints the distinct numbers of PodDisruptionBudgets that select a Redis pod.
budgets_per_pod() {
  k get pods,pdb --selector redtier.io/component=redis --output json | jq -er '
    def selects($labels):
      all(.matchLabels | to_entries[]; $labels[.key] == .value)
      and all(.matchExpressions[]?; $labels[.key] as $value | any(.values[]; . == $value) == (.operator == "In"));
    [.items[] | select(.kind == "PodDisruptionBudget").spec.selector] as $selectors
    | [.items[] | select(.kind == "Pod").metadata.labels as $labels | $selectors | map(select(selects($labels))) | length]
    | unique | map(tostring) | join(" ")'
}

expect_failover() {
  fail_over shop
  await_healthy shop
  expect_keys shop 200
  processes=$(all_processes)
}

# start_release VERSION: expects that VERSION is installed.
start_release() {
  local name
  step "Version $1 runs a RedisCluster in each mode, two of them without a copy"
  apply_all 100
  start_client
  for name in "${NAMES[@]}"; do
    await_healthy "$name"
    connect "$name"
    write_keys "$name" 200
  done
  processes=$(all_processes)
  revisions=$(templates)
  expect "Redis pods" "$(wc -w <<<"$processes")" 7
}

upgrade_without_restarts() {
  step "The upgrade restarts no Redis pod"
  upgrade_operator
  apply_all 101
  expect_undisturbed
  expect "pods that Karpenter must not disrupt" "$(protected_pods)" "$ONLY_COPIES"
  expect "pods that the Cluster Autoscaler must not evict" "$(unsafe_pods)" "$ONLY_COPIES"

  step "A replica replaces a crashed primary"
  expect_failover
}
