# shellcheck shell=bash disable=SC2153
# ./redtier release: the options and the order of the stages. Sourced; expects ROOT, STATE and the files of dev/cli.

# shellcheck source=dev/release/source.sh
. "$ROOT/dev/release/source.sh"
# shellcheck source=dev/release/clients.sh
. "$ROOT/dev/release/clients.sh"
# shellcheck source=dev/release/jars.sh
. "$ROOT/dev/release/jars.sh"
# shellcheck source=dev/release/images.sh
. "$ROOT/dev/release/images.sh"
# shellcheck source=dev/release/files.sh
. "$ROOT/dev/release/files.sh"
# shellcheck source=dev/release/publish.sh
. "$ROOT/dev/release/publish.sh"

BUILD_STAGES=(source charts clients libraries programs images files sboms)
RELEASE_STAGES=("${BUILD_STAGES[@]}" publish sign)
COSIGN_VERSION=3
SYFT_VERSION=1

release() {
  local stage stages=()
  read_release_options "$@"
  RELEASE=$STATE/release/$VERSION
  SOURCE=$RELEASE/source FILES=$RELEASE/files
  check_release_order
  mkdir -p "$STATE/release"
  exec 9>"$RELEASE.lock"
  flock -n 9 || die "release $VERSION is already running from this checkout; wait until it has finished."
  check_release_needs
  if needs_signing_key; then check_signing_key; fi
  if is_among publish "${stages[@]}"; then prepare_publication; fi
  for stage in "${stages[@]}"; do
    forget_stages_from "$stage"
    "release_$stage"
    release_settings >"$RELEASE/done/$stage"
  done
  say "Release $VERSION: finished ${stages[*]}. The files are in $FILES."
}

