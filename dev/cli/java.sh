# shellcheck shell=bash
# Prepares the sidecar as its image does, for the benchmarks. Sourced; expects ROOT and tools.sh.

# train_sidecar DIRECTORY: puts the sidecar into DIRECTORY, as the build of its image does.
train_sidecar() {
  rm -rf "$1" && mkdir -p "$1"
  cp -R "$ROOT"/sidecar-image/target/{sidecar.jar,lib,native,jvm.options} "$1/"
  PATH=$(jdk_home)/bin:$PATH sh "$ROOT/sidecar-image/target/training/train" "$1"
}
