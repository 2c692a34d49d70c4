# shellcheck shell=bash
# ./redtier lint. Sourced; expects ROOT, tools.sh, help.sh, test-changed.sh and test-maven.sh.

# shellcheck source=dev/lint/install.sh
. "$ROOT/dev/lint/install.sh"

lint() {
  local log=$ROOT/target/lint.log module scripts status=0
  [ $# = 0 ] || usage_error "lint takes no arguments; dev/lint/run FILE checks a single script"
  ensure_jdk
  [ "$(java_major "$(jdk_home)/bin/java")" = "$JAVA_RELEASE" ] \
    || die "lint: Error Prone and the formatter do not run on this JDK; set JAVA_HOME to a JDK $JAVA_RELEASE."
  ensure_linters
  cd "$ROOT" || return
  mkdir -p target
  say "Linting Java and the scripts. Maven's output is in $log."
  (dev/lint/check && dev/lint/run) &
  scripts=$!
  # Error Prone sees only what javac compiles, and other commands compile without it.
  for module in $(all_modules) dev/test-order; do
    rm -rf "$module"/target/{classes,test-classes,maven-status}
  done
  # Not the phase test-compile: other modules use the library's shaded jar.
  if MAVEN_OPTS=${MAVEN_OPTS:--XX:+UseSerialGC} ./mvnw -B -ntp -T3 --fail-at-end -Ptest-order spotless:check package -DskipTests -Dquarkus.build.skip \
    >"$log" 2>&1; then
    say "lint: no findings of Error Prone, javac and Spotless ($SECONDS s)"
  else
    maven_errors "$log" >&2
    status=1
  fi
  wait "$scripts" && return "$status"
}
