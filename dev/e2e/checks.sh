# shellcheck shell=bash
# Steps, checks and waiting. The first failed check exits with status 1. Sourced by library.sh.
# lint.py compares each call with the parameters in the function's comment.

STEPS_DONE=0

# step HEADING
step() {
  STEPS_DONE=$((STEPS_DONE + 1))
  printf '\n%2d. %s\n' "$STEPS_DONE" "$1"
}

# seen TEXT...: prints a result.
seen() { printf '      %s\n' "$*"; }

# untrue MESSAGE...: fails the run. If ON_FAILURE names a function, the function runs first, for example to save logs.
untrue() {
  printf '    FAILED: %s\n' "$*" >&2
  [ -z "${ON_FAILURE:-}" ] || "$ON_FAILURE"
  [ -n "${CLUSTER_PID:-}${CONTEXT:-}" ] || exit 1
  kubectl get pods -A -o wide >&2 || :
  kubectl get rdc,cpol,rlim -A >&2 2>/dev/null || :
  exit 1
}

# expect WHAT ACTUAL EXPECTED: also fails if ACTUAL is "$(COMMAND)" and the command has failed.
# Bash enters a function with the status of the last command substitution in its arguments, or else of the previous command.
# lint.py rejects the calls in which that status would hide a failure, or belong to another command.
expect() {
  require_success $? "$1" "$2"
  [ "$2" = "$3" ] || untrue "$1: expected '$3', got '$2'"
  seen "$1: $2"
}

# expect_like WHAT ACTUAL PATTERN: the same with an extended regular expression.
expect_like() {
  require_success $? "$1" "$2"
  printf '%s' "$2" | grep -E -- "$3" >/dev/null || untrue "$1: expected /$3/, got '$2'"
  seen "$1: $(printf '%s' "$2" | tr '\n' ' ')"
}

# require_success STATUS WHAT OUTPUT
require_success() { [ "$1" = 0 ] || untrue "$2: the command exited with status $1, and printed '$3'"; }

if [[ "$(date +%3N)" == [0-9][0-9][0-9] ]]; then
  now_ms() { date +%s%3N; }
else
  # The date of macOS has no milliseconds.
  now_ms() { perl -MTime::HiRes=time -e 'printf "%d\n", time * 1000'; }
fi

# did WHAT COMMAND...: expects that the command succeeds, and sets OUT to its output.
did() {
  local what=$1 begin
  shift
  begin=$(now_ms)
  OUT=$("$@" 2>&1) || untrue "$what: $* failed: $OUT"
  seen "$what ($(($(now_ms) - begin)) ms)"
}

# refused WHAT PATTERN COMMAND...: expects that the command fails with this message, and sets OUT to its output.
refused() {
  local what=$1 pattern=$2
  shift 2
  if OUT=$("$@" 2>&1); then untrue "$what: $* succeeded: $OUT"; fi
  expect_like "$what" "$OUT" "$pattern"
}

# until_true SECONDS COMMAND...: repeats the command until it succeeds, and sets TOOK_MS.
# The pauses grow with the time that has passed, up to MAX_PAUSE_TENTHS of a second.
until_true() {
  local limit=$1 begin tenths most=${MAX_PAUSE_TENTHS:-1}
  shift
  begin=$(now_ms)
  until "$@" >/dev/null 2>&1; do
    TOOK_MS=$(($(now_ms) - begin))
    [ "$TOOK_MS" -lt $((limit * 1000)) ] || return 1
    tenths=$((1 + TOOK_MS / 1000 < most ? 1 + TOOK_MS / 1000 : most))
    sleep "$((tenths / 10)).$((tenths % 10))"
  done
  TOOK_MS=$(($(now_ms) - begin))
}

# stays_true SECONDS COMMAND...: repeats the command for that long, and fails as soon as the command does.
stays_true() { ! until_true "$1" command_fails "${@:2}"; }
command_fails() { ! "$@"; }

# expect_soon WHAT EXPECTED COMMAND...: waits up to a minute until the command succeeds and prints EXPECTED.
expect_soon() {
  until_true 60 prints "${@:2}" || untrue "$1: expected '$2' within 60 s, got '$PRINTED'"
  seen "$1: $PRINTED"
}

# The next three conditions are false if their command fails. They set PRINTED to its output.

# prints EXPECTED COMMAND...
prints() { PRINTED=$("${@:2}") && [ "$PRINTED" = "$1" ]; }

# prints_other PREVIOUS COMMAND...: the output is neither empty nor PREVIOUS.
prints_other() { PRINTED=$("${@:2}") && [ -n "$PRINTED" ] && [ "$PRINTED" != "$1" ]; }

# prints_none_of LINES COMMAND...: the output contains none of these strings.
prints_none_of() { PRINTED=$("${@:2}") && ! grep -qF -- "$1" <<<"$PRINTED"; }

# matching GREP_ARGUMENT...: grep that also succeeds without a match. Unlike "|| :", it hides no other failure.
matching() { grep "$@" || [ $? = 1 ]; }

# tally: counts the equal lines of its input, as in "200=20 429=5".
tally() { sort | uniq -c | awk '{ printf "%s%s=%s", separator, $2, $1; separator = " " }'; }
