# Container images of operator, sidecar, sample app and plugin. Sourced; expects ROOT, STATE, tools.sh and build.sh.

CLUSTER_IMAGE_MODULES=(operator sidecar sample-app)
IMAGE_MODULES=("${CLUSTER_IMAGE_MODULES[@]}" plugin)
# The tag without -noble has the Go program pebble, which Redtier does not use and whose advisories would stop a release.
IMAGE_BASE=docker.io/library/eclipse-temurin:25-jre-noble

# image_directory IMAGE: the module that has the image's Dockerfile and jars
image_directory() { if [ "$1" = sidecar ]; then echo sidecar-image; else echo "$1"; fi; }

images() {
  local tool='' push='' load='' platform='' base=$IMAGE_BASE version revision module
  while [ $# -gt 0 ]; do
    case "$1" in
      --push | --load | --platform | --base | --tool)
        [ $# -gt 1 ] && [ -n "$2" ] && [ "${2#-}" = "$2" ] || usage_error "images: $1 needs $(image_option_value "$1")"
        ;;
      *) usage_error "images: unknown option '$1'; use --push REGISTRY, --load CLUSTER, --platform LIST, --base IMAGE or --tool NAME" ;;
    esac
    case "$1" in
      --push) push=${2%/} ;;
      --load) load=$2 ;;
      --platform) platform=$2 ;;
      --base) base=$2 ;;
      --tool) tool=$2 ;;
    esac
    shift 2
  done
  check_image_options
  choose_container_tool "$tool"
  [ -z "$load" ] || command -v "$load" >/dev/null \
    || die "images --load $load: there is no $load on PATH; install it, or push the images to a registry that the cluster can pull from: --push REGISTRY"
  [[ -z $push || -n $platform || $(own_platform) == linux/amd64 ]] \
    || say "These images will run only on $(own_platform) nodes. For other nodes, add --platform linux/amd64,linux/arm64."
  mkdir -p "$STATE"
  version=$(sed -n 's/^appVersion: //p' "$ROOT/helm/redtier/Chart.yaml")
  revision=$(git -C "$ROOT" rev-parse HEAD 2>/dev/null) || revision=unknown
  prepare_jars
  EXPLAIN=explain_container_error
  for module in "${IMAGE_MODULES[@]}"; do
    progress "built $(image_name "$module")" build_image "$module"
    [ -z "$push" ] || progress "pushed $(pushed_name "$module")" push_image "$module"
    [[ -z $load || $module == plugin ]] || progress "loaded $(image_name "$module") into $load" load_image "$module"
  done
  [ -z "$IMAGE_JARS" ] || rm -rf "$IMAGE_JARS"
  show_images
}

image_option_value() {
  case "$1" in
    --push) echo "a registry, such as registry.example.com/redtier" ;;
    --load) echo "a cluster type: kind, minikube or k3d" ;;
    --platform) echo "a list, such as linux/amd64,linux/arm64" ;;
    --base) echo "the full name of an image with Java $JAVA_RELEASE or later" ;;
    --tool) echo "docker, podman or buildah" ;;
  esac
}

