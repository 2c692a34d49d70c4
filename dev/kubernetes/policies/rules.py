"""Translates NetworkPolicies to the nftables rules of one Kubernetes node. Pure.

This is a stand-in for a network plugin, written from the Kubernetes specification. It supports what Redtier's policies use.
The rules see forwarded packets after kube-proxy has translated Service addresses, so a node can always reach its own pods.
"""
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

Object = dict[str, Any]

FAMILIES = {"ip": ".", "ip6": ":"}
# For each direction: the field with the peers, the address of the selected pod, and the address of the peer.
DIRECTIONS = {"egress": ("to", "saddr", "daddr"), "ingress": ("from", "daddr", "saddr")}


class Unsupported(Exception):
    """A policy uses a feature that is not translated."""


@dataclass(frozen=True)
class Pod:
    namespace: str
    labels: dict[str, str]
    node: str
    addresses: list[str]


def pod_of(pod: Object) -> Pod:
    """A pod on the host network counts as its node, and the address of a finished pod may belong to another one."""
    status = pod.get("status", {})
    absent = pod["spec"].get("hostNetwork") or status.get("phase") in ("Succeeded", "Failed")
    addresses = [] if absent else [entry["ip"] for entry in status.get("podIPs", [])]
    return Pod(pod["metadata"]["namespace"], pod["metadata"].get("labels", {}), pod["spec"].get("nodeName", ""), addresses)


def only(value: Object, *fields: str) -> Object:
    for field in value.keys() - set(fields):
        raise Unsupported(f"the field {field}")
    return value


def matches(selector: Object, labels: dict[str, str]) -> bool:
    def holds(key: str, operator: str, values: list[str]) -> bool:
        found = labels.get(key) in values if operator in ("In", "NotIn") else key in labels
        return found == (operator in ("In", "Exists"))

    return selector.get("matchLabels", {}).items() <= labels.items() and all(
        holds(term["key"], term["operator"], term.get("values", [])) for term in selector.get("matchExpressions", []))


def peer_addresses(peer: Object, namespace: str, pods: list[Pod], namespaces: dict[str, dict[str, str]]) -> list[str]:
    if "ipBlock" in only(peer, "ipBlock", "namespaceSelector", "podSelector"):
        return [only(peer["ipBlock"], "cidr")["cidr"]]
    allowed = {namespace}
    if "namespaceSelector" in peer:
        allowed = {name for name, labels in namespaces.items() if matches(peer["namespaceSelector"], labels)}
    return [address for pod in pods if pod.namespace in allowed and matches(peer.get("podSelector", {}), pod.labels)
            for address in pod.addresses]


def port_match(port: Object) -> str:
    protocol = only(port, "port", "protocol").get("protocol", "TCP").lower()
    if protocol not in ("tcp", "udp") or not isinstance(port.get("port"), int):
        raise Unsupported(f"the port {port}")
    return f"{protocol} dport {port['port']}"


def address_matches(**addresses: list[str]) -> Iterator[str]:
    """Yields one match for each IP family in which all of the given fields have an address."""
    for family, separator in FAMILIES.items():
        sets = {field: sorted({value for value in values if separator in value}) for field, values in addresses.items()}
        if all(sets.values()):
            yield " ".join(f"{family} {field} {{ {', '.join(values)} }}" for field, values in sets.items())


def translate(node: str, policies: list[Object], pods: list[Pod], namespaces: dict[str, dict[str, str]]) -> tuple[str, list[str]]:
    """Returns the input of nft, and the problems. A rule with a problem allows nothing."""
    local = [pod for pod in pods if pod.node == node]
    problems = []
    chains = []
    for direction, (peers_field, own, other) in DIRECTIONS.items():
        lines: list[str] = []
        isolated = []
        for policy in policies:
            spec, namespace = policy["spec"], policy["metadata"]["namespace"]
            if direction.title() not in spec["policyTypes"]:
                continue
            selected = peer_addresses({"podSelector": spec.get("podSelector", {})}, namespace, local, namespaces)
            isolated += selected
            for rule in spec.get(direction, []):
                try:
                    fields = {own: selected}
                    if only(rule, peers_field, "ports").get(peers_field):
                        fields[other] = [address for peer in rule[peers_field]
                                         for address in peer_addresses(peer, namespace, pods, namespaces)]
                    ports = [port_match(port) for port in rule.get("ports", [])] or [""]
                    lines += [f"{match} {port} return" for match in address_matches(**fields) for port in ports]
                except Unsupported as feature:
                    problems.append(f"the NetworkPolicy {namespace}/{policy['metadata']['name']} uses {feature}")
        lines += [f"{match} counter drop" for match in address_matches(**{own: isolated})]
        chains += [f"chain policy_{direction} {{", *lines, "}"]
    # A pod cannot block its own connections, such as those through its Service.
    loops = [f"{match} accept" for pod in local for address in pod.addresses
             for match in address_matches(saddr=[address], daddr=[address])]
    table = "table inet network_policies"
    return "\n".join([
        table, f"delete {table}", f"{table} {{", *chains,
        "chain forward {", "type filter hook forward priority 0", "ct state established,related accept", *loops,
        "jump policy_egress", "jump policy_ingress", "}", "}", ""]), problems
