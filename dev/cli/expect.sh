# shellcheck shell=bash
# The assertions of the scripts that check ./redtier. Sourced.

failures=0

# expect WHAT ACTUAL EXPECTED
expect() {
  [ "$2" != "$3" ] || return 0
  printf '%s: %s: expected\n%s\nbut got\n%s\n' "$0" "$1" "$3" "$2" >&2
  failures=$((failures + 1))
}

# finish_checks SUMMARY
finish_checks() {
  [ "$failures" = 0 ] || exit 1
  echo "$0: $1"
}
