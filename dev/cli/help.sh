# shellcheck shell=bash
# The help of ./redtier, with one text for each command in the directory help. Sourced; expects ROOT.

usage_error() {
  echo "redtier: $1 (./redtier help lists the commands)" >&2
  exit 2
}

# asks_for_help ARGUMENT...
asks_for_help() {
  local argument
  for argument in "$@"; do
    case $argument in -h | --help) return 0 ;; esac
  done
  return 1
}

# show_help COMMAND
show_help() {
  local text=$ROOT/dev/cli/help/$1.txt
  [[ $1 =~ ^[a-z]+$ && -f $text ]] || usage_error "unknown command '$1'"
  cat "$text"
}
