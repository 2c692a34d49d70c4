# shellcheck shell=bash
# ./redtier test --changed. Sourced; expects ROOT and usage_error.

# Prints the directories of the default build's modules, in the order of the POM.
all_modules() {
  sed -n '/<profiles>/q; s|.*<module>\(.*\)</module>.*|\1|p' "$ROOT/pom.xml"
}

# modules_of_file FILE: prints the modules that a change of the file affects directly.
modules_of_file() {
  local module modules
  mapfile -t modules < <(all_modules)
  case $1 in
    pom.xml | mvnw | .mvn/*)
      all_modules
      return
      ;;
  esac
  for module in "${modules[@]}"; do
    if [[ $1 == "$module"/* ]]; then
      echo "$module"
      return
    fi
  done
  # Tests also read the charts, the manual and the demo's files.
  for module in "${modules[@]}"; do
    ! grep -rqsF -e "\"${1%%/*}\"" -e "\"${1%%/*}/" -e "../${1%%/*}" "$ROOT/$module/src/test" || echo "$module"
  done
}

# dependants MODULE: prints the modules whose POM names the module's artifact.
dependants() {
  local artifact module
  artifact=$(sed '/<parent>/,/<\/parent>/d' "$ROOT/$1/pom.xml" | grep -m 1 -o '<artifactId>.*</artifactId>')
  for module in $(all_modules); do
    ! grep -qF "$artifact" "$ROOT/$module/pom.xml" || echo "$module"
  done
}

# changed_modules REVISION: prints the modules that differ from the revision and all their dependants, separated by commas.
changed_modules() {
  local file module known='' found=''
  git -C "$ROOT" rev-parse --quiet --verify "$1^{commit}" >/dev/null \
    || usage_error "test --changed: '$1' is not a Git revision; use a branch, a tag or a commit"
  while IFS= read -r -d '' file; do
    found+=$'\n'$(modules_of_file "$file")
  done < <(git -C "$ROOT" diff -z --name-only --no-renames "$1" -- && git -C "$ROOT" ls-files -z --others --exclude-standard)
  while found=$(sort -u <<<"$found" | sed '/^$/d') && [ "$found" != "$known" ]; do
    known=$found
    for module in $known; do found+=$'\n'$(dependants "$module"); done
  done
  paste -sd , <<<"$known"
}

# mark_modules MODULE,...: with -Dmarked-modules-only, Maven tests only these modules.
mark_modules() {
  local module
  for module in $(all_modules); do
    rm -f "$ROOT/$module/target/marked"
    if [[ ,$1, == *,"$module",* ]]; then
      mkdir -p "$ROOT/$module/target"
      touch "$ROOT/$module/target/marked"
    fi
  done
}
