# What the commands of ./redtier build. Sourced; expects ROOT, STATE and tools.sh.

# The interval of progress lines when the output is not a terminal.
PROGRESS_SECONDS=20

# Prints the module that Maven is building, if the running command is a build.
maven_position() {
  sed -n 's|^\[INFO\] Building .*\[\([0-9]*\)/\([0-9]*\)\]$|, module \1 of \2|p' "$STATE/progress.log" 2>/dev/null | tail -n 1
}

# Runs a command quietly with a line that says what is going on and how long it took. Where EXPLAIN names a function, that says
# in one line why it failed: it gets the log and what failed.
progress() {
  local what=$1 begin=$SECONDS shown=$SECONDS pid status=0
  shift
  "$@" >"$STATE/progress.log" 2>&1 9>&- &
  pid=$!
  while kill -0 "$pid" 2>/dev/null; do
    if [ -t 1 ]; then
      printf '\r  ...  %s (%s s%s)\033[K' "$what" $((SECONDS - begin)) "$(maven_position)"
    elif [ $((SECONDS - shown)) -ge "$PROGRESS_SECONDS" ]; then
      printf '  ...  %s (%s s%s)\n' "$what" $((SECONDS - begin)) "$(maven_position)"
      shown=$SECONDS
    fi
    if [ "$SECONDS" = "$begin" ]; then sleep 0.05; else sleep 0.3; fi
  done
  [ ! -t 1 ] || printf '\r\033[K'
  wait "$pid" || status=$?
  if [ "$status" != 0 ]; then
    [ -z "${EXPLAIN:-}" ] || die "not $what: $("$EXPLAIN" "$STATE/progress.log" "$what")"
    tail -n 25 "$STATE/progress.log" >&2
    die "failed: $what"
  fi
  printf '  ok   %s (%s s)\n' "$what" $((SECONDS - begin))
}

build_jars() {
  # In place of the shell: whoever stops the demo stops the build.
  cd "$ROOT" && exec ./mvnw -B -ntp "$@" package -Dmaven.test.skip=true -Dlint.skip
}
