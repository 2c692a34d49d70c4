# shellcheck shell=bash
# ./redtier docs. Sourced; expects ROOT, STATE, tools.sh, build.sh and node-packages.sh.

MERMAID_VERSION=11.12.2
MERMAID_SHA256=c4ab1840638b1735135090c667382e89cc353b46b56761514a3d0a8a80963832
JAVADOC_MODULES=.,dev/testredis,runtime,testkit,spring/starter,spring/starter-test,quarkus/runtime

docs() {
  local action=serve port=8000 javadoc=yes
  case "${1:-}" in build | check) action=$1 && shift ;; esac
  while [ $# -gt 0 ]; do
    if [ "$1" = --no-javadoc ]; then
      javadoc=
    elif [[ "$action $1 ${2:-}" =~ ^serve\ --port\ [1-9][0-9]{0,4}$ ]] && [ "$2" -le 65535 ]; then
      port=$2
      shift
    else
      usage_error "docs: '$*'; use build, check or --port with a number from 1 to 65535, and optionally --no-javadoc"
    fi
    shift
  done
  mkdir -p "$TOOLS"
  ensure_programs git:git
  ensure_mkdocs
  ensure_mermaid
  export DOCS_MERMAID=$TOOLS/mermaid-$MERMAID_VERSION DOCS_JAVADOC=
  if [ -n "$javadoc" ]; then
    ensure_jdk
    DOCS_JAVADOC=$ROOT/target/reports/apidocs
    progress "built the Javadoc" build_javadoc
  fi
  cd "$ROOT" || return
  [ "$action" != serve ] || exec "$MKDOCS" serve --dev-addr "127.0.0.1:$port"
  "$MKDOCS" build --strict
  [ "$action" = check ] || return 0
  ensure_programs chromium:chromium
  ensure_packages site-check "$ROOT/dev/site/check/package.json"
  NODE_PATH=$TOOLS/site-check/node_modules node dev/site/check/check.js "$(command -v chromium)" target/site target/site-check
}

# The release profile lists the public packages.
build_javadoc() {
  cd "$ROOT" && exec ./mvnw -B -ntp -Prelease -pl "$JAVADOC_MODULES" javadoc:aggregate \
    -DskipExtensionValidation=true -Dspotless.check.skip=true -Dlint.skip -Dmaven.javadoc.disableNoFonts=true \
    -Ddoctitle='Redtier Java API' -Dwindowtitle='Redtier Java API'
}

# The MkDocs of Debian 12 cannot check anchors. That of Debian 13 runs with its own Python and loader, on older systems too.
ensure_mkdocs() {
  [ -z "${MKDOCS:-}" ] || return 0
  MKDOCS=$TOOLS/mkdocs/mkdocs
  [ ! -x "$MKDOCS" ] || return 0
  say "Fetching MkDocs Material (Debian trixie)"
  unpack_packages --with-dependencies mkdocs trixie mkdocs mkdocs-material python3-markdown-it \
    || die "docs: MkDocs could not be fetched; install mkdocs-material 9.6 and markdown-it-py, and set MKDOCS to the path of mkdocs."
  cat >"$MKDOCS" <<'PROGRAM'
#!/bin/sh
root=${0%/*}
lib=$(echo "$root"/usr/lib/*-linux-gnu)
export PYTHONHOME="$root/usr" PYTHONPATH="$root/usr/lib/python3/dist-packages" PYTHONPYCACHEPREFIX="$root/cache" PYTHONUTF8=1
exec "$lib"/ld-linux-*.so.* --library-path "$lib" "$root/usr/bin/python3" -S -m mkdocs "$@"
PROGRAM
  chmod +x "$MKDOCS"
}

# The bundle contains Mermaid's dependencies, so npm installs nothing.
ensure_mermaid() {
  local dir=$TOOLS/mermaid-$MERMAID_VERSION work=$TOOLS/.fetch-mermaid
  [ ! -d "$dir" ] || return 0
  ensure_programs npm:npm
  say "Fetching Mermaid $MERMAID_VERSION (npm)"
  rm -rf "$work" && mkdir -p "$work/files"
  (cd "$work" && npm pack --silent "mermaid@$MERMAID_VERSION" >/dev/null \
    && sha256sum --quiet -c - <<<"$MERMAID_SHA256  mermaid-$MERMAID_VERSION.tgz" \
    && tar xzf ./*.tgz -C files --transform 's|.*/||' package/dist/mermaid.min.js package/LICENSE) \
    || die "docs: could not fetch mermaid@$MERMAID_VERSION (sha256 $MERMAID_SHA256) with npm; put its mermaid.min.js into $dir."
  mv "$work/files" "$dir"
  rm -rf "$work"
}
