# shellcheck shell=bash
# Two pods of one Deployment share locks, a queue, tags and a limit, as during a rolling upgrade. OLD has the sidecar of the
# previous release, and NEW has the current one. Both use the RedisCluster shop. Sourced by a case.

# api POD METHOD PATH [BODY]: calls the local API, and prints the response's body, or the status of an error.
api() {
  k exec -i "$1" --container app -- python3 - "${@:2}" <<'PYTHON'
import os, sys, urllib.request
url = f"{os.environ['REDTIER_API_URL']}/v1/{sys.argv[2]}"
body = "".join(sys.argv[3:]).encode() or None
try:
    print(urllib.request.urlopen(urllib.request.Request(url, body, {"Redtier-Api": "1"}, method=sys.argv[1]), timeout=20).read().decode())
except urllib.error.HTTPError as error:
    print(error.code)
PYTHON
}

# api_field FILTER POD METHOD PATH [BODY]
api_field() { api "${@:2}" | jq -r "$1"; }

# worker_with VERSION: prints the pod whose sidecar has this version.
worker_with() {
  k get pods --selector app=worker --output json \
    | jq -er --arg tag ":$1" '.items[] | select(.spec.initContainers[0].image | endswith($tag)) | .metadata.name'
}

await_workers() {
  did "the workers are ready" k rollout status deployment/worker --timeout 5m
  until_true 180 is_enforced cpol/worker || untrue "the CachePolicy is not enforced: $(field cpol/worker .status.conditions)"
  until_true 180 is_enforced rlim/worker || untrue "the RateLimitPolicy is not enforced: $(field rlim/worker .status.conditions)"
}

# start_old_worker VERSION: the worker stores a value and a delayed job, and uses up a limit.
start_old_worker() {
  k apply -f - >/dev/null <<'YAML'
apiVersion: redtier.io/v1
kind: CachePolicy
metadata: {name: worker}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: worker}]
  keyPrefix: "worker:"
  caches: {products: {ttl: 1h, tags: {enabled: true}}}
  locks: {payment: {lease: 2m, fencing: true}}
  queues: {mails: {workers: 2}}
---
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata: {name: worker}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: worker}]
  limits:
    exports: {algorithm: SlidingWindowLog, rate: {limit: 4, window: 1h}, key: [{from: Header, name: X-Tenant}], when: {byNameOnly: true}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: worker}
spec:
  selector: {matchLabels: {app: worker}}
  template:
    metadata:
      labels: {app: worker, redtier.io/inject: "true"}
      annotations: {redtier.io/api: "true", redtier.io/job-queues: mails, redtier.io/job-port: "8081"}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: app
          image: docker.io/library/python:3-slim
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          command: [python3, -c]
          args:
            - |
              import http.server, json, os, signal, socket, time, urllib.parse
              loopback = urllib.parse.urlsplit(os.environ["REDTIER_API_URL"]).hostname
              class Server(http.server.ThreadingHTTPServer):
                  address_family = socket.getaddrinfo(loopback, 0)[0][0]
              class Jobs(http.server.BaseHTTPRequestHandler):
                  def do_POST(self):
                      job = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                      os.write(1, f"ran {job['id']}\n".encode())
                      time.sleep(0.5)
                      self.send_response(204)
                      self.end_headers()
              signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
              Server((loopback, 8081), Jobs).serve_forever()
YAML
  await_workers
  OLD=$(worker_with "$1")
  expect "a value" "$(api_field .stored "$OLD" PUT 'caches/products/keys/kept?tag=kept' '"tea"')" true
  expect "a delayed job" "$(api_field .added "$OLD" POST 'queues/mails/jobs?id=kept&delay=24h' 1)" true
  expect "the whole limit" "$(api_field .allowed "$OLD" POST limits/exports/check '{"subject": "kept", "cost": 4}')" true
}

start_new_worker() {
  k scale deployment/worker --replicas 2 >/dev/null
  await_workers
  NEW=$(worker_with "$(product_version)")
  expect_soon "the new pod's policy" delayed api_field .state "$NEW" GET queues/mails/jobs/kept
}

# expect_stored_state POD: the pod finds what start_old_worker has stored.
expect_stored_state() {
  expect "the value" "$(api_field .value "$1" GET 'caches/products/keys/kept?lease=false')" tea
  expect "the delayed job" "$(api_field .state "$1" GET queues/mails/jobs/kept)" delayed
  expect "the limit" "$(api_field .allowed "$1" POST limits/exports/check '{"subject": "kept"}')" false
}

# expect_shared_lock HOLDER OTHER KEY
expect_shared_lock() {
  local path=locks/payment/keys/$3/leases lease token
  lease=$(api "$1" POST "$path")
  expect "a lock that the other pod holds" "$(api "$2" POST "$path?wait=false")" 409
  expect "the release" "$(api "$1" DELETE "$path/$(jq -r .id <<<"$lease")")" ""
  token=$(api_field .fencingToken "$2" POST "$path?wait=false")
  did "the next fencing token is higher" test "$token" -gt "$(jq -r .fencingToken <<<"$lease")"
}

# expect_shared_tag READER INVALIDATOR KEY
expect_shared_tag() {
  local path=caches/products/keys/$3
  expect "a tagged value" "$(api_field .stored "$1" PUT "$path?tag=$3" 1)" true
  expect "the other pod's read" "$(api_field .status "$2" GET "$path?lease=false")" hit
  expect "the other pod's invalidation" "$(api "$2" POST tags/invalidate "{\"tags\": [\"$3\"]}")" ""
  # The promise for other processes is one second.
  sleep 1
  expect "the next read" "$(api_field .status "$1" GET "$path?lease=false")" miss
}

# expect_shared_limit FIRST SECOND SUBJECT
expect_shared_limit() {
  expect "three of four requests" "$(api_field .allowed "$1" POST limits/exports/check "{\"subject\": \"$3\", \"cost\": 3}")" true
  expect "two more in the other pod" "$(api_field .allowed "$2" POST limits/exports/check "{\"subject\": \"$3\", \"cost\": 2}")" false
}

# runs_of PREFIX POD...: prints the ID of each job that the pods have started.
runs_of() {
  local pod
  for pod in "${@:2}"; do k logs "$pod" --container app | matching "^ran $1-" || return; done
}
count_runs() { runs_of "$@" | wc -l; }

# expect_shared_queue PRODUCER PREFIX
expect_shared_queue() {
  local jobs
  jobs=$(jq -nc --arg prefix "$2" '{jobs: [range(20) | {id: "\($prefix)-\(.)", payload: .}]}')
  did "20 jobs are added" api "$1" POST queues/mails/bulk "$jobs"
  expect_soon "waiting, running and dead jobs" 0 api_field '.waiting + .running + .dead' "$1" GET queues/mails
  expect "runs" "$(count_runs "$2" "$OLD" "$NEW")" 20
  expect "different jobs" "$(runs_of "$2" "$OLD" "$NEW" | sort -u | wc -l)" 20
  expect_like "runs in the old pod" "$(count_runs "$2" "$OLD")" '^[1-9]'
  expect_like "runs in the new pod" "$(count_runs "$2" "$NEW")" '^[1-9]'
}

# expect_sharing FIRST SECOND NAME: NAME must be new, because it names the keys and the jobs.
expect_sharing() {
  expect_shared_lock "$@"
  expect_shared_tag "$@"
  expect_shared_limit "$@"
  expect_shared_queue "$1" "$3"
  expect_stored_state "$2"
}
