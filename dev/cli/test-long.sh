# shellcheck shell=bash
# ./redtier test --parts: runs the parts of the long runs, records them, and resumes.
# Sourced; expects ROOT, STATE, tools.sh, servers.sh and test-parts.sh. Checked by dev/cli/check-parts.

# shellcheck source=dev/cli/test-jobs.sh
. "$ROOT/dev/cli/test-jobs.sh"
# shellcheck source=dev/cli/test-logs.sh
. "$ROOT/dev/cli/test-logs.sh"

PARTS=${STATE:?}/parts
# A line for each finished part, with fields separated by tabs: time, part, outcome, commit, seconds, Java version, arguments.
PART_RECORDS=$PARTS/records.tsv

# test_parts [--list | --names | --jobs | --tables] [--since REVISION] [--kind] [NAME...]
test_parts() {
  local action=run_parts since=HEAD kind='' names=() parts
  while [ $# -gt 0 ]; do
    case $1 in
      --list) action=list_parts ;;
      --names) action=name_parts ;;
      --jobs) action=list_jobs ;;
      --tables) action=write_part_tables ;;
      --kind) kind=yes ;;
      --since)
        since=${2:-}
        git -C "$ROOT" merge-base --is-ancestor "$since" HEAD 2>/dev/null \
          || usage_error "test --parts: --since '$since' is not a commit in the history of HEAD; use one that git log shows"
        shift
        ;;
      -*) usage_error "test --parts: unknown option '$1'; use --list, --names, --jobs, --tables, --since REVISION or --kind" ;;
      *) names+=("$1") ;;
    esac
    shift
  done
  parts=$(select_parts "${names[@]}") \
    || usage_error "test --parts: '${names[*]}' contains an unknown part; ./redtier test --parts --list shows the parts"
  [ -z "$kind" ] || parts=$(sed '/^kubernetes-/s/--kubernetes/& --kind/' <<<"$parts")
  if [[ $action == name_parts || $action == list_jobs ]]; then
    "$action" "$parts"
    return
  fi
  ensure_jdk
  PART_JAVA=$("${JAVA_HOME:+$JAVA_HOME/bin/}java" -version 2>&1 | sed -n 's/.* version "\([0-9]*\).*/\1/p')
  PART_COMMITS=$(git -C "$ROOT" rev-parse "$since^{commit}" && git -C "$ROOT" rev-list --ancestry-path "$since..HEAD")
  # What passed on HEAD says nothing about uncommitted changes.
  [[ $since != HEAD || $(current_commit) != *+ ]] || PART_COMMITS=''
  mkdir -p "$PARTS"
  touch "$PART_RECORDS"
  "$action" "$parts"
}

# Prints the commit, followed by a plus sign if files differ from it.
current_commit() {
  echo "$(git -C "$ROOT" rev-parse HEAD)$([ -z "$(git -C "$ROOT" status --porcelain)" ] || echo +)"
}

# part_state ARGUMENTS: prints the outcome, commit and duration of the latest run that counts, or "pending".
part_state() {
  awk -F '\t' -v arguments="$1" -v java="$PART_JAVA" -v commits=" ${PART_COMMITS//$'\n'/ } " '
    $7 == arguments && $6 == java && index(commits, " " $4 " ") { state = sprintf("%s on %.8s in %d min %d s", $3, $4, $5 / 60, $5 % 60) }
    END { print state == "" ? "pending" : state }' "$PART_RECORDS"
}

name_parts() { cut -d ' ' -f 1 <<<"$1"; }

list_jobs() { plan_jobs "$PART_RECORDS" <<<"$1"; }

list_parts() {
  local name arguments
  while read -r name arguments; do
    printf '%-24s %-36s ./redtier %s\n' "$name" "$(part_state "$arguments")" "$arguments"
  done <<<"$1"
}

