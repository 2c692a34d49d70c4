# shellcheck shell=bash
# Packs parts into the jobs of the nightly workflow. Sourced; expects ROOT, tools.sh and test-parts.sh. Checked by dev/cli/check-parts.

# The minutes of parts in a job.
JOB_MINUTES=120
# dev/cli/run-job stops a part after this time.
PART_LIMIT_MINUTES=${PART_LIMIT_MINUTES:-90}

# part_setup NAME: prints what the part needs of its runner. Only parts with the same setup share a job.
part_setup() {
  case $1 in
    real-api) echo api-server ;;
    kubernetes-*) echo kind ;;
    # Network faults, containers and CPU quotas need root.
    chaos-* | oldest-kubernetes | three-nodes) echo root ;;
    scenario-*) grep -qsE 'containers_obstacle|^# Performed by .*, as root' "$ROOT/dev/demo/stories/${1#scenario-}" && echo root || echo plain ;;
    *) echo plain ;;
  esac
}

# part_runs: reads lines of all_parts, and prints each preceded by its setup and the Java version.
part_runs() {
  local name arguments setup
  while read -r name arguments; do
    setup=$(part_setup "$name")
    echo "$setup $JAVA_RELEASE $name $arguments"
  done
}

# timed_runs RECORDS: reads lines of part_runs, and replaces the arguments with the minutes of the latest pass, or the estimate.
# Records are matched by arguments, because a name such as chaos-2 stays when its members change. A failed run may have ended early.
timed_runs() {
  PART_LINES=$(estimated_parts) awk -v records="$1" '
    BEGIN {
      for (i = split(ENVIRON["PART_LINES"], line, "\n"); i > 0; i--) { split(line[i], word, " "); estimate[word[2]] = word[1] }
      while ((getline record <records) > 0) {
        split(record, field, "\t")
        key = field[6] " " field[7]
        if (field[3] == "passed" && field[5] ~ /^[0-9]+$/ && field[1] >= time[key]) { time[key] = field[1]; seconds[key] = field[5] }
      }
    }
    {
      key = $2
      for (i = 4; i <= NF; i++) key = key " " $i
      print $1, $2, $3, int(((key in seconds ? seconds[key] : estimate[$3] * 60) + 59) / 60)
    }'
}

# plan_jobs RECORDS: reads lines of all_parts, and prints a line for each job: minutes, name, setup, Java version and parts.
plan_jobs() {
  local runs setup java
  runs=$(part_runs | timed_runs "$1" | LC_ALL=C sort -k 4,4nr -k 3,3)
  cut -d ' ' -f 1,2 <<<"$runs" | LC_ALL=C sort -u | while read -r setup java; do
    sed -n "s/^$setup $java //p" <<<"$runs" | pack "java-$java-$setup" "$setup $java" ' ' "$JOB_MINUTES"
  done
}
