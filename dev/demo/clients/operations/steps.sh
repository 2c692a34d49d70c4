# shellcheck shell=bash disable=SC2154
# The second part of the scenario clients: long-running clients go through every operation, which generates the table of
# dev/test-results.md. Sourced by that scenario; run.sh describes the clients.

CLUSTERS=(cache shards named one)
[ -z "${ONLY_NODE_CRASH:-}" ] || CLUSTERS=(shards)
declare -A WAYS=([one]=service [cache]='service sentinels' [shards]=cluster [named]=cluster)
OPERATIONS=()
RESULTS=$DEMO/client-results
CLIENT_SECONDS=20
: >"$RESULTS"

start_clients() {
  kubectl apply -f - >/dev/null <<YAML
apiVersion: v1
kind: Pod
metadata: {name: clients-$1, namespace: clients}
spec:
  terminationGracePeriodSeconds: 0
  restartPolicy: Never
  containers:
  - name: app
    image: "example/clients:1"
    command: [sh, /app/operations/run.sh, ${WAYS[$1]// /, }]
    env:
    - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
    - {name: HOSTNAMES, value: "$([ "$1" = named ] && echo true)"}
    - {name: ONLY_NODE, value: "${ONLY_NODE_CRASH:-}"}
    volumeMounts: [{name: binding, mountPath: /binding, readOnly: true}, {name: binding, mountPath: /bindings/redis, readOnly: true}]
  volumes: [{name: binding, secret: {secretName: $1-binding}}]
YAML
}

# expected_clients CLUSTER: prints "client|way|kind" for each instance whose library is installed.
expected_clients() {
  local file client ways way
  while IFS='|' read -r file client ways; do
    has_client "$file" || continue
    for way in ${WAYS[$1]}; do
      [[ $ways != *$way* && $ways != "$1" ]] || printf '%s\n' "$client|$way|"{busy,idle}
    done
  done <<'CLIENTS'
redis-cli.sh|redis-cli|service cluster
redis-py.py|redis-py|service sentinels cluster
ioredis.js|ioredis|service sentinels cluster
ioredis.js|ioredis subscriber|service sentinels cluster
ioredis.js|ioredis without refresh|named
node-redis.js|node-redis|service sentinels cluster
WithJedis.java|Jedis|service sentinels cluster
WithLettuce.java|Lettuce|service sentinels cluster
phpredis.php|phpredis|service cluster
application.properties|Spring Boot|service cluster
bullmq.js|BullMQ|service sentinels cluster
celery_app.py|Celery|service
CLIENTS
}

# missing_clients CLUSTER ROUND
missing_clients() { grep -vxFf <(k logs "clients-$1" | sed -n "s/^wrote $2|//p") <(expected_clients "$1") || :; }
all_wrote() { prints "" missing_clients "$@" || { sleep 1 && false; }; }
is_ready() {
  k get rdc "$1" -o 'jsonpath={.metadata.generation} {.status.observedGeneration} {.status.phase}' | grep -qE '^([0-9]+) \1 Ready$' \
    || { sleep 1 && false; }
}

# Netty finds the name of an added pod only when it reads /etc/hosts again; see run.sh. With DNS, it would find the name at once.
netty_wrote_later() {
  [ "$1 $2" = "named Resharding" ] || return 1
  ! grep -qvE '^(Lettuce|Spring Boot)\|' <(missing_clients "$@") || return 1
  until_true 30 all_wrote "$@" && TOOK_MS=$((TOOK_MS + CLIENT_SECONDS * 1000))
}

# check_clients CLUSTER OPERATION: waits for Ready, and records which instances write within the limit.
check_clients() {
  local missing client
  until_true 600 is_ready "$1" || untrue "$1 is not Ready after the operation: $(field "rdc/$1" .status.conditions)"
  k exec "clients-$1" -- sh -c "echo '$2' >/tmp/next && mv /tmp/next /tmp/round"
  if until_true "$CLIENT_SECONDS" all_wrote "$1" "$2" || netty_wrote_later "$1" "$2"; then
    missing=
    seen "$1: all $(expected_clients "$1" | wc -l) clients write ($TOOK_MS ms after Ready)"
  else
    missing=$(missing_clients "$1" "$2")
    for client in ${missing// /?}; do
      seen "$1: ${client//\?/ } does not write: $(k logs "clients-$1" | grep -F "|${client//\?/ }" | tail -n 1 | cut -c 1-250)"
    done
  fi
  expected_clients "$1" | while read -r client; do
    echo "$2|$client|$(grep -qxF "$client" <<<"$missing" && echo no || echo yes)"
  done >>"$RESULTS"
}

# operation TITLE FUNCTION CLUSTER
operation() {
  [[ "|$(IFS='|' && echo "${OPERATIONS[*]}")|" == *"|$1|"* ]] || OPERATIONS+=("$1")
  seen "$1:"
  "$2" "$3"
  check_clients "$3" "$1"
}

first_primary() { primaries "$1" | cut -d ' ' -f 1; }
has_become_replica() { is_replica "$1" "$2" || { sleep 1 && false; }; }
has_restarted() { prints_other "$2" field "pod/$1" '.status.containerStatuses[0].restartCount'; }

switch_over() {
  local pod
  pod=$(first_primary "$1")
  k annotate rdc "$1" --overwrite "redtier.io/failover=$pod/$(date +%s)" >/dev/null
  until_true 90 has_become_replica "$1" "$pod" || untrue "$pod is still a primary"
}

has_sentinels() { prints 3 field "statefulset/$1-sentinel" .status.readyReplicas; }

# Replaces all sentinels at once, so that no address that a client has learned remains valid.
replace_sentinels() {
  did "all sentinels are deleted" k delete pods -l "redtier.io/cluster=$1,redtier.io/component=sentinel"
  until_true 180 has_sentinels "$1" || untrue "the sentinels of $1 have not returned"
  until_true 180 is_ready "$1" || untrue "$1 is not Ready with its new sentinels: $(field "rdc/$1" .status.conditions)"
}

# kill_primary CLUSTER: waits until the container has restarted, and records the pod.
kill_primary() {
  local pod restarts
  pod=$(first_primary "$1")
  echo "$pod" >"$DEMO/killed-$1"
  restarts=$(k get pod "$pod" -o 'jsonpath={.status.containerStatuses[0].restartCount}')
  kill -9 "$(process_of redis-server "^redis-server $(k get pod "$pod" -o 'jsonpath={.status.podIP}'):")"
  until_true 90 has_restarted "$pod" "$restarts" || untrue "$pod has not restarted"
  did "$pod has restarted" k wait --for=condition=Ready "pod/$pod" --timeout=150s
}

await_failover() {
  [ "$1" = one ] || until_true 360 has_become_replica "$1" "$(cat "$DEMO/killed-$1")" || untrue "$1 has not failed over"
}

crash() { kill_primary "$1" && await_failover "$1"; }

scale_operator() {
  kubectl -n redtier-system scale deployment redtier-operator --replicas "$1" >/dev/null
  if [ "$1" = 0 ]; then
    did "the operator has stopped" kubectl -n redtier-system wait --for=delete pod --all --timeout=90s
  else
    did "the operator runs again" kubectl -n redtier-system rollout status deployment redtier-operator --timeout=360s
  fi
}

crash_without_operator() {
  scale_operator 0
  kill_primary "$1"
  scale_operator 1
  await_failover "$1"
}

redis_pods() { k get pods -l "redtier.io/cluster=$1,redtier.io/component=redis" -o 'jsonpath={range .items[*]}{.metadata.uid}{"\n"}{end}'; }
are_replaced() { prints_none_of "$2" redis_pods "$1" || { sleep 2 && false; }; }

roll() {
  local before
  before=$(redis_pods "$1")
  k patch rdc "$1" --type merge -p '{"spec": {"podTemplate": {"metadata": {"annotations": {"example.com/revision": "2"}}}}}' >/dev/null
  until_true 600 are_replaced "$1" "$before" || untrue "the rolling update of $1 has not finished: $(field "rdc/$1" .status.conditions)"
}

reshard() { k patch rdc "$1" --type merge -p '{"spec": {"shards": 4}}' >/dev/null; }

# A cell is "yes" if the client wrote in every mode, with every connection, busy and idle.
print_table() {
  (IFS='|' && awk -F '|' -v operations="${OPERATIONS[*]}" '
    BEGIN { count = split(operations, operation, "|") }
    { if (!($2 in seen)) { seen[$2]; clients[++rows] = $2 }; if (cell[$2, $1] != "no") cell[$2, $1] = $5 }
    END {
      printf "| Client |"; for (i = 1; i <= count; i++) printf " %s |", operation[i]
      printf "\n|---|"; for (i = 1; i <= count; i++) printf "---|"
      for (row = 1; row <= rows; row++) {
        printf "\n| %s |", clients[row]
        for (i = 1; i <= count; i++) printf " %s |", (cell[clients[row], operation[i]] == "" ? "no Cluster mode" : cell[clients[row], operation[i]])
      }
      print ""
    }' <(LC_ALL=C sort -f -t '|' -k 2,2 "$RESULTS"))
}

# The RedisClusters take turns, because the reconnections of all their clients would saturate two cores for longer than the limit.
for name in "${CLUSTERS[@]}"; do
  step "A busy and an idle instance of each client go through every operation of the RedisCluster $name"
  start_clients "$name"
  until_true 240 all_wrote "$name" start || untrue "$name: these do not write: $(missing_clients "$name" start | xargs); $(k logs "clients-$name" | tail -n 30)"
  seen "$name: all $(expected_clients "$name" | wc -l) clients write"
  [ "$name" != cache ] || replace_sentinels "$name"
  [ "$name" = one ] || operation Switchover switch_over "$name"
  operation Crash crash "$name"
  [ -z "${ONLY_NODE_CRASH:-}" ] || break
  operation "Crash without operator" crash_without_operator "$name"
  operation "Rolling update" roll "$name"
  [ "${WAYS[$name]}" != cluster ] || operation Resharding reshard "$name"
  crashes=$(k logs "clients-$name" | grep -c '^crashed ') || :
  [ "$crashes" = 0 ] || seen "$name: crashed PHP processes that were replaced: $crashes"
  k delete pod "clients-$name" >/dev/null
done

step "The table of dev/test-results.md"
print_table | tee "$DEMO/client-table" | sed 's/^/      /'
! grep -q '|no$' "$RESULTS" || untrue "some clients did not write within $CLIENT_SECONDS s after Ready"
if has_client celery_app.py && has_client phpredis.php && has_client redis-py.py && has_client ioredis.js && has_client application.properties; then
  sed -i -e "/^<!-- operations -->$/,/^<!-- end of operations -->$/{/^|/d;}" -e "/^<!-- operations -->$/{n;r $DEMO/client-table" -e '}' \
    "$ROOT/dev/test-results.md"
fi
