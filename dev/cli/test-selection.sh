# shellcheck shell=bash
# Finds tests and scenarios that no workflow runs. Sourced; expects ROOT, tools.sh, test-parts.sh and test-jobs.sh.
# Checked by dev/cli/check-parts.

# project_files FIND_ARGUMENT...
project_files() {
  (cd "$ROOT" && find . \( -name '.?*' -o -name target -o -name node_modules \) -prune -o -type f "$@" -printf '%P\n')
}

# Prints a line for each test, case or scenario that the nightly workflow would leave out.
unselected() {
  local parts jobs setup tests workflow=.github/workflows/nightly.yml file
  parts=$(all_parts)
  mapfile -t tests < <(project_files -path '*/src/test/*.java')
  grep -qE 'redtier test --parts --jobs --kind *\|' "$ROOT/$workflow" && grep -qE 'dev/cli/run-job [^ ]+ "[$]\{parts\[@]}"$' "$ROOT/$workflow" \
    || echo "$workflow: does not run all parts; build its matrix from ./redtier test --parts --jobs --kind"
  grep -qE 'java-version: .*matrix\.job\.java' "$ROOT/$workflow" \
    || echo "$workflow: ignores the Java versions of the jobs; install matrix.job.java"
  jobs=$(plan_jobs /dev/null <<<"$parts")
  cut -d ' ' -f 3 <<<"$jobs" | sort -u | while read -r setup; do
    [ "$setup" = plain ] || grep -qF "matrix.job.setup == '$setup'" "$ROOT/$workflow" \
      || echo "$workflow: does not provide the setup $setup; add a step for it"
  done
  # From here on, only the parts count that a job runs on the Java version of the images.
  parts=$(awk -v java="$JAVA_RELEASE" 'NR == FNR { if ($4 == java) for (i = 5; i <= NF; i++) planned[$i]; next } $1 in planned' \
    <(echo "$jobs") - <<<"$parts")
  for file in $(project_files \( -path './dev/demo/stories/*' -o -path './dev/kubernetes/cases/*' \)); do
    case $file in
      dev/demo/*) grep -qE " demo --script ${file#dev/demo/stories/}\$" <<<"$parts" ;;
      *) grep -qE " test --kubernetes( .*)? ${file#dev/kubernetes/cases/}( |\$)" <<<"$parts" ;;
    esac || echo "$file: no part runs it; move it directly into the directory of the scenarios or cases"
  done
  # shellcheck disable=SC2016
  (cd "$ROOT" && PART_LINES=$parts REAL_API=$(classes_of real-api) awk '
    BEGIN {
      for (i = split(ENVIRON["PART_LINES"], line, "\n"); i > 0; i--) {
        split(line[i], word, " ")
        if (word[3] == "--real-api") word[3] = ENVIRON["REAL_API"]
        if (word[5] == "--unit") unit[word[4]]
        else if (word[3] == "--modules") { for (j = split(word[4], member, ","); j > 0; j--) whole[member[j]] }
        else if (word[2] == "test") for (j = split(word[3], member, ","); j > 0; j--) named[member[j]]
      }
    }
    function report() {
      if (uses && !needs && class ~ /IT$/) print file ": uses another server than Redis 7.0; add @NeedsServers"
      if (!tests || abstract) return
      if (class !~ /(Test|IT)$/) print file ": Maven does not select this class; end its name with Test or IT"
      else if (!(module in whole || class ~ /Test$/ && module in unit || class in named))
        print file ": no part runs it; add its module to the default modules of pom.xml"
    }
    FNR == 1 {
      report()
      file = module = class = FILENAME
      sub(/\/src\/test\/.*/, "", module)
      gsub(/.*\/|\.java$/, "", class)
      tests = abstract = uses = needs = 0
    }
    /^ *@(Test|ParameterizedTest|RepeatedTest|TestFactory|Property|Example|ArchTest)($|[ (])/ { tests = 1 }
    /^(public )?(abstract class|interface) / { abstract = 1 }
    /ServerLine\.(VALKEY|REDIS_[89]|values)|ServerLine [a-z]|ServerLine#|\.others\(\)/ { uses = 1 }
    /^ *@NeedsServers/ { needs = 1 }
    # All workflows run on Linux.
    /^ *@EnabledOnOs\(OS\.LINUX\)$/ { next }
    # Two methods are not tests, but write the tables of the manual.
    /^ *@(Disabled|Enabled)|"chaos\.tier"/ && !/named = "(resilience|versions)\.update"/ {
      print file ":" FNR ": no workflow knows this condition; use @Slow, @NeedsServers, Tier or an assumption"
    }
    END { report() }' "${tests[@]}")
}