# Sets the release's settings, and the caller's array stages.
read_release_options() {
  local stage wanted=()
  VERSION=${1:-} REGISTRY='' SOURCE_URL='' SIGNING_KEY='' PUBLIC_KEY='' RELEASE_BASE=$IMAGE_BASE ALLOW_DIRTY='' TRANSPARENCY_LOG=''
  [[ $VERSION =~ ^(0|[1-9][0-9]*)(\.(0|[1-9][0-9]*)){2}(-[0-9A-Za-z]+([.-][0-9A-Za-z]+)*)?$ && $VERSION != *SNAPSHOT ]] \
    || usage_error "release: '$VERSION' is not a release version; give a version such as 1.0.0 or 1.0.0-rc.1 as the first argument"
  shift
  while [ $# -gt 0 ]; do
    case "$1" in
      --registry | --source-url | --key | --public-key | --base) [[ -n "${2:-}" && $2 != -* ]] || usage_error "release: $1 needs a value" ;;
    esac
    case "$1" in
      --registry) REGISTRY=${2%/} && shift ;;
      --source-url) SOURCE_URL=${2%/} && shift ;;
      --key) SIGNING_KEY=$2 && shift ;;
      --public-key) PUBLIC_KEY=$2 && shift ;;
      --base) RELEASE_BASE=$2 && shift ;;
      --allow-dirty) ALLOW_DIRTY=yes ;;
      --transparency-log) TRANSPARENCY_LOG=yes ;;
      build) wanted+=("${BUILD_STAGES[@]}") ;;
      *)
        is_among "$1" "${RELEASE_STAGES[@]}" || usage_error "release: '$1' is neither an option nor a stage; the stages are: ${RELEASE_STAGES[*]}"
        wanted+=("$1")
        ;;
    esac
    shift
  done
  [[ $REGISTRY =~ ^(localhost|[a-z0-9-]+(\.[a-z0-9-]+)+)(:[0-9]+)?(/[a-z0-9][a-z0-9._-]*)+$ ]] \
    || usage_error "release: --registry '$REGISTRY' is not valid; use the form registry.example.com/redtier, in lower case"
  [[ $SOURCE_URL =~ ^https://[A-Za-z0-9._~:/-]+$ ]] \
    || usage_error "release: --source-url '$SOURCE_URL' is not valid; use the form https://github.com/OWNER/REPOSITORY"
  for stage in "${RELEASE_STAGES[@]}"; do
    if [ ${#wanted[@]} = 0 ] || is_among "$stage" "${wanted[@]}"; then stages+=("$stage"); fi
  done
}

# is_among WORD CANDIDATE...
is_among() {
  local candidate
  for candidate in "${@:2}"; do [ "$candidate" != "$1" ] || return 0; done
  return 1
}

# The settings that end up inside the artifacts. All stages of a release must agree on them.
release_settings() { echo "--registry $REGISTRY --source-url $SOURCE_URL"; }

check_release_order() {
  local stage previous=
  for stage in "${RELEASE_STAGES[@]}"; do
    if [ -n "$previous" ] && is_among "$stage" "${stages[@]}" && ! is_among "$previous" "${stages[@]}"; then
      if [ ! -f "$RELEASE/done/$previous" ] || [ "$stage" != "${stages[0]}" ]; then
        die "release $VERSION: the stage $stage needs the result of the stage $previous; run $previous first."
      fi
      [ "$(cat "$RELEASE/done/$previous")" = "$(release_settings)" ] \
        || die "release $VERSION was built with $(cat "$RELEASE/done/$previous"); use these options, or start again with the stage source."
    fi
    previous=$stage
  done
}

# The results of later stages are outdated as soon as a stage starts again.
forget_stages_from() {
  local stage reached=
  for stage in "${RELEASE_STAGES[@]}"; do
    [ "$stage" != "$1" ] || reached=yes
    [ -z "$reached" ] || rm -f "$RELEASE/done/$stage"
  done
}

# A run that only publishes checks the key too, if it has one.
needs_signing_key() { is_among sign "${stages[@]}" || { is_among publish "${stages[@]}" && [ -n "$SIGNING_KEY" ]; }; }

# Reports a missing key or program before the first stage starts.
check_release_needs() {
  if is_among libraries "${stages[@]}" && [ -z "${MAVEN_GPG_KEY:-}" ]; then
    die "release: the jars need a signing key; set MAVEN_GPG_KEY to an armored private key of GnuPG, and MAVEN_GPG_PASSPHRASE."
  fi
  if needs_signing_key; then
    [[ -f $SIGNING_KEY || $SIGNING_KEY == *://* ]] \
      || die "release: --key '$SIGNING_KEY' is not a key of cosign; give the file from 'cosign generate-key-pair', env://VARIABLE or a KMS URI."
    [[ -z $PUBLIC_KEY || -f $PUBLIC_KEY ]] || die "release: --public-key '$PUBLIC_KEY' does not exist; give the file cosign.pub that users verify with."
    ensure_conda_program cosign "$COSIGN_VERSION"
  fi
  ensure_kubectl_and_helm
  local stage
  for stage in "${stages[@]}"; do
    case "$stage" in
      clients) ensure_client_tools ;;
      libraries | programs) ensure_jdk ;;
      images | publish) ensure_programs podman:podman ;;
      files) ensure_programs jq:jq zip:zip ;;
      sboms) ensure_programs podman:podman jq:jq && ensure_conda_program syft "$SYFT_VERSION" ;;
    esac
  done
}

# ensure_conda_program NAME VERSION: puts a program of conda-forge on PATH.
ensure_conda_program() {
  local prefix=$TOOLS/$1-$2
  if [ ! -x "$prefix/bin/$1" ]; then
    command -v micromamba >/dev/null || die "release: $1 comes from conda-forge, and micromamba is not on PATH; install micromamba."
    progress "installed $1 from conda-forge" micromamba create --yes --no-deps --prefix "$prefix" --override-channels --channel conda-forge "$1=$2"
  fi
  PATH=$prefix/bin:$PATH
}
