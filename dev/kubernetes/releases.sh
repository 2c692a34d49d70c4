# shellcheck shell=bash
# The charts and images of earlier releases, for the upgrade tests. Sourced; expects ROOT, STATE and the files of dev/cli.

RELEASES=$STATE/releases

# shellcheck disable=SC2016
release_commit() { sed -n 's/^| '"$1"' | commit `\([0-9a-f]*\)`.*/\1/p' "$ROOT/docs/versions.md"; }

# prepare_release VERSION TOOL BASE: puts the release's chart into $RELEASES/VERSION/helm/redtier, builds its images with TOOL on the
# image BASE, and sets RELEASE_IMAGES to their names.
prepare_release() {
  local commit module
  commit=$(release_commit "$1")
  if [ ! -f "$RELEASES/$1/built" ]; then
    git -C "$ROOT" cat-file -e "$commit^{commit}" 2>/dev/null \
      || die "the upgrade tests need version $1 (commit $commit), which this checkout lacks; run: git fetch --unshallow"
    progress "built version $1 from source" build_release "$1" "$commit"
  fi
  RELEASE_IMAGES=()
  for module in operator sidecar; do
    RELEASE_IMAGES+=("docker.io/redtier/$module:$1")
    "$2" image inspect "docker.io/redtier/$module:$1" >/dev/null 2>&1 \
      || progress "built docker.io/redtier/$module:$1" build_release_image "$@" "$module"
  done
}

# build_release VERSION COMMIT
build_release() {
  local source=$RELEASES/$1
  rm -rf "$source" && mkdir -p "$source"
  git -C "$ROOT" archive "$2" | tar x -C "$source"
  # The chart of 0.2.0 calls itself 0.1.0, and would use the images of that version.
  sed -i -E "s/^(version|appVersion): .*/\1: $1/" "$source/helm/redtier/Chart.yaml"
  # Versions before 1.2.0 do not know lint.skip.
  (ROOT=$source build_jars -pl "operator,$(released_module "$1" sidecar)" -am -Derror-prone.options=-XepDisableAllChecks)
  touch "$source/built"
}

# released_module VERSION IMAGE: the module that has the image's jars. Versions before 1.0.0 have no module sidecar-image.
released_module() { if [ -d "$RELEASES/$1/$(image_directory "$2")" ]; then image_directory "$2"; else echo "$2"; fi; }

# build_release_image VERSION TOOL BASE MODULE: 0.1.0 has no Dockerfiles, so the jars of all releases go through the current ones.
build_release_image() {
  local context=$RELEASES/$1/image-$4 source module
  source=$RELEASES/$1/$(released_module "$1" "$4")/target
  module=$(image_directory "$4")
  rm -rf "$context" && mkdir -p "$context/$module/target/native" "$context/dev/demo"
  cp -R "$ROOT/LICENSE" "$context/"
  cp -R "$ROOT/dev/demo/image" "$context/dev/demo/"
  find "$source" -maxdepth 1 \( -name quarkus-app -o -name '*.jar' -o -name lib -o -name native -o -name jvm.options -o -name training \) \
    -exec cp -R -t "$context/$module/target" {} +
  BUILDAH_ISOLATION=chroot "$2" build --file "$ROOT/$module/Dockerfile" --build-arg "BASE=$3" --build-arg "JDK=$3" --build-arg "VERSION=$1" \
    --build-arg "NATIVE_BASE=$3" --build-arg "BUILDPLATFORM=$(own_platform)" --tag "docker.io/redtier/$4:$1" "$context"
}
