# shellcheck shell=bash
# The stage source: a copy of the checkout that has the release's version and registry. Sourced by release.sh.

release_source() {
  local revision
  revision=$(git -C "$ROOT" rev-parse HEAD) || die "release: $ROOT is not a Git checkout; clone the repository."
  if [ -n "$(git -C "$ROOT" status --porcelain)" ]; then
    [ -n "$ALLOW_DIRTY" ] || die "release: the checkout has uncommitted changes; commit them, or add --allow-dirty for a trial."
    revision+=-dirty
  fi
  rm -rf "$RELEASE"
  mkdir -p "$SOURCE" "$FILES" "$RELEASE/done"
  echo "$revision" >"$RELEASE/revision"
  progress "copied the sources and set the version $VERSION" prepare_source
}

prepare_source() {
  git -C "$ROOT" ls-files -z --cached --others --exclude-standard \
    | tar c -C "$ROOT" --ignore-failed-read --null --files-from - | tar x -C "$SOURCE"
  cd "$SOURCE" || return
  local current
  current=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' pom.xml)
  # The first version in a POM is the parent's. A dependency may have the same number.
  find . -name pom.xml -exec sed -i "0,/<version>/ s|<version>$current<|<version>$VERSION<|" {} +
  sed -i -E "s/^(version|appVersion): .*/\1: $VERSION/" helm/*/Chart.yaml
  # The charts' values and templates, and the operator's default for the sidecar.
  grep -rlZ 'docker\.io/redtier/' helm operator/src/main | xargs -0 sed -i -E \
    -e "s|(docker\.io/redtier/[a-z-]+):$current|\1:$VERSION|g" -e "s|docker\.io/redtier/|$REGISTRY/|g"
  sed -i -E "s#(runbooks|runbook_url): docs/runbooks\.md#\1: $SOURCE_URL/blob/v$VERSION/docs/runbooks.md#" \
    helm/redtier/values.yaml helm/redtier/monitoring/alarms.yaml
}
