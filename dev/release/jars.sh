# shellcheck shell=bash
# The stages libraries and programs, which run Maven. Sourced by release.sh.

LIBRARY_MODULES=runtime,testkit,testkit-yaml,spring/starter,spring/starter-test,quarkus/runtime,quarkus/deployment

# release_maven ARGUMENT...: tests and linters are left to the checks that precede a release.
release_maven() {
  cd "$SOURCE" && exec ./mvnw -B -ntp -Dmaven.test.skip=true -Dspotless.check.skip=true -Dlint.skip \
    "-Drepository.address=$SOURCE_URL" "$@"
}

release_libraries() {
  rm -rf "$RELEASE/maven"
  progress "built and signed the libraries" release_maven -Prelease -pl "$LIBRARY_MODULES,!:redtier-parent" -am deploy -Dmaven.install.skip=true \
    "-DaltDeploymentRepository=release::file:$RELEASE/maven"
  # These jars are empty, and only the build's own modules depend on them.
  find "$RELEASE/maven" -name "*-$VERSION-tests.jar*" -delete
}

# Also writes target/bom.json, with the Maven coordinates of every jar in the programs.
release_programs() {
  local cyclonedx
  cyclonedx=$(sed -n 's|.*<cyclonedx-plugin.version>\(.*\)</.*|\1|p' "$SOURCE/pom.xml")
  progress "built the operator, the sidecar, the sample app and the plugin" \
    release_maven -pl operator,sidecar-image,sample-app,plugin -am package \
    "org.cyclonedx:cyclonedx-maven-plugin:$cyclonedx:makeAggregateBom" -DoutputFormat=json -Dcyclonedx.skipNotDeployed=false
}
