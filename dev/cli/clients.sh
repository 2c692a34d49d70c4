# The client libraries of dev/demo/clients, for the story clients: fetched from where users get them, into folders of $TOOLS, where pods
# see them. What can't be had is said in one line. Sourced; expects ROOT and tools.sh.

ensure_clients() {
  ensure_node
  ensure_programs python3:python3
  fetch_with "ioredis, node-redis and BullMQ" node-clients package.json npm_install
  fetch_with "Jedis and Lettuce" java-clients pom.xml copy_jars
  # Once, for each is run several times.
  [ ! -d "$TOOLS/java-clients" ] \
    || compile_into java-clients "$ROOT"/dev/demo/clients/{,operations/}*.java
  fetch_with "Spring Boot" spring-clients spring/pom.xml copy_jars
  [ ! -d "$TOOLS/spring-clients" ] || compile_into spring-clients "$ROOT"/dev/demo/clients/{spring/Sessions,operations/Probe}.java
  [ -d "$TOOLS/celery" ] || unpack_packages --with-dependencies celery trixie python3-celery python3-redis python3-async-timeout || :
  [ -d "$TOOLS/redis-py" ] || unpack_packages redis-py bookworm python3-redis python3-async-timeout python3-deprecated python3-packaging python3-wrapt || :
  [ -x "$TOOLS/phpredis/php" ] || fetch_phpredis || :
}

compile_into() { "${JAVA_HOME:+$JAVA_HOME/bin/}javac" -d "$TOOLS/$1/classes" -cp "$TOOLS/$1/*" "${@:2}"; }

# has_client FILE: whether the library of this program is there
has_client() {
  case "$1" in
    celery_app.py | tasks.py) [ -d "$TOOLS/celery" ] ;;
    *.properties) [ -d "$TOOLS/spring-clients" ] ;;
    *.py) [ -d "$TOOLS/redis-py" ] ;;
    *.js | *.mjs) [ -d "$TOOLS/node-clients" ] ;;
    *.java) [ -d "$TOOLS/java-clients" ] ;;
    *.php) [ -x "$TOOLS/phpredis/php" ] ;;
  esac
}

# fetch_with WHAT FOLDER LIST COMMAND: unless the folder has what the list of dependencies says now
fetch_with() {
  local dir=$TOOLS/$2 list=$ROOT/dev/demo/clients/$3
  ! cmp -s "$dir/${3##*/}" "$list" || return 0
  rm -rf "$dir" && mkdir -p "$dir"
  say "Fetching $1"
  if "$4" "$dir" "$list" >"$STATE/clients.log" 2>&1; then
    cp "$list" "$dir/"
  else
    say "$1 is not available: $(grep -v '^ *$' "$STATE/clients.log" | tail -n 1); the steps that need it are skipped."
    rm -rf "$dir"
  fi
}

npm_install() { npm install --no-package-lock --prefix "$1" $(sed -n 's/^ *"\(bullmq\|ioredis\|redis\)": "\(.*\)".*/\1@\2/p' "$2"); }
copy_jars() { "$ROOT/mvnw" -q -B -ntp -f "$2" dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory="$1"; }

# With all libraries down to the C library: it runs wherever the folder is seen from.
fetch_phpredis() {
  unpack_packages --with-dependencies phpredis bookworm php8.2-cli php-redis || return 1
  cat >"$TOOLS/phpredis/php" <<'PROGRAM'
#!/bin/sh
folder=$(dirname "$0")
exec "$folder"/lib64/ld-linux-*.so.* --library-path "$(echo "$folder"/lib/*-linux-gnu):$(echo "$folder"/usr/lib/*-linux-gnu)" \
  "$folder/usr/bin/php8.2" -n -d extension_dir="$(echo "$folder"/usr/lib/php/2*)" -d extension=igbinary -d extension=redis "$@"
PROGRAM
  chmod +x "$TOOLS/phpredis/php"
  runs phpredis "$TOOLS/phpredis/php"
}
