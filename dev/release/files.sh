# shellcheck shell=bash
# The stages charts and files, which write what users download. Sourced by release.sh.

release_charts() {
  progress "packaged the charts" helm package "$SOURCE"/helm/{redtier-sidecar,sample-app,redtier} --destination "$FILES"
}

release_files() {
  STAGING=$RELEASE/staging
  rm -rf "$STAGING" && mkdir "$STAGING"
  progress "wrote the manifests" write_manifests
  progress "wrote the JSON schemas" write_schemas
  progress "packed the plugin" pack_plugin
  progress "packed the libraries for Maven Central" pack_libraries
  rm -rf "$STAGING"
}

# pack NAME DIRECTORY: archives a directory of $STAGING, without the owners, times and umask of this machine.
pack() {
  tar c -C "$STAGING" --sort name --owner 0 --group 0 --numeric-owner --mode u=rwX,go=rX --mtime 2026-01-01T00:00:00Z "$2" \
    | gzip --no-name >"$FILES/$1-$VERSION.tar.gz"
}

write_manifests() {
  CHART=$FILES/redtier-$VERSION.tgz "$SOURCE/helm/manifests" "$STAGING"
  mv "$STAGING"/*.yaml "$FILES/"
  pack redtier-kustomize kustomize
}

# The names are those that kubeconform expects: GROUP/KIND_VERSION.json.
write_schemas() {
  local file crd served schemas=$STAGING/schemas
  mkdir -p "$schemas/redtier.io"
  for file in "$SOURCE"/crds/*.yml; do
    crd=$(KUBECONFIG=/dev/null kubectl patch --local --filename "$file" --type merge --patch '{}' --output json)
    for served in $(jq -r '.spec.versions[].name' <<<"$crd"); do
      jq --arg version "$served" --from-file "$ROOT/dev/release/crd-schema.jq" <<<"$crd" \
        >"$schemas/redtier.io/$(jq -r '.spec.names.kind | ascii_downcase' <<<"$crd")_$served.json"
    done
  done
  cp "$SOURCE/helm/redtier/values.schema.json" "$SOURCE/docs/policy-document.schema.json" "$schemas/"
  pack redtier-schemas schemas
}

pack_plugin() {
  local home=$STAGING/kubectl-redtier
  mkdir "$home"
  cp -R "$SOURCE"/plugin/target/{kubectl-redtier.jar,lib} "$SOURCE"/{LICENSE,plugin/src/main/shell/kubectl_complete-redtier} "$home/"
  # The launcher finds its jars next to itself, also through a symbolic link. A class archive would fit only the JVM that wrote it.
  # shellcheck disable=SC2016
  sed -e '2,/^home=/ { /^#/d; }' -e 's|^home=.*|home=$(dirname "$(readlink -f "$0")")|' -e 's|^java=.*|java=${JAVA_HOME:+$JAVA_HOME/bin/java}|' \
    -e 's| "-XX:AOTCache=[^"]*"||' "$SOURCE/plugin/src/main/shell/kubectl-redtier" >"$home/kubectl-redtier"
  chmod 755 "$home"/kubectl{,_complete}-redtier
  pack kubectl-redtier kubectl-redtier
}

# The Central Portal takes a repository layout without metadata.
pack_libraries() {
  rm -f "$FILES/redtier-maven-$VERSION.zip"
  cd "$RELEASE/maven" && zip --quiet --recurse-paths --no-dir-entries "$FILES/redtier-maven-$VERSION.zip" io --exclude '*/maven-metadata*'
}
