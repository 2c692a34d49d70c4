# What the scenarios local and compose share. Sourced; expects ROOT, DEMO and story.sh, and APP for the checks.
# shellcheck shell=bash

# shellcheck source=dev/cli/node-packages.sh
. "$ROOT/dev/cli/node-packages.sh"
EXAMPLE=$ROOT/dev/demo/any-language
K8S=$DEMO/k8s
TOKEN=token-$RANDOM-$RANDOM-of-this-run
export TOKEN

# The same manifests as in the scenario any-language, which adds the Node app to the targets with kubectl patch.
copy_manifests() {
  local target='{kind: Deployment, name: node-app}'
  mkdir -p "$K8S"
  cp "$EXAMPLE/apps.yaml" "$MANIFESTS/rediscluster.yaml" "$K8S/"
  sed "s/^  targetRefs: \[/&$target, /" "$MANIFESTS/catalog-policies.yaml" >"$K8S/catalog-policies.yaml"
  sed "/^  name: mail\$/,/^  keyPrefix/ s/^  targetRefs:\$/&\n    - $target/" "$MANIFESTS/money-policies.yaml" >"$K8S/money-policies.yaml"
  chmod -R a+rX "$K8S"
}

# Puts the Node app, with its packages and the client, into $DEMO/app.
copy_app() {
  ensure_packages any-language "$EXAMPLE/package.json"
  mkdir "$DEMO/app"
  cp -RL "$EXAMPLE/app.mjs" "$TOOLS/any-language/node_modules" "$DEMO/app/"
  cp -R "$ROOT/clients/node" "$DEMO/app/node_modules/redtier"
}

# limit: prints the limit that the sidecar announces to a new user
limit() {
  request GET /api/v1/products/1
  header RateLimit-Policy | sed -n 's/.*q=\([0-9]*\).*/\1/p'
}
limit_is() { [ "$(limit)" = "$1" ]; }
# set_limit OLD NEW
set_limit() { sed -i "s/limit: $1,/limit: $2,/" "$K8S/catalog-policies.yaml"; }
# change_limit OLD NEW: fails unless the sidecar announces the new limit within 3 s
change_limit() {
  set_limit "$1" "$2"
  until_true 30 limit_is "$2" || untrue "the limit is still $(limit), and not $2"
  [ "$TOOK_MS" -le 3000 ] || untrue "the limit is $2 only after $TOOK_MS ms"
  seen "the limit is $2 after $TOOK_MS ms"
}
jobs_done() { curl -sS -f -m 10 "$APP/counts" | grep -q '"jobs":3'; }

check_the_app() {
  step "The Node app has the limit and the queue of its manifests"
  until_true 180 limit_is 20 || untrue "the sidecar does not announce the limit: $(limit)"
  seen "the sidecar announces a limit of 20"
  until_true 60 curl -sS -f -m 10 "$APP/mails" || untrue "the app cannot use its queue: $(curl -sS -m 10 "$APP/mails")"
  expect "the app adds jobs through the API" "$(curl -sS -m 60 -d '{"campaign":1,"count":3}' "$APP/mails")" '{"added":3}'
  until_true 60 jobs_done || untrue "the sidecar has not delivered the jobs"
  seen "the sidecar has delivered them to the app"
}

# check_edits COMMAND...: the command prints the renderer's log
check_edits() {
  local user codes=()
  step "A changed limit applies within 3 s"
  change_limit 20 10
  # The sidecar has just read its directory, so this change waits longest.
  change_limit 10 2
  user=$(new_user)
  # Of five requests, three fall into one window.
  for _ in 1 2 3 4 5; do
    request GET /api/v1/products/1 -H "$user"
    codes+=("$STATUS")
  done
  expect_like "five requests of one user" "${codes[*]}" 429

  step "A wrong edit keeps the last good document"
  set_limit 2 many
  until_true 30 logs_error "$@" || untrue "the renderer does not report the edit"
  expect_like "the renderer" "$("$@" 2>&1 | grep 'error: RateLimitPolicy' | sed -n 1p)" 'catalog-policies.yaml:[0-9]+: error: .*rate.limit'
  expect "the limit" "$(limit)" 2
  change_limit many 7
}
logs_error() { [[ $("$@" 2>&1) == *'stays unchanged'* ]]; }
