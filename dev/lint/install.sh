# shellcheck shell=bash
# Installs the linters. Sourced; expects ROOT, tools.sh and node-packages.sh.

ensure_linters() {
  ensure_programs shellcheck:shellcheck shfmt:shfmt pyflakes3:pyflakes3 mypy:mypy luacheck:lua-check node:nodejs
  # Debian's ESLint 6 cannot parse optional chaining or top-level await.
  if can_run_eslint; then ensure_packages eslint "$ROOT/dev/lint/package.json"; fi
}

# Ubuntu 22.04 has Node.js 12.
can_run_eslint() { [[ $(node --version) =~ ^v([0-9]+) && ${BASH_REMATCH[1]} -ge 18 ]]; }
