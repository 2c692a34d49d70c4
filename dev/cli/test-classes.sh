# shellcheck shell=bash
# ./redtier test NAME. Sourced; expects ROOT and usage_error.

# select_classes NAME[#METHOD],...: sets CLASS_GOAL and CLASS_ARGS so that Maven runs these test classes, including their slow tests,
# and builds only their modules and what those depend on. CLASS_NEEDS_SERVERS is not empty if a class has @NeedsServers.
# shellcheck disable=SC2034
select_classes() {
  local selected selector name files file modules=() unit=() integration=()
  CLASS_NEEDS_SERVERS=''
  IFS=, read -ra selected <<<"$1"
  for selector in "${selected[@]}"; do
    name=${selector%%#*}
    [[ "$name" =~ ^[A-Za-z0-9_]+(Test|IT|Suite)$ ]] \
      || usage_error "test: '$name' is not the name of a test class; use the name without its package, such as BindingIT"
    mapfile -t files < <(cd "$ROOT" && find . \( -name '.?*' -o -name target \) -prune -o -path "*/src/test/java/*/$name.java" -print)
    [ ${#files[@]} -gt 0 ] || usage_error "test: no module has a test class $name; check its spelling"
    for file in "${files[@]}"; do
      file=${file#./}
      modules+=("${file%%/src/test/*}")
      ! grep -q '^ *@NeedsServers' "$ROOT/$file" || CLASS_NEEDS_SERVERS=yes
      # Quarkus validates an extension against its deployment module.
      [[ "$file" != quarkus/runtime/* ]] || modules+=(quarkus/deployment)
    done
    if [[ "$name" == *Test ]]; then unit+=("$selector"); else integration+=("$selector"); fi
  done
  local IFS=,
  CLASS_ARGS=(-pl "${modules[*]}" -am "-Dtest=${unit[*]:-NoneTest}" -Dsurefire.failIfNoSpecifiedTests=false -Djapicmp.skip -Dchaos.tier=full)
  if [ ${#integration[@]} = 0 ]; then
    # Not the phase test: other modules use the library's shaded jar.
    CLASS_GOAL=package
    # The operator depends on the sidecar's image, which only integration tests need.
    CLASS_ARGS+=(-Dquarkus.build.skip '-P!with-sidecar')
  else
    CLASS_GOAL=verify
    CLASS_ARGS+=("-Dit.test=${integration[*]}" -Dfailsafe.failIfNoSpecifiedTests=false -Dit.forks=2)
  fi
}