run_parts() {
  local part parts name arguments state failed=()
  mapfile -t parts <<<"$1"
  trap 'keep_interrupted_parts; exit 130' INT TERM
  for part in "${parts[@]}"; do
    read -r name arguments <<<"$part"
    state=$(part_state "$arguments")
    if [[ $state == passed* ]]; then
      say "== $name already $state"
    else
      record_part "$name" "$arguments" || failed+=("$name")
    fi
  done
  [ ${#failed[@]} = 0 ] || die "test --parts: failed: ${failed[*]}. The logs are in $PARTS/failed. Run the command again to repeat these parts."
  say "All ${#parts[@]} parts passed."
}

# record_part NAME ARGUMENTS: runs a part. An interrupted part leaves no record.
record_part() {
  local begin=$SECONDS commit outcome=passed seconds table
  commit=$(current_commit)
  say "== $1: ./redtier $2"
  rm -f "$ROOT"/operator/target/{resilience,versions}.jsonl "$PARTS/$1".*.jsonl
  start_part_logs "$1"
  run_part "$1" "$2" 2>&1 | tee "$PARTS/$1.log" || outcome=failed
  seconds=$((SECONDS - begin))
  keep_part_logs "$1" "$outcome"
  for table in resilience versions; do
    [ ! -f "$ROOT/operator/target/$table.jsonl" ] || cp "$ROOT/operator/target/$table.jsonl" "$PARTS/$1.$table.jsonl"
  done
  [ "$(current_commit)" = "$commit" ] || commit=${commit%+}+
  printf '%s\t%s\t%s\t%s\t%s\t%s\t%s\n' "$(date -u +%FT%TZ)" "$1" "$outcome" "$commit" "$seconds" "$PART_JAVA" "$2" >>"$PART_RECORDS"
  say "== $1 $outcome on ${commit:0:8} with Java $PART_JAVA in $((seconds / 60)) min $((seconds % 60)) s"
  [[ $commit != *+ ]] || say "Files differ from that commit, so the next run repeats this part."
  [ "$seconds" -le 1800 ] || say "The part took more than 30 minutes; raise the estimates of its tests with @Slow(minutes = N)."
  [ "$outcome" = passed ]
}

# run_part NAME ARGUMENTS
run_part() {
  local arguments
  read -ra arguments <<<"$2"
  case $1 in
    versions-* | chaos-redis-* | chaos-valkey-*) require_test_servers "$1" ;;
    real-api)
      # The programs of the real cluster, if no API server is configured.
      [[ -n ${KUBEBUILDER_ASSETS:-}${KUBECONFIG:-} || ! -x $TOOLS/kubernetes/bin/etcd ]] || export KUBEBUILDER_ASSETS=$TOOLS/kubernetes/bin
      ;;
  esac
  "$ROOT/redtier" "${arguments[@]}"
}

# Writes the tables of the selected groups, chaos and versions, from the results of their parts.
write_part_tables() {
  local group table name arguments written=''
  for group in chaos:resilience versions:versions; do
    table=${group#*:} group=${group%:*}
    grep -q "^$group-" <<<"$1" || continue
    while read -r name arguments; do
      [[ $(part_state "$arguments") == passed* ]] \
        || die "test --parts --tables: $name has not passed; run ./redtier test --parts $group, or name an earlier commit with --since."
      [ ! -f "$PARTS/$name.$table.jsonl" ] || cat "$PARTS/$name.$table.jsonl"
    done < <(select_parts "$group") >"$PARTS/table.jsonl"
    mkdir -p "$ROOT/operator/target"
    mv "$PARTS/table.jsonl" "$ROOT/operator/target/$table.jsonl"
    write_table "$table"
    written=yes
  done
  [ -n "$written" ] || usage_error "test --parts --tables: only the parts chaos and versions have tables"
}

# write_table resilience|versions: updates those tables of dev/test-results.md from the results in operator/target.
write_table() {
  (cd "$ROOT" && ./mvnw -q -B -ntp -pl operator -am package -Dquarkus.build.skip -Djapicmp.skip "-Dtest=${1^}TableTest" \
    -Dsurefire.failIfNoSpecifiedTests=false "-D$1.update")
  say "Wrote the $1 tables of dev/test-results.md"
}
