# Reads docs/python-and-javascript.md, and checks its shop. Sourced; expects ROOT and dev/e2e/checks.sh.
# shellcheck shell=bash

# block INTRODUCTION: prints the code block after the line that contains this text.
block() {
  awk -v text="$1" '
    inside && /^```/ { exit }
    inside { print; next }
    found && /^```/ { inside = 1 }
    index($0, text) { found = 1 }
    END { exit !inside }' "$ROOT/docs/python-and-javascript.md"
}

# serves_cached_pages PORT: asks for a product that the guide does not use.
serves_cached_pages() { curl -sS -m 10 -i "http://127.0.0.1:$1/products/1" | grep -i '^cache-status: redtier; hit'; }
comparable() { tr -d '\r' | sed -e 's/^cache-status/Cache-Status/' -e 's/ttl=[0-9]*/ttl=N/'; }

# try_shop PORT LOG_COMMAND...: runs the section "Try it". The command prints the output of the workers.
try_shop() {
  local commands expected
  commands=$(block 'call the shop through the sidecar')
  expected=$(block 'The second page comes from the cache' | comparable)
  until_true 120 serves_cached_pages "$1" || untrue "the shop serves no cached page: $(curl -sS -m 10 -i "http://127.0.0.1:$1/products/1")"
  rm -f cookies
  expect "the output" "$(bash -ec "${commands//:8080/:$1}" | comparable | paste -sd '|')" "${expected//$'\n'/|}"
  expect_soon "the worker" 'Confirmation for ann@example.com' confirmations "${@:2}"
}
confirmations() { "$@" | grep '^Confirmation'; }
