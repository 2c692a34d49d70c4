# shellcheck shell=bash
# Installs the linters. Sourced; expects ROOT, tools.sh and node-packages.sh.

ensure_linters() {
  ensure_programs shellcheck:shellcheck shfmt:shfmt pyflakes3:pyflakes3 mypy:mypy luacheck:lua-check
  # Debian's ESLint 6 cannot parse optional chaining or top-level await.
  ensure_packages eslint "$ROOT/dev/lint/package.json"
}
