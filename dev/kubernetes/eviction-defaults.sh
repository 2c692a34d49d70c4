# shellcheck shell=bash
# RedisClusters with an append-only file and without memory.policy. The CRD of 1.4.0 stores allkeys-lru for them, and the current
# operator derives noeviction. Sourced by a case, after upgrade.sh.

# shellcheck disable=SC2034 # upgrade.sh reads it.
ONLY_COPIES="applied-0 $ONLY_COPIES synced-0"

# durable_manifest NAME MAXLEN [MEMORY_FIELDS]
durable_manifest() {
  echo "apiVersion: redtier.io/v1
kind: RedisCluster
metadata: {name: $1}
spec:
  mode: Standalone
  version: '8.0'
  memory: {maxMemory: 32Mi${3:+, $3}}
  config: {slowlog-max-len: '$2'}
  persistence: {mode: AppendOnly, size: 1Gi}"
}

# expect_eviction_policy NAME POLICY
expect_eviction_policy() {
  until_true 120 is_observed "$1" || untrue "the operator has not written the status of $1"
  await_healthy "$1"
  expect "ConfigurationApplied of $1" "$(condition "rdc/$1" ConfigurationApplied reason)" Applied
  expect "the eviction policy of $1" "$(reported "$1" maxmemory_policy)" "$2"
}

# expect_stored_default MAXLEN: applies manifests without the field in both ways.
expect_stored_default() {
  did "client-side apply" k apply -f - <<<"$(durable_manifest applied "$1")"
  did "server-side apply" k apply --server-side --field-manager gitops -f - <<<"$(durable_manifest synced "$1")"
  expect_eviction_policy applied allkeys-lru
  expect_eviction_policy synced allkeys-lru
}

# Ends with the step that the manual requires before a rollback.
expect_derived_policy() {
  did "a new RedisCluster" k apply -f - <<<"$(durable_manifest derived 100)"
  expect_eviction_policy derived noeviction
  did "the policy is set" k apply -f - <<<"$(durable_manifest derived 100 'policy: noeviction')"
}
