# shellcheck shell=bash
# The stages signatures and contents, which inspect the published release. Sourced by suite.sh.

LIBRARIES=(redtier-{runtime,testkit,testkit-yaml,spring-boot-starter,spring-boot-starter-test,quarkus,quarkus-deployment})

# verify VERB KEY ARGUMENT...
verify() { as_user cosign "$1" --key "$2" --insecure-ignore-tlog "${@:3}"; }

# image_index MODULE
image_index() {
  offline curl --silent --show-error --fail "http://$REGISTRY_ADDRESS/v2/redtier/$1/manifests/$VERSION" \
    --header 'Accept: application/vnd.oci.image.index.v1+json, application/vnd.docker.distribution.manifest.list.v2+json'
}

# library_file ARTIFACT SUFFIX
library_file() { echo "maven/io/redtier/$1/$VERSION/$1-$VERSION$2"; }

check_signatures() {
  local name architecture digest file
  cp "$TEST/keys/other.pub" .
  step "The checksums are signed, and cover every file"
  expect "the published key" "$(sed -n 2p cosign.pub)" "$(sed -n 2p "$TEST/keys/cosign.pub")"
  did "cosign verify-blob" verify verify-blob cosign.pub --bundle SHA256SUMS.sigstore.json SHA256SUMS
  did "sha256sum --check" as_user sha256sum --check --strict SHA256SUMS
  expect "files without a checksum" "$(comm -23 <(ls "$RELEASE/files") <(cut -c 67- SHA256SUMS | sort) | xargs)" "SHA256SUMS SHA256SUMS.sigstore.json"
  # The test's signatures are not in the transparency log.
  did "the commands of docs/install.md" as_user bash -ec "$(sed -n '/^## Verify a release/,/^## /p' "$ROOT/docs/install.md" \
    | sed -nE -e "s|<registry>|$REGISTRY|; s|<version>|$VERSION|" -e 's/^cosign .*/& --insecure-ignore-tlog/p' -e '/^sha256sum /p')"
  expect_like "their result" "$(grep -x "redtier.yaml: OK" <<<"$OUT")" OK
  echo >>SHA256SUMS
  refused "changed checksums" 'rror' verify verify-blob cosign.pub --bundle SHA256SUMS.sigstore.json SHA256SUMS

  step "The images and charts are signed"
  for name in "${IMAGE_MODULES[@]}" "${RELEASE_CHARTS[@]/#/charts/}"; do did "$name" verify verify cosign.pub "$REGISTRY/$name:$VERSION"; done
  refused "another key" 'rror' verify verify other.pub "$REGISTRY/operator:$VERSION"

  step "The image of each architecture has a signed SBOM"
  for name in "${IMAGE_MODULES[@]}"; do
    for architecture in "${RELEASE_ARCHITECTURES[@]}"; do
      digest=$(image_index "$name" | jq -r --arg wanted "$architecture" '.manifests[] | select(.platform.architecture == $wanted).digest')
      verify verify-attestation cosign.pub --type cyclonedx "$REGISTRY/$name@$digest" >attestations 2>errors || untrue "$(cat errors)"
      expect "the SBOM of $name for $architecture" "$(jq -sr '.[0].payload | @base64d | fromjson.predicate.serialNumber' attestations)" \
        "$(jq -er .serialNumber "$name-$VERSION-linux-$architecture.cdx.json")"
    done
  done

  step "Every file for Maven Central is signed"
  unzip -q "redtier-maven-$VERSION.zip" -d maven
  for name in "${LIBRARIES[@]}"; do
    for file in .pom .jar -sources.jar -javadoc.jar -cyclonedx.json; do
      file=$(library_file "$name" "$file")
      gpgv --keyring "$TEST/keys/gpg.pub" "$file.asc" "$file" 2>errors || untrue "$file: $(cat errors)"
      [[ $(sha1sum <"$file") == "$(cat "$file.sha1")"* && -s $file.md5 ]] || untrue "$file has no valid checksums"
    done
    seen "$name"
  done
}

# expect_component SBOM PURL: the package URL is a regular expression.
expect_component() {
  jq -e --arg purl "^$2" 'any(.components[].purl // empty; test($purl))' "$1" >/dev/null || untrue "$1 does not list $2"
  seen "$1 lists $2"
}

