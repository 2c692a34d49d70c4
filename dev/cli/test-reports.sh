# shellcheck shell=bash
# Summaries of the XML reports of Surefire and Failsafe. Sourced; expects ROOT. Checked by dev/demo/check-tests.
# Each function takes a file and reads only the reports that are newer.

ALLOWED_SKIPS=$ROOT/.ci/allowed-skips

# Prints a line per test, with fields separated by tabs: outcome, test, reason, report, and 1 for an unexpected exception.
# A second argument selects one module. The outcomes are passed, failed, disabled (by
# an annotation) and aborted (by an assumption).
test_results() {
  # shellcheck disable=SC2016
  find "$ROOT${2:+/$2}" -name '.?*' -prune -o -path '*/target/*-reports/TEST-*.xml' -newer "$1" -exec awk '
    function attribute(key) { return match($0, " " key "=\"[^\"]*\"") ? substr($0, RSTART + length(key) + 3, RLENGTH - length(key) - 4) : "" }
    function report(outcome, reason) {
      gsub(/\t/, " ", reason)
      printf "%s\t%s\t%s\t%s\t%d\n", outcome, test, reason == "" ? "no reason given" : substr(reason, 1, 500), FILENAME, $0 ~ /^ *<error/
      test = aborted = ""
    }
    # AssertJ gives its reason on the line after the exception.
    aborted { sub(/^assumption was not met due to: /, ""); report("aborted", $0) }
    /^ *<testcase / { test = attribute("classname") "." attribute("name") }
    test == "" { next }
    /^ *<(error|failure)[ >]/ { report("failed", attribute("message") == "" ? attribute("type") : attribute("message")); next }
    /^ *<skipped.*CDATA/ {
      sub(/.*CDATA\[[^ ]* ?(Assumption failed: )?/, "")
      if ($0 == "") aborted = 1; else report("aborted", $0)
      next
    }
    /^ *<skipped/ { report("disabled", attribute("message")); next }
    /^ *<testcase .*\/>$/ || /^ *<\/testcase>/ { report("passed", "") }' {} + \
    | sed -e "s/&apos;/'/g" -e 's/&quot;/"/g' -e 's/&#1[03];/ /g' -e 's/&#xa;/ /g' -e 's/&lt;/</g' -e 's/&gt;/>/g' -e 's/&amp;/\&/g'
}

# module_totals FILE MODULE: counts the tests of a module. Prints nothing if it has run none.
module_totals() {
  test_results "$1" "$2" | awk -F '\t' '{ count[$1]++ }
    END { if (NR) printf "%d passed, %d failed, %d skipped\n", count["passed"], count["failed"], count["disabled"] + count["aborted"] }'
}

# Counts all tests, in the format of Surefire.
test_totals() {
  test_results "$1" | awk -F '\t' '{ count[$1]++; errors += $5 }
    END { printf "Tests run: %d, Failures: %d, Errors: %d, Skipped: %d\n", NR, count["failed"] - errors, errors, count["disabled"] + count["aborted"] }'
}

# Names each failed test, its message and the file with its output.
failed_tests() {
  test_results "$1" | awk -F '\t' '$1 == "failed" {
    output = $4; sub(/\/TEST-/, "/", output); sub(/\.xml$/, "-output.txt", output)
    printf "failed: %s: %s\n  its output: %s\n", $2, $3, output }'
}

# Counts the slow tests, and the other skipped tests by their most frequent reasons, in at most three lines.
skipped_tests() {
  local list=target/skipped-tests.txt
  mkdir -p "$ROOT/target"
  test_results "$1" | awk -F '\t' '$1 == "disabled" || $1 == "aborted" { sub(/.* ==> /, "", $3); print $2 "\t" $3 }' >"$ROOT/$list"
  cut -f 2 "$ROOT/$list" | sed 's/;.*//' | sort | uniq -c | LC_ALL=C sort -k 1,1rn -k 2 | awk -v list="$list" '
    { count = $1; sub(/^ *[0-9]+ /, "") }
    $0 == "slow" { print "skipped: " count " slow, which ./redtier test --parts runs"; next }
    { others += count }
    ++reasons <= 4 { text = text (reasons > 1 ? "; " : "") substr($0, 1, 60) " (" count ")" }
    END {
      if (others) print "skipped: " others " for other reasons: " text (reasons > 4 ? "; and more" : "")
      if (NR) print "skipped: " list " lists each test with its reason"
    }'
}

# Fails if an assumption skipped a test for a reason that ALLOWED_SKIPS does not list.
check_skips() {
  test_results "$1" | awk -F '\t' -v list="${ALLOWED_SKIPS#"$ROOT"/}" '
    FILENAME != "-" { if ($0 !~ /^(#|$)/) allowed[$0]; next }
    $1 == "aborted" {
      for (reason in allowed) if (index($3, reason)) next
      printf "failed: %s was skipped: %s\n  Install what it needs, or add the reason to %s.\n", $2, $3, list
      status = 1
    }
    END { exit status }' "$ALLOWED_SKIPS" -
}

any_test_ran() { [ "$(test_results "$1" | grep -cE '^(passed|failed)')" != 0 ]; }
