# shellcheck shell=bash
# Reads the examples of docs/clients.md. Sourced; expects ROOT and dev/cli/clients.sh.

# example FILE: prints the code block that has this name after its language.
example() { awk -v file="$1" '/^```/ { shows = $2 == file; next } shows' "$ROOT/docs/clients.md"; }

# examples MODE: prints the names of the programs that support this mode, and whose library is installed.
examples() {
  local file
  awk '/^```/ && $2 && $2 != "application.properties" && $2 != "redis.mjs" { print $2 }' "$ROOT/docs/clients.md" | while read -r file; do
    if has_client "$file" && [ "$1 $file" != "Cluster tasks.py" ]; then echo "$file"; fi
  done
}
