# shellcheck shell=bash
# The stages spring, plugin and arm64, which run released code without Kubernetes. Sourced by suite.sh.

# tutorial_block TEXT: prints the first code block of the tutorial that contains the text.
tutorial_block() {
  awk -v text="$1" '/^```/ { if (inside && index(block, text)) { printf "%s", block; exit } inside = !inside; block = ""; next }
    inside { block = block $0 "\n" }' "$ROOT/docs/add-redtier.md"
}

fetch() { offline curl --silent --show-error --fail --max-time 30 "$1"; }

check_spring() {
  step "A new Spring Boot project resolves the starter"
  unzip -q "redtier-maven-$VERSION.zip" -d maven
  mkdir -p src/main/{java/shop,resources} .mvn
  cp "$ROOT/mvnw" . && cp -R "$ROOT/.mvn/wrapper" .mvn/
  tutorial_block '<artifactId>redtier-spring-boot-starter<' | sed -E -e "s|(redtier-spring-boot-starter</artifactId><version>)[^<]*|\1$VERSION|" \
    -e "s|</project>|<repositories><repository><id>release</id><url>file:$USER_HOME/maven</url></repository></repositories>&|" >pom.xml
  tutorial_block '@SpringBootApplication' >src/main/java/shop/Shop.java
  tutorial_block 'redtier.redis.address=' >src/main/resources/application.properties
  # With the network, for Spring Boot itself.
  did "built" "${AS_USER[@]}" ./mvnw -B -ntp -q package

  step "The app gets a cache hit"
  offline redis-server --bind 127.0.0.1 --save '' >redis.log 2>&1 9>&- &
  until_true 30 offline redis-cli ping || untrue "Redis does not start: $(cat redis.log)"
  as_user java -XX:TieredStopAtLevel=1 -jar target/shop-1.jar >app.log 2>&1 9>&- &
  until_true 120 fetch http://127.0.0.1:8080/products/1 || untrue "the app does not answer: $(tail -n 20 app.log)"
  until_true 30 is_cached http://127.0.0.1:8080/products/42 || untrue "the app does not cache: $(tail -n 20 app.log)"
  expect_like "the key in Redis" "$(offline redis-cli --scan --pattern '*products*42*')" 42
}

# The response contains the time at which the app loaded it.
is_cached() {
  local first
  first=$(fetch "$1") && [ "$(fetch "$1")" = "$first" ]
}

install_released_plugin() {
  mkdir "my programs"
  tar xzf "kubectl-redtier-$VERSION.tar.gz" -C "my programs"
  ln -s "$USER_HOME/my programs"/kubectl-redtier/kubectl{,_complete}-redtier bin/
}

check_plugin() {
  step "The plugin runs from its archive, through a symbolic link"
  install_released_plugin
  did "kubectl redtier --help" as_user kubectl redtier --help
  expect_like "the help" "$(grep -m 1 failover <<<"$OUT")" failover
  expect_like "completion" "$(as_user kubectl_complete-redtier stat)" '^status'
}

# QEMU is the container's entry point, so the kernel needs no binfmt_misc handler.
check_arm64() {
  local image command
  step "The sidecar for arm64 answers a request under emulation"
  [ -x "$TOOLS/qemu/usr/bin/qemu-aarch64" ] || unpack_packages qemu trixie qemu-user
  image=$(offline podman pull --quiet --platform linux/arm64 "$REGISTRY/sidecar:$VERSION")
  expect "the image's architecture" "$(podman image inspect --format '{{.Architecture}}' "$image")" arm64
  mapfile -t command < <(podman image inspect "$image" | jq -r '.[0].Config.Entrypoint[]')
  echo "hello from the app" >greeting
  offline python3 -m http.server --bind 127.0.0.1 8081 >app.log 2>&1 9>&- &
  # The entrypoint is a shell script, and the emulator does not follow it into the programs that it starts.
  printf '%s\n' '#!/qemu /bin/sh' 'exec /qemu /usr/bin/java "$@"' >emulated-java
  chmod 755 emulated-java
  offline podman run --rm --replace --name redtier-release-arm64 --read-only --cap-drop all --env REDTIER_APP_PORT=8081 \
    --volume "$PWD/emulated-java:/emulated/java:ro" --env PATH=/emulated \
    --volume "$TOOLS/qemu/usr/bin/qemu-aarch64:/qemu:ro" --entrypoint /qemu "$image" "${command[@]}" >sidecar.log 2>&1 9>&- &
  local container=$! answered=yes
  # The emulated JVM needs about two minutes of a whole CPU to start.
  until_true 900 greets_or_exited "$container" && [ -s response ] || answered=
  podman rm --force --time 0 redtier-release-arm64 >/dev/null 2>&1 || :
  [ -n "$answered" ] || untrue "the sidecar does not answer: $(grep -vE '^[[:space:]]+at ' sidecar.log | tail -n 20)"
  expect "the response after $TOOK_MS ms" "$(cat response)" "hello from the app"
}

greets() { sleep 1 && fetch http://127.0.0.1:8080/greeting >response; }
greets_or_exited() { greets || [ ! -e "/proc/$1" ]; }
