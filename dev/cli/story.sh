# What scenarios have in addition to dev/e2e: the processes of the embedded cluster, and requests to the shop. Sourced by demo.sh.
# A story with the line "# needs: cluster" gets the embedded Kubernetes alone, one with "# needs: images" what it can start operator and
# sample app from, one with "# needs: operator" an operator without sample app, and with "valkey" at its end Valkey 8 where it can be had.
# A story with the line "# needs: nothing" builds and starts what it needs itself.
# If ON_EXIT names a function, the function runs when the demo stops.
# A line such as "# servers: redis-8.8" names the servers of servers.sh that are fetched first.
# A story with the line "# any cluster" also runs with --context; see demo-context.sh.

# shellcheck source=dev/e2e/library.sh
. "$ROOT/dev/e2e/library.sh"
use_namespace shop

# The processes of this demo's containers: another demo on the machine has the same programs.
demo_processes() { descendants "$CLUSTER_PID"; }

# process_of PROGRAM PATTERN: this demo's process of that name, by a line of its environment or its command line
process_of() {
  local pid
  for pid in $(demo_processes); do
    if [ "$(cat "/proc/$pid/comm" 2>/dev/null)" = "$1" ] && cat "/proc/$pid/environ" "/proc/$pid/cmdline" 2>/dev/null | tr '\0' '\n' | grep -q -- "$2"; then
      echo "$pid"
      return
    fi
  done
}

# A user that nobody has been yet: requests without a user share one budget.
new_user() { echo "X-User-Id: story-$RANDOM-$RANDOM"; }

# request METHOD PATH [curl options]: sets STATUS, HEADERS, BODY, MILLIS; asks as a new user unless told otherwise
request() {
  local method=$1 path=$2 dir=$DEMO out
  shift 2
  [[ "$*" == *X-User-Id:* ]] || set -- "$@" -H "$(new_user)"
  # A failed request must not show the previous response.
  : >"$dir/headers" && : >"$dir/body"
  out=$(curl -sS -m 10 -X "$method" -D "$dir/headers" -o "$dir/body" -w '%{http_code} %{time_total}' "$@" "$APP$path") || :
  STATUS=${out% *}
  MILLIS=$(awk -v s="${out#* }" 'BEGIN { printf "%.1f", s * 1000 }')
  HEADERS=$(tr -d '\r' <"$dir/headers")
  BODY=$(cat "$dir/body")
}

# header NAME: the value in the last answer
header() { printf '%s\n' "$HEADERS" | sed -n "s/^$1: //Ip" | sed -n 1p; }

primary_pod() { kubectl -n shop get pods -l redtier.io/cluster=shop,redtier.io/role=primary -o jsonpath='{.items[*].metadata.name}'; }

# has_new_primary FORMER_POD
has_new_primary() { prints_other "$1" primary_pod && [[ $PRINTED != *" "* ]]; }

# Installs kubectl redtier for this scenario.
use_plugin() {
  did "./redtier plugin" env XDG_DATA_HOME="$DEMO/data" "$ROOT/redtier" plugin --bin "$DEMO/bin"
  PATH=$DEMO/bin:$PATH
}
