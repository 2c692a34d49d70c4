# shellcheck shell=bash
# Runs the commands of docs/quickstart.md and compares their output with the page. Sourced; expects ROOT and dev/e2e.

# read_quickstart DIRECTORY: writes the page's Nth sh block to N.sh, its section's heading to N.heading, and the text block that
# follows it to N.text.
read_quickstart() {
  mkdir "$1"
  QUICKSTART_SECTION='' OUTPUTS_COMPARED=0
  awk -v dir="$1" '
    /^```/ {
      if (file) { close(file); file = ""; next }
      if ($0 == "```sh") print heading >(dir "/" sprintf("%02d", ++n) ".heading")
      file = dir "/" sprintf("%02d", n) "." substr($0, 4)
      next
    }
    file { print >file; next }
    /^## / { heading = $0; sub(/^## ([0-9]+\. )?/, "", heading) }' "$ROOT/docs/quickstart.md"
}

# matches_page BLOCK: the whole output must match. <...> is any word, or any number of lines where it stands alone.
matches_page() {
  python3 - "$1.text" "$1.out" <<'PYTHON'
import re, sys
expected, actual = ([" ".join(line.split()) for line in open(path)] for path in sys.argv[1:])
pattern = "".join(r"(.*\n)*" if line == "<...>" else r"\S+".join(map(re.escape, line.split("<...>"))) + "\n" for line in expected)
sys.exit(not re.fullmatch(pattern, "".join(line + "\n" for line in actual)))
PYTHON
}

differs() { untrue "the output differs from the page. Commands:"$'\n'"$(cat "$1.sh")"$'\nExpected:\n'"$(cat "$1.text")"$'\nActual:\n'"$(cat "$1.out")"; }

# run_quickstart RUNNER SCRIPT...: RUNNER is a function that runs its arguments in the reader's working directory.
run_quickstart() {
  local script block
  for script in "${@:2}"; do
    block=${script%.sh}
    if ! prints "$QUICKSTART_SECTION" cat "$block.heading"; then
      QUICKSTART_SECTION=$(cat "$block.heading")
      step "$QUICKSTART_SECTION"
    fi
    case "$(cat "$script")" in
      "./redtier images --load kind") continue ;;
      "kubectl port-forward "*)
        # The reader's second terminal. The caller stops its jobs when it exits.
        "$1" bash "$script" >"$block.out" 2>&1 9>&- &
        until_true 60 matches_page "$block" || differs "$block"
        ;;
      *)
        "$1" bash -e "$script" >"$block.out" 2>&1 </dev/null || untrue "a command failed: $(cat "$script" "$block.out")"
        matches_page "$block" || differs "$block"
        ;;
    esac
    tail -n 8 "$block.out" | sed 's/^/      /'
    OUTPUTS_COMPARED=$((OUTPUTS_COMPARED + 1))
  done
}

expect_whole_quickstart() { expect "outputs compared" "$OUTPUTS_COMPARED" "$(grep -c '^```text$' "$ROOT/docs/quickstart.md")"; }
