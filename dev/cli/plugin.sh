# Installs kubectl redtier for the user who asks. Sourced; expects ROOT, STATE, tools.sh, build.sh and cluster.sh.

plugin() {
  local bin=$HOME/.local/bin home=${XDG_DATA_HOME:-$HOME/.local/share}/redtier/kubectl remove=
  while [ $# -gt 0 ]; do
    case "$1" in
      --bin)
        [ $# -gt 1 ] || usage_error "plugin: --bin needs a directory"
        bin=$2
        shift
        ;;
      --remove) remove=yes ;;
      *) usage_error "plugin: unknown option '$1'; use --bin DIR or --remove" ;;
    esac
    shift
  done
  if [ -n "$remove" ]; then
    rm -rf "$home" "$bin/kubectl-redtier" "$bin/kubectl_complete-redtier"
    say "Removed kubectl redtier"
    return
  fi
  ensure_jdk
  mkdir -p "$STATE" "$bin" "$(dirname "$home")" || die "plugin: cannot write to $bin; choose another directory with --bin DIR"
  progress "built the plugin from source" build_jars -pl :redtier-kubectl -am
  progress "installed the plugin and archived its classes for a faster start" install_plugin "$bin" "$home"
  say "kubectl redtier status -A"
  case ":$PATH:" in
    *":$bin:"*) ;;
    *) say "To let kubectl find the plugin, add $bin to PATH: export PATH=$bin:\$PATH" ;;
  esac
}

# install_plugin BIN HOME
install_plugin() {
  local bin=$1 home=$2 target=$ROOT/plugin/target java script
  java=$(command -v "$(java_program)")
  rm -rf "$home" && mkdir -p "$home"
  cp -r "$target/kubectl-redtier.jar" "$target/lib" "$home/"
  for script in kubectl-redtier kubectl_complete-redtier; do
    sed -e "s|HOME_OF_PLUGIN|$home|" -e "s|JAVA_PROGRAM|$java|" "$ROOT/plugin/src/main/shell/$script" >"$bin/$script"
    chmod 755 "$bin/$script"
  done
  # Loading classes is most of a start: one run, for which a file plays the API server, writes them down for those that follow.
  KUBECTL=$ROOT/plugin/src/main/shell/rehearsal "$java" -XX:AOTCacheOutput="$home/kubectl-redtier.aot" -Xlog:disable \
    -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx256m -cp "$home/kubectl-redtier.jar" io.redtier.kubectl.Rehearsal "$ROOT/crds/examples/shop.yaml"
}
