# shellcheck shell=bash
# Steps of the end-to-end cases that damage Kubernetes nodes, on the real cluster or on kind. Sourced by suite.sh.

# on_node NODE COMMAND...
on_node() {
  if [ "$PROVIDER" = kind ]; then docker exec "$@"; else on_machine "$@"; fi
}

# Drops all packets between a Kubernetes node and the rest of the cluster. The node's processes keep running.
cut_off_node() {
  echo "$1" >"$SUITE/cut-off-node"
  change_link_rules "$1" --insert
}

reconnect_node() {
  [ -f "$SUITE/cut-off-node" ] || return 0
  change_link_rules "$(cat "$SUITE/cut-off-node")" --delete
  rm "$SUITE/cut-off-node"
  kubectl wait --for=condition=Ready nodes --all --timeout 3m >/dev/null
}

change_link_rules() {
  on_node "$1" "$IPTABLES" --wait --table raw "$2" PREROUTING --in-interface eth0 --jump DROP
  on_node "$1" "$IPTABLES" --wait --table mangle "$2" POSTROUTING --out-interface eth0 --jump DROP
}

# other_node NODE
other_node() {
  kubectl get nodes --selector "kubernetes.io/hostname!=$1,!node-role.kubernetes.io/control-plane" --output 'jsonpath={.items[0].metadata.name}'
}

# create_small_volume NODE MEGABYTES: creates a StorageClass with the name of the namespace, and one volume that can be filled.
create_small_volume() {
  local path=/var/lib/volumes/$NAMESPACE-$$
  on_node "$1" sh -c "mkdir -p $path && mount -t tmpfs -o size=$2m tmpfs $path"
  offer_volume "$1" "$path" 1Gi
}

# create_disk NODE NUMBER MEGABYTES: the same with ext4 in a sparse file, which unlike a tmpfs does not count as the pod's memory.
create_disk() {
  local path=/var/lib/volumes/$NAMESPACE-$$-$2
  on_node "$1" sh -c "mkdir -p $path && truncate --size $3M $path.disk && mkfs.ext4 -q -m 0 $path.disk \
    && mount -o loop,discard $path.disk $path && rm $path.disk"
  offer_volume "$1" "$path" "$3Mi"
}

# offer_volume NODE PATH CAPACITY
offer_volume() {
  kubectl apply -f - >/dev/null <<YAML
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: $NAMESPACE}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: ${2##*/}}
spec:
  storageClassName: $NAMESPACE
  capacity: {storage: $3}
  accessModes: [ReadWriteOnce]
  local: {path: $2}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$1]}]}]}}
YAML
}

node_of() { field "pod/$1" .spec.nodeName; }
worker_nodes() { kubectl get nodes --selector '!node-role.kubernetes.io/control-plane' --output 'jsonpath={.items[*].metadata.name}'; }

# move_pod POD NODE: re-creates a pod that has no volume on this Kubernetes node.
move_pod() {
  ! prints "$2" node_of "$1" || return 0
  kubectl cordon --selector "kubernetes.io/hostname!=$2" >/dev/null
  k delete pod "$1" >/dev/null
  until_true 120 k wait --for=condition=Ready "pod/$1" --timeout 5s || untrue "$1 is not ready on $2"
  kubectl uncordon --selector "kubernetes.io/hostname!=$2" >/dev/null
}
