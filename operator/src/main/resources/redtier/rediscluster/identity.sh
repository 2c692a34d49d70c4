# Sets CLUSTER_UID to the ID that all pods of this RedisCluster share; sourced by common.sh, POSIX sh.
#
# A pod that was restored into another namespace starts with the ConfigMap of its original, which names the original's pods. Such
# a pod runs nothing until the operator has rewritten the ConfigMap. It then gets a new ID, so that it neither takes a pod of the
# original for one of its own, nor uses the addresses on its volume. See PodIdentity.

# Sets $configured_namespace, and replaces the ID of the pod template.
read_identity() {
  configured_namespace=
  read_line "$config/identity"
  [ -n "$line" ] || return 0
  configured_namespace=${line%% *}
  line=${line#* }
  CLUSTER_UID=${line%% *}
}

# Prints the namespace of this pod, from the fully qualified name that the kubelet gives every pod of a StatefulSet.
pod_namespace() {
  [ -r "${REDTIER_HOSTS:-/etc/hosts}" ] || return 0
  while read -r address name _; do
    [ "$address" = "${POD_IP:-}" ] || continue
    case $name in
      *.*.*.svc.*)
        name=${name#*.*.}
        echo "${name%%.*}"
        return 0
        ;;
    esac
  done <"${REDTIER_HOSTS:-/etc/hosts}"
}

has_foreign_configuration() {
  [ -n "$configured_namespace" ] && [ -n "$own_namespace" ] && [ "$configured_namespace" != "$own_namespace" ]
}

await_own_configuration() {
  echo "redtier: this pod was restored from namespace $configured_namespace; waiting for the operator to adopt RedisCluster" \
    "$CLUSTER_NAME in namespace $own_namespace"
  mkdir -p "$run"
  : >"$run/waiting"
  while has_foreign_configuration; do
    sleep 1
    read_identity
  done
  rm -f "$run/waiting"
}

read_identity
if [ "${0##*/}" != probe.sh ]; then # a probe asks only its own Redis and the servers that this Redis names
  own_namespace=$(pod_namespace)
  if has_foreign_configuration; then
    case ${0##*/} in start-*) ;; *) exit 0 ;; esac
    await_own_configuration
    exec /bin/sh "$0" "$@" # the scripts may have changed too
  fi
fi