check_contents() {
  check_library_contents
  step "The SBOMs list dependencies, including the shaded ones"
  expect_component "redtier-runtime-$VERSION.cdx.json" pkg:maven/redis.clients/jedis@
  expect_component "operator-$VERSION-linux-amd64.cdx.json" pkg:maven/io.quarkus/quarkus-core@
  expect_component "sidecar-$VERSION-linux-arm64.cdx.json" pkg:maven/io.netty/netty-codec-http@
  expect_component "sidecar-$VERSION-linux-arm64.cdx.json" pkg:maven/redis.clients/jedis@
  expect_component "sidecar-$VERSION-linux-arm64.cdx.json" pkg:maven/io.opentelemetry/opentelemetry-api@
  expect_component "operator-$VERSION-linux-amd64.cdx.json" pkg:maven/io.redtier/redtier-runtime@
  expect_component "kubectl-redtier-$VERSION.cdx.json" pkg:maven/info.picocli/picocli@

  step "The Kustomize base and the manifest have the same objects, and no key"
  tar xzf "redtier-kustomize-$VERSION.tar.gz"
  did "kubectl kustomize" as_user kubectl kustomize kustomize/operator
  expect "kinds" "$(sed -n 's/^kind: //p' <<<"$OUT" | sort | xargs)" "$(sed -n 's/^kind: //p' redtier.yaml | sort | xargs)"
  expect "lines with a key" "$(matching -c '^ *tls\.key:' redtier.yaml)" 0
  check_schemas
}

check_library_contents() {
  local name element
  step "The libraries have what Maven Central requires"
  unzip -q "redtier-maven-$VERSION.zip" -d maven
  expect "artifacts" "$(cd maven/io/redtier && printf '%s\n' * | sort | xargs)" "$(printf '%s\n' "${LIBRARIES[@]}" | sort | xargs)"
  for name in "${LIBRARIES[@]}"; do
    for element in '<name>' '<description>' '^  <url>https://example.com/redtier<' '<licenses>' '<developers>' '<connection>scm:git:https:'; do
      grep -q "$element" "$(library_file "$name" .pom)" || untrue "the POM of $name lacks $element"
    done
    ! grep -E '<parent>|SNAPSHOT|\$\{' "$(library_file "$name" .pom)" || untrue "the POM of $name depends on something that is not published"
    unzip -l "$(library_file "$name" .jar)" META-INF/LICENSE >/dev/null || untrue "$name has no license"
    unzip -l "$(library_file "$name" -sources.jar)" 'io/redtier/*.java' >/dev/null || untrue "$name has no sources"
    unzip -l "$(library_file "$name" -javadoc.jar)" 'io/redtier/*.html' >/dev/null || untrue "$name has no Javadoc"
    seen "$name"
  done
  check_library_resources
}

# Without its resources, a starter or an extension is silently inactive.
check_library_resources() {
  local module name file
  for module in ${LIBRARY_MODULES//,/ }; do
    name=$(sed -n 's|^  <artifactId>\(.*\)</artifactId>$|\1|p' "$ROOT/$module/pom.xml")
    [ -d "$ROOT/$module/src/main/resources" ] || continue
    unzip -Z1 "$(library_file "$name" .jar)" >entries
    while read -r file; do
      grep -qxF "$file" entries || untrue "$name lacks the resource $file"
    done < <(find "$ROOT/$module/src/main/resources" -type f -printf '%P\n')
  done
}

check_schemas() {
  local file object count=0
  step "The JSON schemas accept the examples, and reject a misspelled field"
  tar xzf "redtier-schemas-$VERSION.tar.gz"
  mkdir examples
  for file in "$ROOT"/crds/examples/*.yaml; do
    while read -r object; do
      count=$((count + 1))
      file=examples/$(jq -r '"\(.kind | ascii_downcase)_\(.apiVersion | ltrimstr("redtier.io/"))"' <<<"$object")
      mkdir -p "$file" && echo "$object" >"$file/$count.json"
    done < <(as_user kubectl patch --local --filename - --type merge --patch '{}' --output json <"$file" \
      | jq -c 'select(.apiVersion | startswith("redtier.io/"))')
  done
  [ "$count" -gt 0 ] || untrue "no example was read"
  for file in examples/*; do
    local instances=("$file"/*.json)
    did "${#instances[@]} of ${file#*/}" /usr/bin/jsonschema "${instances[@]/#/--instance=}" "schemas/redtier.io/${file#*/}.json"
  done
  echo '{"apiVersion": "redtier.io/v1", "kind": "RedisCluster", "spec": {"replicaz": 2}}' >misspelled.json
  refused "replicaz" "'replicaz' was unexpected" /usr/bin/jsonschema --error-format '{error.message} ' --instance misspelled.json \
    schemas/redtier.io/rediscluster_v1.json
}
