# shellcheck shell=bash
# Provides the Java version of the default base image, for the image tests, the tutorial's test and the benchmarks.
# Sourced; expects ROOT, TOOLS, tools.sh, build.sh and containers.sh.

IMAGE_JAVA_VERSION=25
IMAGE_JAVA=$TOOLS/java-$IMAGE_JAVA_VERSION

# Installs a runtime in $IMAGE_JAVA. Prints the reason and fails if that is not possible.
ensure_image_java() {
  local prefix=$TOOLS/.all-java status=0
  [ ! -x "$IMAGE_JAVA/bin/java" ] || return 0
  if ! command -v micromamba >/dev/null; then
    say "Java $IMAGE_JAVA_VERSION is not available: it comes from conda-forge, and micromamba is not on PATH; the AOT cache and the tests on that version are skipped."
    return 1
  fi
  say "Fetching OpenJDK $IMAGE_JAVA_VERSION (conda-forge)"
  rm -rf "$prefix" "$IMAGE_JAVA"
  # The JDK's dependencies are for graphics and fonts. Debian has the few libraries that a server needs.
  if micromamba create --yes --quiet --no-deps --prefix "$prefix" --override-channels --channel conda-forge "openjdk=$IMAGE_JAVA_VERSION"; then
    rm -rf "$prefix"/lib/jvm/{jmods,include,man,lib/src.zip}
    mv "$prefix/lib/jvm" "$IMAGE_JAVA"
  else
    say "Java $IMAGE_JAVA_VERSION is not available: micromamba could not install it; the AOT cache and the tests on that version are skipped."
    status=1
  fi
  rm -rf "$prefix"
  return "$status"
}

# add_image_java BASE: sets JAVA_BASE to an image with that Java on top of BASE, or to BASE if that Java is not available.
add_image_java() {
  JAVA_BASE=$1
  ensure_image_java || return 0
  JAVA_BASE=$1-java$IMAGE_JAVA_VERSION
  podman image exists "$JAVA_BASE" || progress "built $JAVA_BASE" build_java_base "$1"
}

build_java_base() {
  printf 'FROM %s\nCOPY . /opt/java\nENV PATH=/opt/java/bin:/usr/local/bin:/usr/bin:/bin\n' "$1" \
    | podman build --isolation chroot --file - --tag "$JAVA_BASE" "$IMAGE_JAVA"
}

# train_sidecar DIRECTORY: puts the sidecar into DIRECTORY, as the build of its image does.
train_sidecar() {
  rm -rf "$1" && mkdir -p "$1"
  cp -R "$ROOT"/sidecar-image/target/{sidecar.jar,lib,native,jvm.options} "$1/"
  PATH=$IMAGE_JAVA/bin:$PATH sh "$ROOT/sidecar-image/target/training/train" "$1"
}
