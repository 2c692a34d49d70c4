# shellcheck shell=bash
# Runs Maven for ./redtier test, and prints a line for each module. Sourced; expects ROOT, tools.sh and test-reports.sh.
# Checked by dev/demo/check-tests.

MAVEN_LOG=$ROOT/target/test.log

# test_with_maven START_FILE ARGUMENT...
test_with_maven() {
  local maven=("$ROOT/mvnw" -B -ntp -Dlint.skip -Dspotless.check.skip) status=0
  mkdir -p "$ROOT/target"
  say "Packaging the modules. Maven's output is in $MAVEN_LOG."
  {
    "${maven[@]}" -q -Ptest-order -pl dev/test-order compile \
      && "${maven[@]}" "-Dmaven.ext.class.path=$ROOT/dev/test-order/target/classes" --builder tests-last "${@:2}"
  } 2>&1 | tee "$MAVEN_LOG" | show_modules "$1" || status=$?
  [ "$status" = 0 ] || maven_errors "$MAVEN_LOG" >&2
  return "$status"
}

# show_modules START_FILE: reads Maven's output.
show_modules() {
  local begin=$SECONDS line outcome seconds module totals
  while IFS= read -r line; do
    [[ $line == *'[INFO] tests-last: '* ]] || continue
    read -r outcome seconds module <<<"${line##*tests-last: }"
    if [ "$outcome" = packaged ]; then
      say "Packaged in $((SECONDS - begin)) s. Testing the modules, the longest first."
    elif [ -n "$module" ]; then
      totals=$(module_totals "$1" "$module")
      [[ $outcome == ok && -z $totals ]] || printf '  %-6s %-24s %4d s  %s\n' "$outcome" "$module" "$seconds" "$totals"
    fi
  done
}

# maven_errors LOG: prints why a build has failed, without Maven's general advice.
maven_errors() {
  if ! grep -aq '^\[INFO\] BUILD FAILURE' "$1"; then
    tail -n 25 "$1"
    return
  fi
  awk '/^\[INFO\] BUILD FAILURE/ { summary = 1 }
    /^\[ERROR\] To see the full stack trace/ { exit }
    /^\[ERROR\]( *$| See | -> |[ \t]+at )/ { next }
    (summary && /^\[ERROR\]/ || /^\[WARNING\] .*\.java:\[/) && ++lines <= 60 { print substr($0, 1, 400) }' "$1"
}
