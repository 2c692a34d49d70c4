# shellcheck shell=bash
# Reads Kubernetes objects in the namespace NAMESPACE. Every function fails if kubectl does. Sourced by library.sh.
# OBJECT has the form rdc/shop, and NAME is the name of a RedisCluster.

# use_namespace NAMESPACE: a scenario starts in shop, and a case in the namespace with its name.
use_namespace() { NAMESPACE=$1; }

# in_namespace NAMESPACE COMMAND...
in_namespace() { NAMESPACE=$1 "${@:2}"; }

# in_system PROGRAM ARGUMENT...: runs kubectl or helm in the operator's namespace.
in_system() { "$1" --namespace redtier-system "${@:2}"; }

# k ARGUMENT...
k() { kubectl --namespace "$NAMESPACE" "$@"; }

# field OBJECT JSONPATH
field() { k get "$1" --output "jsonpath={$2}"; }

# has_field OBJECT JSONPATH VALUE
has_field() { prints "$3" field "$1" "$2"; }

# has_none KIND [OPTION...]: whether kubectl get finds no object.
has_none() { prints "" k get "$@" --ignore-not-found --output name; }

# secret_value SECRET KEY
secret_value() { field "secret/$1" ".data.${2//./\\.}" | base64 -d; }

# pod_ip POD
pod_ip() { k get pod "$1" --output 'jsonpath={.status.podIP}'; }

# has_event OBJECT_NAME REASON
has_event() { prints_other "" k get events --field-selector "involvedObject.name=$1,reason=$2" --output name; }

# condition OBJECT TYPE FIELD
condition() { field "$1" ".status.conditions[?(@.type==\"$2\")].$3"; }

# has_status OBJECT TYPE STATUS: the status of a missing condition is "".
has_status() { prints "$3" condition "$1" "$2" status; }

# has_reason OBJECT TYPE REASON
has_reason() { prints "$3" condition "$1" "$2" reason; }

# await_condition OBJECT TYPE REASON PATTERN: waits for the reason, and matches the message.
await_condition() {
  until_true 90 has_reason "$1" "$2" "$3" || untrue "$2 of $1 does not have the reason $3: $(field "$1" .status.conditions)"
  expect_like "$2 of $1 ($TOOK_MS ms)" "$(condition "$1" "$2" message)" "$4"
}

# is_enforced OBJECT: whether the current generation of a policy is enforced.
is_enforced() {
  local enforced='.status.conditions[?(@.type=="Enforced")]'
  field "$1" ".metadata.generation} {$enforced.observedGeneration} {$enforced.status" | grep -E '^([0-9]+) \1 True$' >/dev/null
}

# is_observed NAME: whether the status describes the current generation.
is_observed() { field "rdc/$1" '.metadata.generation} {.status.observedGeneration' | grep -E '^([0-9]+) \1$' >/dev/null; }

# is_healthy NAME
is_healthy() { has_field "rdc/$1" .status.phase Ready; }

# await_healthy NAME [SECONDS]
await_healthy() {
  until_true "${2:-420}" is_healthy "$1" || untrue "RedisCluster $1 is not healthy: $(field "rdc/$1" .status.conditions)"
  seen "RedisCluster $1 is healthy ($TOOK_MS ms)"
}

# primaries NAME: prints the pods that the status lists as primaries.
primaries() { field "rdc/$1" '.status.nodes[?(@.role=="Primary")].pod'; }

# is_replica NAME POD
is_replica() { has_field "rdc/$1" ".status.nodes[?(@.pod==\"$2\")].role" Replica; }

# redis_processes NAME: the output changes when a Redis pod is replaced or restarted.
redis_processes() {
  k get pods --selector "redtier.io/cluster=$1,redtier.io/component=redis" \
    --output 'jsonpath={range .items[*]}{.metadata.uid}/{.status.containerStatuses[0].restartCount} {end}'
}
