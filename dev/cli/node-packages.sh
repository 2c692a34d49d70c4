# The npm packages of scenarios and benchmarks. Sourced; expects STATE and tools.sh.
# shellcheck shell=bash

# ensure_packages NAME PACKAGE_JSON: installs the dependencies into $TOOLS/NAME, unless they are already there.
ensure_packages() {
  local dir=$TOOLS/$1
  ensure_node
  if [ -f "$dir/installed" ] && cmp -s "$dir/package.json" "$2"; then return; fi
  rm -rf "$dir" && mkdir -p "$dir"
  cp "$2" "$dir/package.json"
  npm install --no-package-lock --ignore-scripts --no-audit --no-fund --prefix "$dir" >"$STATE/npm.log" 2>&1 \
    || die "npm could not install the dependencies of $2; see $STATE/npm.log."
  touch "$dir/installed"
}
