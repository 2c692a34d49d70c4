# shellcheck shell=bash
# Steps of the end-to-end cases that create RedisClusters and use them. Sourced by suite.sh.
# Clients run in the pod "client", so a case needs nothing but a kubeconfig.

# apply_redis NAME SPEC_LINE...
apply_redis() {
  k apply -f - >/dev/null <<YAML
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata: {name: $1}
spec:
  version: "8.0"
  memory: {maxMemory: 32Mi, policy: noeviction}
$(printf '  %s\n' "${@:2}")
YAML
}

# crash_redis NAME POD: makes Redis exit without saving, and without the switchover that precedes the deletion of a pod.
crash_redis() {
  local tls=()
  prints "" binding "$1" ca.crt || tls=(--tls --cacert "/tmp/$1.crt")
  k exec client -- env "REDISCLI_AUTH=$(secret_value "$1-auth" password)" \
    redis-cli "${tls[@]}" -h "$(field "pod/$2" .status.podIP)" SHUTDOWN NOSAVE NOW
}

has_other_primary() { [[ "$(primaries "$1")" =~ ^$1-[0-9]$ && "${BASH_REMATCH[0]}" != "$2" ]]; }

# fail_over NAME: crashes the primary of a RedisCluster in Sentinel mode, and waits for its successor. Sets CRASHED to its pod.
fail_over() {
  CRASHED=$(primaries "$1")
  crash_redis "$1" "$CRASHED"
  until_true 90 has_other_primary "$1" "$CRASHED" || untrue "no replica has replaced $CRASHED"
  seen "$(primaries "$1") replaced $CRASHED ($TOOK_MS ms)"
}

# start_client [NODE [IMAGE]]
start_client() {
  k apply -f - >/dev/null <<YAML
apiVersion: v1
kind: Pod
metadata: {name: ${CLIENT_POD:-client}}
spec:
  nodeName: "${1:-}"
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: client
      image: ${2:-docker.io/library/redis:8.0}
      command: [sleep, infinity]
      # Without a request, the pod gets almost no CPU time on a busy machine.
      resources: {requests: {cpu: 100m}}
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
YAML
  k wait --for=condition=Ready "pod/${CLIENT_POD:-client}" --timeout 3m >/dev/null
}

binding() { k get secret "$1-binding" --output json | jq -r --arg key "$2" '.data[$key] // "" | @base64d'; }

# connect NAME: writes the program /tmp/NAME in the client pod, a redis-cli with what the binding Secret holds now.
connect() {
  local ca options=
  ca=$(binding "$1" ca.crt)
  [ -z "$ca" ] || options="--tls --cacert /tmp/$1.crt"
  k exec -i client -- sh -e <<SCRIPT
echo '$ca' >/tmp/$1.crt
echo '#!/bin/sh
exec redis-cli -c --no-auth-warning $options -u "$(binding "$1" uri)" "\$@"' >/tmp/$1
chmod +x /tmp/$1
SCRIPT
  until_true 30 answers "$1" || untrue "RedisCluster $1 does not answer through its Service: $(redis "$1" <<<PING 2>&1)"
  seen "the Service $1 answers ($TOOK_MS ms)"
}

# redis NAME <COMMANDS
redis() { k exec -i client -- timeout 60 "/tmp/$1"; }
answers() { [ "$(redis "$1" <<<PING)" = PONG ]; }

# write_keys NAME COUNT
write_keys() { expect "keys written to $1" "$(seq "$2" | sed 's/.*/SET key-& value-&/' | redis "$1" | grep -cx OK)" "$2"; }
has_keys() { [ "$(seq "$2" | sed 's/^/GET key-/' | redis "$1" | grep '^value-')" = "$(seq -f value-%g "$2")" ]; }

# expect_keys NAME COUNT: the Service may need a moment to follow a failover, and Cluster nodes to learn each other's addresses.
# A client that is redirected to a former address hangs for 60 s, so the limit leaves time for another attempt.
expect_keys() {
  until_true 90 has_keys "$@" || untrue "$1 lacks some of its $2 keys; key-1 is: $(redis "$1" <<<'GET key-1' 2>&1)"
  seen "$1 has all $2 keys"
}

of_pods() { k get pods --selector "redtier.io/cluster=$1,redtier.io/component=redis" --output "jsonpath={.items[*]$2}"; }

# reported NAME FIELD: the field of INFO, for each Redis node.
reported() {
  # shellcheck disable=SC2016
  k exec client -- env "REDISCLI_AUTH=$(secret_value "$1-auth" password)" \
    sh -c 'for ip in $0; do redis-cli -h "$ip" INFO; done' "$(of_pods "$1" .status.podIP)" | tr -d '\r' | sed -n "s/^$2://p"
}

# start_writer NAME: writes a new key several times a second, each time on a new connection, and records those acknowledged.
start_writer() {
  # shellcheck disable=SC2016
  k exec client -- sh -c 'rm -f /tmp/stop; i=0; until [ -e /tmp/stop ]; do
    i=$((i + 1)); if [ "$(timeout 3 "$0" SET "write-$i" "$i" 2>&1)" = OK ]; then echo "$i"; else echo failed; fi; sleep 0.2
  done' "/tmp/$1" >"$SUITE/writes" &
  WRITER=$!
  until_true 30 last_write_succeeded || untrue "the writer cannot write to $1"
}

last_write_succeeded() { tail -n 1 "$SUITE/writes" | grep -q '^[0-9]'; }

# stop_writer NAME: expects that writes succeed again, and that no acknowledged write is lost.
stop_writer() {
  until_true 30 last_write_succeeded || untrue "writes to $1 still fail"
  k exec client -- touch /tmp/stop
  wait "$WRITER"
  seen "writes that failed: $(grep -c failed "$SUITE/writes")"
  expect_acknowledged_writes "$1"
}

# expect_acknowledged_writes NAME: reads back what the last writer wrote.
expect_acknowledged_writes() {
  local acknowledged
  acknowledged=$(grep -cv failed "$SUITE/writes")
  expect "acknowledged writes that $1 has" "$(sed -n 's/^[0-9]/EXISTS write-&/p' "$SUITE/writes" | redis "$1" | grep -cx 1)" "$acknowledged"
}

create_backup_volume() {
  k apply -f - >/dev/null <<'YAML'
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: backups, labels: {redtier.io/use: allowed}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
YAML
}

# back_up NAME BACKUP [TIMEOUT]
back_up() {
  k apply -f - >/dev/null <<YAML
apiVersion: redtier.io/v1alpha1
kind: RedisBackup
metadata: {name: $2}
spec: {clusterRef: {name: $1}}
YAML
  did "RedisBackup $2 is verified" k wait --for=condition=Verified "rbak/$2" --timeout "${3:-5m}"
}

# as_administrator POD COMMAND...: sends a command to the Redis node of a pod, without TLS.
as_administrator() {
  # shellcheck disable=SC2016
  k exec "$1" --container redis -- sh -c 'REDISCLI_AUTH=$(cat /etc/redtier/auth/password) redis-cli "$@"' - "${@:2}"
}
