# shellcheck shell=bash
# ./redtier test --release: publishes a release, and then uses it as somebody would who has no checkout.
# Sourced; expects ROOT, STATE, the files of dev/cli and the real cluster's files.

# shellcheck source=dev/release/release.sh
. "$ROOT/dev/release/release.sh"
# shellcheck source=dev/e2e/library.sh
. "$ROOT/dev/e2e/library.sh"
# shellcheck source=dev/demo/quickstart.sh
. "$ROOT/dev/demo/quickstart.sh"
# shellcheck source=dev/release/test/isolation.sh
. "$ROOT/dev/release/test/isolation.sh"
# shellcheck source=dev/release/test/prepare.sh
. "$ROOT/dev/release/test/prepare.sh"
# shellcheck source=dev/release/test/artifacts.sh
. "$ROOT/dev/release/test/artifacts.sh"
# shellcheck source=dev/release/test/programs.sh
. "$ROOT/dev/release/test/programs.sh"
# shellcheck source=dev/release/test/install.sh
. "$ROOT/dev/release/test/install.sh"

# The checkout never has this version, so nothing can come from its build.
VERSION=99.0.0
REGISTRY_ADDRESS=127.0.0.1:5000
REGISTRY=$REGISTRY_ADDRESS/redtier
TEST_BASE=$REGISTRY_ADDRESS/java:latest
TEST=$STATE/release-test
RELEASE=$STATE/release/$VERSION
TEST_STAGES=(prepare "${RELEASE_STAGES[@]}" signatures contents spring plugin arm64 install-chart install-manifest)
# It protects keys that this test generates.
TEST_PASSPHRASE=throwaway

# test_release [STAGE...]
test_release() {
  local stage begin=$SECONDS
  for stage in "$@"; do
    is_among "$stage" "${TEST_STAGES[@]}" || usage_error "test --release: there is no stage '$stage'; the stages are: ${TEST_STAGES[*]}"
  done
  [ $# -gt 0 ] || set -- "${TEST_STAGES[@]}"
  [ "$(id -u)" = 0 ] || die "test --release needs root, for containers and network namespaces; run this with sudo."
  [[ $1 == prepare || -f $TEST/prepared ]] || die "test --release: the keys and the base image are missing; run the stage prepare first."
  mkdir -p "$TEST"
  exec 9>"$TEST/lock"
  flock -n 9 || die "test --release is already running from this checkout; wait until it has finished."
  install_release_test_programs
  use_own_storage
  start_registry
  for stage in "$@"; do
    printf '\n== %s\n' "$stage"
    [[ $stage != install-* || -n ${PULL_REDTIER_IMAGES:-} ]] || start_cluster_with_registry
    (run_release_test_stage "$stage")
  done
  say ""
  say "Passed in $((SECONDS - begin)) s: $*"
}

install_release_test_programs() {
  ensure_tools
  ensure_programs podman:podman runc:runc docker-registry:docker-registry gpg:gpg gpg-agent:gpg-agent gpgv:gpgv jq:jq zip:zip ip:iproute2 \
    python3:python3 /usr/bin/jsonschema:python3-jsonschema
  ensure_client_tools
  ensure_conda_program cosign "$COSIGN_VERSION"
  ensure_conda_program syft "$SYFT_VERSION"
}

run_release_test_stage() {
  trap 'stop_jobs; rm -rf "${USER_HOME:-}"' EXIT
  case "$1" in
    prepare) prepare_release_test ;;
    # Maven downloads dependencies.
    libraries | programs) release_with_test_keys env "$1" ;;
    publish) publish_once ;;
    *)
      if is_among "$1" "${RELEASE_STAGES[@]}"; then
        release_with_test_keys offline "$1"
      else
        download_release
        "check_${1//-/_}"
      fi
      ;;
  esac
}

# release_with_test_keys RUNNER STAGE...
release_with_test_keys() {
  MAVEN_GPG_KEY=$(cat "$TEST/keys/gpg.key") MAVEN_GPG_PASSPHRASE=$TEST_PASSPHRASE COSIGN_PASSWORD=$TEST_PASSPHRASE BUILDAH_ISOLATION=chroot \
    "$1" "$ROOT/redtier" release "$VERSION" --registry "$REGISTRY" --source-url https://example.com/redtier --base "$TEST_BASE" \
    --key "$TEST/keys/cosign.key" --public-key "$TEST/keys/cosign.pub" --allow-dirty "${@:2}"
}

with_wrong_password() { COSIGN_PASSWORD=wrong offline "$@"; }

published_repositories() { fetch "http://$REGISTRY_ADDRESS/v2/_catalog" | jq -r '[.repositories[] | select(startswith("redtier/"))] | join(" ")'; }

publish_once() {
  # What an earlier run has published.
  rm -rf "$TEST/registry/docker/registry/v2/repositories/redtier"
  refused "a wrong password" 'cannot sign with' release_with_test_keys with_wrong_password publish sign
  refused "a wrong password for publish alone" 'cannot sign with' release_with_test_keys with_wrong_password publish
  refused "an empty variable" 'cannot sign with' release_with_test_keys offline --key env://REDTIER_UNSET_KEY publish sign
  refused "another key" 'does not belong to' release_with_test_keys offline --key "$TEST/keys/other.key" publish sign
  expect "repositories after these attempts" "$(published_repositories)" ""
  release_with_test_keys offline publish
  expect_like "repositories after the publication" "$(published_repositories)" redtier/operator
  refused "the same version again" 'never replaced' release_with_test_keys offline publish
}

# Replaces the function of dev/e2e, which would query the cluster of the caller's kubeconfig.
untrue() {
  printf '    FAILED: %s\n' "$*" >&2
  [ -z "${PULL_REDTIER_IMAGES:-}" ] || real_kubectl cluster-info dump --all-namespaces --output-directory "$TEST/diagnostics" >&2 || :
  exit 1
}
