# shellcheck shell=bash
# Lets the end-to-end cases use the manual as written. Sourced by suite.sh.

# code_block PAGE NAME: prints the code block that follows the comment "recipe: NAME".
code_block() {
  awk -v marker="<!-- recipe: $2 -->" '$0 == marker { getline; found = 1; next } found && /^```/ { exit } found' "$ROOT/docs/$1" \
    | grep '' || untrue "docs/$1 has no recipe $2"
}
