# shellcheck shell=bash
# Divides the long runs into parts, which it derives from the files. Sourced; expects ROOT and test-changed.sh.
# Checked by dev/cli/check-parts.

# The estimated minutes of tests in a part. The build takes the rest of 30 minutes.
PART_MINUTES=24

# Prints a line for each integration test class: group, module, class, estimated minutes, 1 if it is a @QuarkusTest,
# and 1 if it chooses its own servers.
# The estimate depends on what the class starts, unless the class has @Slow(minutes = N).
integration_classes() {
  local module
  for module in $(all_modules); do
    [ -d "$ROOT/$module/src/test/java" ] || continue
    # shellcheck disable=SC2016
    find "$ROOT/$module/src/test/java" -name '*IT.java' -exec awk -v module="$module" '
      function report() {
        if (class == "") return
        group = class ~ /ChaosIT$/ ? "chaos" : servers ? "versions" : class ~ /^ApiContract/ || api ? "real-api" : "full"
        print group, module, class, declared ? declared : group == "chaos" ? 4 : cluster ? 3 : module == "operator" ? 1 : 0.3, quarkus, own
      }
      FNR == 1 { report(); class = FILENAME; gsub(/.*\/|\.java$/, "", class); servers = api = cluster = quarkus = own = declared = 0 }
      /^ *@NeedsServers/ { servers = 1 }
      /ServerLine\.|MigrationRun|version: "7/ { own = 1 }
      /^@QuarkusTest/ { quarkus = 1 }
      /RealApiServer[^I]/ { api = 1 }
      module == "operator" && /@QuarkusTest|Arena|MonitoredCluster/ { cluster = 1 }
      /^ *@Slow\(minutes = / { sub(/.*= /, ""); declared += $0 }
      END { report() }' {} +
  done | LC_ALL=C sort
}

# classes_of GROUP: prints the classes of chaos, versions or real-api, separated by commas.
classes_of() {
  integration_classes | awk -v group="$1" '$1 == group { print $3 }' | paste -sd ,
}

# pack NAME COMMAND SEPARATOR [MINUTES]: reads lines of a member and its minutes, and prints numbered parts with as many members as fit,
# in the format of estimated_parts.
pack() {
  awk -v name="$1" -v command="$2" -v separator="$3" -v limit="${4:-$PART_MINUTES}" '
    {
      for (part = 1; part <= parts && minutes[part] + $2 > limit; part++);
      if (part > parts) parts = part; else members[part] = members[part] separator
      members[part] = members[part] $1
      minutes[part] += $2
    }
    END { for (part = 1; part <= parts; part++) print minutes[part], name "-" part, command, members[part] }'
}

# Prints the servers that tests know, as constants of ServerLine.
server_constants() {
  sed -n 's/^    \([A-Z]*_[0-9_]*\)(".*/\1/p' "$ROOT/dev/testredis/src/main/java/io/redtier/testredis/ServerLine.java"
}

# server_name CONSTANT: as in the name of a part.
server_name() { tr 'A-Z_' 'a-z-' <<<"$1"; }

# Prints a line for each part: its name, and the arguments of ./redtier that run it.
all_parts() { estimated_parts | cut -d ' ' -f 2-; }

# Prints the lines of all_parts, each preceded by its estimated minutes. A part that is not packed counts as a full one.
estimated_parts() {
  local classes module file server
  classes=$(integration_classes)
  # Only the operator is too large to run as a whole.
  for module in $(all_modules); do
    [[ $module == operator || ! -d $ROOT/$module/src/test ]] \
      || awk -v module="$module" '$2 == module { sum += $4 } END { print module, sum + 1 }' <<<"$classes"
  done | pack full-modules 'test --modules' ,
  echo "$PART_MINUTES full-operator-unit test --modules operator --unit"
  # As in the suites of the default run, other classes do not share a JVM with Quarkus.
  awk '$1 == "full" && $2 == "operator" && $5 { print $3, $4 }' <<<"$classes" | pack full-operator-quarkus test ,
  awk '$1 == "full" && $2 == "operator" && !$5 { print $3, $4 }' <<<"$classes" | pack full-operator test ,
  awk '$1 == "chaos" { print $3, $4 }' <<<"$classes" | pack chaos test ,
  for server in REDIS_8_8 VALKEY_9_1; do
    awk '$1 == "chaos" && !$6 { print $3, $4 }' <<<"$classes" | pack "chaos-$(server_name "$server")" test , | sed "s/$/ -Dchaos.server=$server/"
  done
  awk '$1 == "versions" && $3 != "VersionsIT" { print $3, $4 }' <<<"$classes" | pack versions test ,
  for server in $(server_constants); do
    echo "$PART_MINUTES versions-$(server_name "$server") test VersionsIT -Dversions.servers=$server"
  done
  echo "$PART_MINUTES real-api test --real-api"
  echo "$PART_MINUTES fuzz fuzz --seconds 90"
  # An upgrade case first builds an earlier release, and the shop's cases start many JVMs.
  for file in "$ROOT"/dev/kubernetes/cases/*; do
    if [[ ${file##*/} =~ ^(upgrade-from-.*|bitnami|fleet-rollout|plugin)$ ]] || grep -q '^use_release \|shop_values' "$file"; then
      echo "${file##*/} 10"
    elif [[ ${file##*/} == large-* || ${file##*/} == maintenance ]]; then
      echo "${file##*/} $PART_MINUTES"
    else
      echo "${file##*/} 3"
    fi
  done | LC_ALL=C sort | pack kubernetes 'test --kubernetes' ' '
  echo "$PART_MINUTES oldest-kubernetes test --kubernetes --oldest --nodes 1 examples install quickstart"
  echo "$PART_MINUTES three-nodes test --kubernetes --nodes 3 production"
  for file in "$ROOT"/dev/demo/stories/*; do
    echo "$PART_MINUTES scenario-${file##*/} demo --script ${file##*/}"
  done
}

# select_parts [NAME...]: prints all parts, or those that have one of the names or begin with it and a hyphen.
select_parts() {
  all_parts | awk -v names="$*" '
    BEGIN { count = split(names, name, " ") }
    {
      selected = count == 0
      for (i = 1; i <= count; i++) if ($1 == name[i] || index($1, name[i] "-") == 1) selected = found[i] = 1
      if (selected) print
    }
    END { for (i = 1; i <= count; i++) if (!found[i]) exit 1 }'
}
