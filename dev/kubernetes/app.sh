# shellcheck shell=bash
# Steps of the end-to-end cases that run an app with an injected sidecar and a rate limit. Sourced by suite.sh.

# apply_limit REDIS LIMIT: allows each user of the app LIMIT requests.
apply_limit() {
  k apply -f - >/dev/null <<YAML
apiVersion: redtier.io/v1alpha1
kind: RateLimitPolicy
metadata: {name: web}
spec:
  clusterRef: {name: $1}
  targetRefs: [{group: apps, kind: Deployment, name: web}]
  limits:
    per-user:
      algorithm: SlidingWindowLog
      rate: {limit: $2, window: 1h}
      key: [{from: Header, name: X-User-Id}]
YAML
}

# start_app [NODE]
start_app() {
  k apply -f - >/dev/null <<YAML
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{port: 80, targetPort: http}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata:
      labels: {app: web, redtier.io/inject: "true"}
    spec:
      nodeName: "${1:-}"
      terminationGracePeriodSeconds: 5
      securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: web
          image: docker.io/library/python:3-slim
          command: [python3, -m, http.server, --bind, "$ANY_ADDRESS", "8080"]
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
YAML
  did "the app is ready" k rollout status deployment/web --timeout 5m
}

# restart_app: replaces the app's pod, which gets the sidecar of the installed operator.
restart_app() {
  k delete pods --selector app=web >/dev/null
  did "the app is ready again" k rollout status deployment/web --timeout 5m
  expect_soon "the version of the sidecar" "$(product_version)" sidecar_version
}

sidecar_version() { k get pods --selector app=web --output 'jsonpath={.items[*].spec.initContainers[0].image}' | sed 's/.*://'; }

# statuses USER COUNT: sends requests through the Service and counts the status codes, as in "200=5 429=3".
statuses() {
  k exec -i deployment/web --container web -- python3 - "$@" <<'PYTHON' | tally
import http.client, sys
for _ in range(int(sys.argv[2])):
    connection = http.client.HTTPConnection("web", timeout=10)
    connection.request("HEAD", "/", headers={"X-User-Id": sys.argv[1]})
    print(connection.getresponse().status)
PYTHON
}

limit_is() { [ "$(statuses "user-$RANDOM-$RANDOM" $(($1 + 3)))" = "200=$1 429=3" ]; }

# expect_limit LIMIT: with an operator up to version 1.2.0, a kubelet takes up to a minute and a half to mount the first policy document.
expect_limit() {
  until_true 180 limit_is "$1" || untrue "the limit of $1 is not in effect: $(statuses "user-$RANDOM" $(($1 + 3)))"
  seen "a user gets $1 responses, then 429 ($TOOK_MS ms)"
  did "the policy is Enforced" k wait --for=condition=Enforced rlim/web --timeout 2m
}
