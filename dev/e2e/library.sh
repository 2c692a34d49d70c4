# shellcheck shell=bash
# The library of all scenarios and Kubernetes cases; see "Scenarios" in CONTRIBUTING.md.
# Sourced; expects ROOT and set -euo pipefail. It must also run with bash 3.2 of macOS.

# shellcheck source=dev/e2e/checks.sh
. "$ROOT/dev/e2e/checks.sh"
# shellcheck source=dev/e2e/objects.sh
. "$ROOT/dev/e2e/objects.sh"