check_image_options() {
  case "$load" in "" | kind | minikube | k3d) ;; *) usage_error "images: --load '$load' is unknown; use kind, minikube or k3d" ;; esac
  case "$tool" in "" | docker | podman | buildah) ;; *) usage_error "images: --tool '$tool' is unknown; use docker, podman or buildah" ;; esac
  [[ "$platform" =~ ^(linux/[a-z0-9]+(/v[0-9]+)?(,linux/[a-z0-9]+(/v[0-9]+)?)*)?$ ]] \
    || usage_error "images: --platform '$platform' is not a valid platform list; use the form linux/amd64,linux/arm64"
  [[ "$push" =~ ^([a-zA-Z0-9.-]+(:[0-9]+)?(/[a-z0-9._/-]+)?)?$ ]] \
    || usage_error "images: --push '$push' is not a valid registry; use the form registry.example.com/redtier, without https:// or a tag"
  if [[ "$platform" == *,* ]]; then
    [ -z "$load" ] || usage_error "images: --load supports only one platform; omit --platform, or name a single platform"
    [ -n "$push" ] || usage_error "images: multi-platform images must be pushed to a registry; add --push REGISTRY"
  fi
  # A host alone: the folder is Redtier's.
  [[ -z "$push" || "$push" == */* ]] || push=$push/redtier
}

# choose_container_tool [NAME]: sets TOOL to the one that is asked for, or to the first that works.
choose_container_tool() {
  local candidate reason problem=
  for candidate in ${1:-docker podman buildah}; do
    command -v "$candidate" >/dev/null || continue
    if reason=$("$candidate" info 2>&1 >/dev/null) && ! grep -qi '^error' <<<"$reason"; then
      TOOL=$candidate
      return
    fi
    problem=${problem:-$(container_tool_problem "$candidate" "$reason")}
  done
  [ -z "$problem" ] || die "images: $problem"
  [ -z "${1:-}" ] || die "images: there is no $1 on PATH; install it, or omit --tool to use any installed tool."
  die "images: needs docker, podman or buildah, and none is on PATH; on Debian and Ubuntu: apt-get install buildah"
}

container_tool_problem() {
  local reason
  reason=$(grep -v '^ *$' <<<"$2" | tail -n 1)
  case "$1 $2" in
    docker*"permission denied"*) echo "you do not have permission to use docker; run this with sudo, or add yourself to its group: sudo usermod -aG docker \$USER, and log in again" ;;
    docker*) echo "docker is installed, but its daemon does not respond (${reason:-no reason given}); start it: sudo systemctl start docker, or Docker Desktop" ;;
    *) echo "$1 does not work here: ${reason:-no reason given}" ;;
  esac
}

# Names are full: what podman calls redtier/operator is localhost/redtier/operator in a cluster.
image_name() { echo "docker.io/redtier/$1:$version"; }
pushed_name() { echo "$push/$1:$version"; }

# With a JDK on this machine jars are compiled here, with its Maven settings and what it has downloaded; else the build stages
# compile them, from the checkout. Sets IMAGE_JARS to where the jars are, or to nothing.
prepare_jars() {
  local module reason
  IMAGE_JARS=
  jdk_is_usable || return 0
  build
  IMAGE_JARS=$STATE/images
  rm -rf "$IMAGE_JARS"
  for module in "${IMAGE_MODULES[@]}"; do
    reason=$(gather_jars "$(image_directory "$module")" "$IMAGE_JARS/$module" 2>&1) \
      || die "images: cannot copy the jars to $IMAGE_JARS: $(tail -n 1 <<<"$reason")"
  done
}

# gather_jars MODULE FOLDER: makes a folder that MODULE/Dockerfile takes in place of the checkout.
gather_jars() {
  local target=$2/$1/target
  mkdir -p "$target" "$2/dev/demo" && cp -R "$ROOT/LICENSE" "$2/" && cp -R "$ROOT/dev/demo/image" "$2/dev/demo/" && cd "$ROOT/$1/target" \
    && if [ -d quarkus-app ]; then cp -R quarkus-app "$target/"
    elif [ "$1" = plugin ]; then cp -R kubectl-redtier.jar lib "$target/"
    else cp -R sidecar.jar lib native jvm.options training "$target/"; fi
}

build_image() {
  local one own
  if [ "$TOOL" = docker ] || [ -z "$platform" ]; then
    build_for "$1" "$platform" "$base" "$base"
    return
  fi
  # Podman and buildah take an image that they have by its name, though it is for another processor: named by their ids.
  own=$(base_for "$(own_platform)")
  # What an earlier run has put on the list would stay there.
  [[ "$platform" != *,* ]] || "$TOOL" manifest rm "$(pushed_name "$1")" >/dev/null 2>&1 || :
  for one in ${platform//,/ }; do
    build_for "$1" "$one" "$(base_for "$one")" "$own"
  done
}

own_platform() { uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/; s:^:linux/:'; }
base_for() { "$TOOL" pull -q --platform "$1" "$base" | tail -n 1; }

# build_for MODULE PLATFORM BASE NATIVE_BASE: without PLATFORM for this machine
build_for() {
  local context=$ROOT verb=(build) arguments=(-f "$ROOT/$(image_directory "$1")/Dockerfile" --build-arg "BASE=$3" --build-arg "VERSION=$version"
    --build-arg "REVISION=$revision" --label "org.opencontainers.image.base.name=$base")
  if [ -n "$IMAGE_JARS" ]; then
    context=$IMAGE_JARS/$1
    # Nothing is compiled, so that one image is enough to fetch.
    arguments+=(--build-arg "JDK=$4")
  fi
  [ -z "$2" ] || arguments+=(--platform "$2")
  [ "$1" != sidecar ] || [ "$TOOL" = docker ] \
    || arguments+=(--build-arg "NATIVE_BASE=$4" --build-arg "IMAGE_PLATFORM=${2:-$(own_platform)}")
  # Of what BuildKit knows by itself older ones have to be told.
  [ "$TOOL" = docker ] || arguments+=(--build-arg "BUILDPLATFORM=$(own_platform)")
  if [[ "$platform" != *,* ]]; then
    arguments+=(-t "$(image_name "$1")")
    # A builder that runs in a container keeps what it makes, unless it is told to hand it over.
    if [ "$TOOL" = docker ] && docker buildx version >/dev/null 2>&1; then verb=(buildx build --load); fi
  elif [ "$TOOL" = docker ]; then
    # Docker's own store may be one of single platforms: built and pushed at once.
    verb=(buildx build --push) arguments+=(-t "$(pushed_name "$1")")
  else
    arguments+=(--manifest "$(pushed_name "$1")")
  fi
  DOCKER_BUILDKIT=1 BUILDAH_FORMAT=docker "$TOOL" "${verb[@]}" "${arguments[@]}" "$context"
}

push_image() {
  local plain=''
  # Docker speaks HTTP to registries of this machine without being told.
  [[ "$TOOL" = docker || ! "$push" =~ ^(localhost|127\.[0-9.]+)[:/] ]] || plain=--tls-verify=false
  if [[ "$platform" != *,* ]]; then
    "$TOOL" tag "$(image_name "$1")" "$(pushed_name "$1")"
    "$TOOL" push ${plain:+"$plain"} "$(pushed_name "$1")"
  elif [ "$TOOL" != docker ]; then
    "$TOOL" manifest push --all ${plain:+"$plain"} "$(pushed_name "$1")" "docker://$(pushed_name "$1")"
  fi
}

load_image() {
  local archive=$STATE/image.tar name status=0
  name=$(image_name "$1")
  rm -f "$archive"
  case "$TOOL" in
    docker) docker save -o "$archive" "$name" ;;
    podman) podman save --format docker-archive -o "$archive" "$name" ;;
    buildah) buildah push "$name" "docker-archive:$archive:$name" ;;
  esac
  case "$load" in
    kind) kind load image-archive "$archive" ;;
    minikube) minikube image load "$archive" ;;
    k3d) k3d image import "$archive" ;;
  esac || status=$?
  rm -f "$archive"
  return "$status"
}

# explain_container_error LOG WHAT: in one line what went wrong and what to do.
explain_container_error() {
  local last log=$1 pushed='' registry
  # The one that did not do as it was asked; a build for several platforms asks both.
  if [[ "$2" == pushed* ]] || grep -qi 'failed to push\|pushing ' "$log"; then pushed=yes; fi
  if [ -n "$pushed" ]; then registry=$(registry_host "$push"); else registry=$(registry_host "$base"); fi
  last=$(grep -v '^ *$' "$log" | grep -i 'error\|denied\|failed' | tail -n 1 | cut -c 1-300)
  [ -n "$last" ] || last=$(tail -n 1 "$log" | cut -c 1-300)
  if grep -qi 'no space left on device\|disk quota exceeded' "$log"; then
    echo "the disk is full; free some space, for example with: $TOOL $([ "$TOOL" = buildah ] && echo 'rmi --prune' || echo 'system prune')"
  elif grep -qi 'buildx component is missing\|unknown command.*buildx\|buildx.*is not a docker command' "$log"; then
    echo "docker lacks buildx; install the package docker-buildx-plugin (docker-buildx on Debian and Ubuntu)"
  elif grep -qi 'multi-platform build is not supported\|multiple platforms feature' "$log"; then
    echo "docker's current builder supports only this machine's platform; create another builder: docker buildx create --use"
  elif grep -qi 'no nodes found for cluster\|profile .* not found\|no cluster\|failed to get cluster' "$log"; then
    echo "there is no such cluster ($last); start it first: $([ "$load" = minikube ] && echo 'minikube start' || echo "$load create cluster")"
  elif grep -qi 'toomanyrequests\|rate limit' "$log"; then
    echo "the registry's rate limit was reached ($last); log in for a higher limit: $TOOL login $registry"
  elif grep -qi 'unauthorized\|authentication required\|access.* denied\|denied: \|forbidden' "$log"; then
    echo "the registry denied access ($last); log in with an account that has permission: $TOOL login $registry"
  elif grep -qi 'server gave http response to https client\|x509' "$log"; then
    echo "the registry's certificate is not trusted, or it has none ($last); add its CA to this machine's trust store"
  elif grep -qi 'connection refused\|no such host\|i/o timeout\|timeout exceeded\|network is unreachable\|manifest unknown\|not found: manifest\|error initializing source\|failed to resolve source metadata' "$log"; then
    if [ -z "$pushed" ]; then
      echo "the base image cannot be pulled ($last); choose an image that this machine can reach: --base IMAGE"
    else
      echo "the registry $registry does not respond ($last); check its name"
    fi
  else
    echo "$last; full log: $log"
  fi
}

registry_host() { echo "${1%%/*}"; }

show_images() {
  local module values=()
  for module in "${IMAGE_MODULES[@]}"; do
    if [ -n "$push" ]; then say "  $(pushed_name "$module")"; else say "  $(image_name "$module")"; fi
  done
  if [ -n "$push" ]; then
    values=(" --set image.repository=$push/operator,injection.image.repository=$push/sidecar")
  elif [ -z "$load" ]; then
    say "Next: ./redtier images --load kind (or minikube, k3d), or --push REGISTRY"
    return
  fi
  say "Install Redtier with these images: helm install redtier helm/redtier --namespace redtier-system --create-namespace${values[*]:-}"
}
