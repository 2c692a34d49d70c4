# shellcheck shell=bash
# The addresses and the DNS domain of the real cluster. Sourced by cluster.sh and machine.
#
# The control plane routes between the nodes. On the link to node N, the control plane is host 1 and the node is host 2.
# shellcheck disable=SC2034

# select_network ipv4|ipv6|dual-stack: the variables of select_family describe the primary IP family.
select_network() {
  NETWORK=$1 IP_FAMILIES=("$1") CLUSTER_DOMAIN=example.internal
  [ "$1" != ipv4 ] || CLUSTER_DOMAIN=cluster.local
  [ "$1" != dual-stack ] || IP_FAMILIES=(ipv4 ipv6)
  select_family "${IP_FAMILIES[0]}"
}

# each_family COMMAND...: runs the command with the variables of each IP family.
each_family() {
  local family
  for family in "${IP_FAMILIES[@]}"; do
    (select_family "$family"; "$@")
  done
}

# list_families COMMAND...: prints the command's output for each IP family, separated by commas.
list_families() { each_family print_line "$@" | paste -sd ,; }
print_line() { printf '%s\n' "$("$@")"; }

# select_family ipv4|ipv6
select_family() {
  IP_FAMILY=$1
  if [ "$IP_FAMILY" = ipv6 ]; then
    CONTROL_ADDRESS=fd00:200::1 API_SERVER='[fd00:200::1]:6443'
    SERVICE_NETWORK=fd00:96::/112 API_SERVICE_ADDRESS=fd00:96::1 POD_NETWORK=fd00:244::/32
    LINK_FORMAT=fd00:200:%s::%s LINK_BITS=64 NODE_PODS_FORMAT=fd00:244:%s::/64
    ANY_ADDRESS=:: IPTABLES=ip6tables
  else
    CONTROL_ADDRESS=10.200.0.1 API_SERVER=10.200.0.1:6443
    SERVICE_NETWORK=10.96.0.0/16 API_SERVICE_ADDRESS=10.96.0.1 POD_NETWORK=10.244.0.0/16
    LINK_FORMAT=10.200.%s.%s LINK_BITS=24 NODE_PODS_FORMAT=10.244.%s.0/24
    ANY_ADDRESS=0.0.0.0 IPTABLES=iptables
  fi
}

service_network() { echo "$SERVICE_NETWORK"; }
pod_network() { echo "$POD_NETWORK"; }

# link_address NODE HOST
# shellcheck disable=SC2059
link_address() { printf "$LINK_FORMAT" "$1" "$2"; }

# node_pod_network NODE
# shellcheck disable=SC2059
node_pod_network() { printf "$NODE_PODS_FORMAT" "$1"; }
