# shellcheck shell=bash
# The checks of charts, Dockerfiles and scripts. They need no build, so they run while Maven does. Sourced; expects ROOT and tools.sh.

SCRIPT_CHECKS=''

check_scripts() {
  cd "$ROOT" && helm/check && dev/demo/image/check && dev/demo/check-tests && dev/release/check && dev/cli/check && dev/cli/check-parts \
    && dev/cli/check-machine && dev/cli/check-repeat && dev/cli/check-servers && dev/e2e/check && dev/kubernetes/policies/check
}

start_script_checks() {
  ensure_tools
  ensure_programs git:git python3:python3 shfmt:shfmt
  # Here, because the checks run in the background, where sudo cannot ask for a password.
  # shellcheck source=dev/release/clients.sh
  . "$ROOT/dev/release/clients.sh"
  ensure_client_tools
  SCRIPT_CHECKS_LOG=$(mktemp)
  # At the lowest priority, they use the time in which tests wait.
  (renice 19 -p "$BASHPID" >/dev/null && check_scripts) >"$SCRIPT_CHECKS_LOG" 2>&1 &
  SCRIPT_CHECKS=$!
}

# Prints the output of the checks, if they were started, and fails if they did.
await_script_checks() {
  local status=0
  [ -n "$SCRIPT_CHECKS" ] || return 0
  wait "$SCRIPT_CHECKS" || status=$?
  cat "$SCRIPT_CHECKS_LOG"
  rm -f "$SCRIPT_CHECKS_LOG"
  return "$status"
}
