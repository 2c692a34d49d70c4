# shellcheck shell=bash disable=SC2153
# The stages images and sboms. The images stay in podman's storage until the stage publish. Sourced by release.sh.

RELEASE_ARCHITECTURES=(amd64 arm64)

# built_image MODULE ARCHITECTURE: prints the image's ID. A tag could be moved by another build.
built_image() { cat "$RELEASE/images/$1-$2.id"; }

# image_sbom MODULE ARCHITECTURE
image_sbom() { echo "$FILES/$1-$VERSION-linux-$2.cdx.json"; }

release_images() {
  local module architecture
  rm -rf "$RELEASE/images" && mkdir "$RELEASE/images"
  for module in "${IMAGE_MODULES[@]}"; do
    (ROOT=$SOURCE gather_jars "$(image_directory "$module")" "$RELEASE/images/$module")
    for architecture in "${RELEASE_ARCHITECTURES[@]}"; do
      progress "built the image $module for $architecture" build_image_for_release "$module" "$architecture"
    done
  done
}

# shellcheck disable=SC2034 # build_image reads these variables.
build_image_for_release() {
  local ROOT=$SOURCE TOOL=podman IMAGE_JARS=$RELEASE/images base=$RELEASE_BASE platform=linux/$2 version=$VERSION revision
  revision=$(cat "$RELEASE/revision")
  build_image "$1"
  podman image inspect --format '{{.Id}}' "$(image_name "$1")" >"$RELEASE/images/$1-$2.id"
  # Protects the image from podman image prune.
  podman tag "$(built_image "$1" "$2")" "localhost/redtier-release/$1:$VERSION-$2"
}

release_sboms() {
  local module architecture sbom
  for sbom in "$RELEASE"/maven/io/redtier/*/"$VERSION"/*-cyclonedx.json; do
    cp "$sbom" "$FILES/$(basename "$sbom" -cyclonedx.json).cdx.json"
  done
  for module in "${IMAGE_MODULES[@]}"; do
    for architecture in "${RELEASE_ARCHITECTURES[@]}"; do
      progress "wrote the SBOM of $module for $architecture" describe_image "$module" "$architecture"
    done
  done
  progress "wrote the SBOM of the plugin" write_sbom "file:$FILES/kubectl-redtier-$VERSION.tar.gz" kubectl-redtier \
    "$FILES/kubectl-redtier-$VERSION.cdx.json"
}

describe_image() {
  local archive=$RELEASE/images/image.tar
  rm -f "$archive"
  podman save --output "$archive" "$(built_image "$1" "$2")"
  write_sbom "docker-archive:$archive" "$REGISTRY/$1" "$(image_sbom "$1" "$2")"
  rm "$archive"
}

# write_sbom SYFT_SOURCE NAME FILE
write_sbom() {
  local shaded
  shaded=$(sed -n 's|^ *<include>\(.*:.*\)</include>$|\1|p' "$SOURCE/runtime/pom.xml")
  SYFT_CHECK_FOR_APP_UPDATE=false SYFT_FILE_METADATA_SELECTION=none \
    syft scan "$1" --source-name "$2" --source-version "$VERSION" --output cyclonedx-json@1.6 \
    | jq --arg shaded "$shaded" --slurpfile library "$FILES/redtier-runtime-$VERSION.cdx.json" \
      --slurpfile programs "$SOURCE/target/bom.json" --from-file "$ROOT/dev/release/complete-sbom.jq" >"$3"
}
