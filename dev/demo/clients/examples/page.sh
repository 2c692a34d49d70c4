# shellcheck shell=bash
# Reads the examples of docs/clients.md. Sourced; expects ROOT and dev/cli/clients.sh.

# spring_properties: prints the page's properties for Spring Boot.
spring_properties() { awk '/^```/ { shows = $2 == "application.properties"; next } shows' "$ROOT/docs/clients.md"; }

# examples MODE: prints the names of the linked programs that support this mode, and whose library is installed.
examples() {
  local file
  sed -n '/^## Examples$/,$s|.*](\.\./dev/demo/clients/examples/programs/\([^)]*\)).*|\1|p' "$ROOT/docs/clients.md" | while read -r file; do
    if has_client "$file" && [ "$1 $file" != "Cluster tasks.py" ]; then echo "$file"; fi
  done
}
