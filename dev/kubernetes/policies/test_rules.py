"""Checks the translation against the semantics in the Kubernetes documentation. The case foreign-pod checks real packets."""
import unittest

from rules import Pod, matches, pod_of, translate

NAMESPACES = {"shop": {}, "tools": {"team": "platform"}}
PODS = [
    Pod("shop", {"app": "redis"}, "here", ["10.0.0.1", "fd00::1"]),
    Pod("shop", {"app": "web"}, "there", ["10.0.1.1"]),
    Pod("tools", {"app": "web"}, "there", ["10.0.1.2"]),
    Pod("tools", {"app": "other"}, "there", ["10.0.1.3"]),
]
DROPS = ["ip daddr { 10.0.0.1 } counter drop", "ip6 daddr { fd00::1 } counter drop"]
PLATFORM = {"namespaceSelector": {"matchLabels": {"team": "platform"}}}
WEB = {"podSelector": {"matchLabels": {"app": "web"}}}


def run(**spec):
    """Returns the rules that allow or drop, and the problems."""
    policy = {"metadata": {"namespace": "shop", "name": "test"}, "spec": {"podSelector": {}, "policyTypes": ["Ingress"], **spec}}
    text, problems = translate("here", [policy], PODS, NAMESPACES)
    return [" ".join(line.split()) for line in text.splitlines() if line.endswith(("return", "drop"))], problems


def sources(*peers):
    return [line.split("saddr ")[1].removesuffix(" return") for line in run(ingress=[{"from": list(peers)}])[0] if "saddr" in line]


class TranslationTest(unittest.TestCase):
    def test_a_policy_without_rules_isolates_the_local_pods_in_its_direction(self):
        self.assertEqual(run(), (DROPS, []))
        self.assertEqual(run(policyTypes=["Egress"])[0], [line.replace("daddr", "saddr") for line in DROPS])

    def test_a_rule_without_peers_allows_everybody(self):
        self.assertEqual(run(ingress=[{"ports": [{"port": 53, "protocol": "UDP"}]}])[0],
                         ["ip daddr { 10.0.0.1 } udp dport 53 return", "ip6 daddr { fd00::1 } udp dport 53 return", *DROPS])

    def test_a_peer_without_pods_allows_nobody(self):
        self.assertEqual(run(ingress=[{"from": [{"podSelector": {"matchLabels": {"app": "none"}}}]}])[0], DROPS)

    def test_selectors_of_one_peer_must_both_match(self):
        self.assertEqual(sources(WEB), ["{ 10.0.1.1 }"])
        self.assertEqual(sources(PLATFORM | WEB), ["{ 10.0.1.2 }"])
        self.assertEqual(sources(PLATFORM, WEB), ["{ 10.0.1.1, 10.0.1.2, 10.0.1.3 }"])

    def test_expressions(self):
        for operator, expected in {"In": [True, False, False], "NotIn": [False, True, True],
                                   "Exists": [True, True, False], "DoesNotExist": [False, False, True]}.items():
            selector = {"matchExpressions": [{"key": "k", "operator": operator, "values": ["a"]}]}
            self.assertEqual([matches(selector, labels) for labels in ({"k": "a"}, {"k": "b"}, {})], expected, operator)

    def test_other_features_are_reported_and_allow_nothing(self):
        for rule in ({"ports": [{"port": "redis"}]}, {"ports": [{"port": 1, "endPort": 2}]},
                     {"from": [{"ipBlock": {"cidr": "10.0.0.0/8", "except": ["10.1.0.0/16"]}}]}):
            rules, problems = run(ingress=[rule])
            self.assertEqual((rules, len(problems)), (DROPS, 1), rule)

    def test_a_finished_pod_has_no_address(self):
        pod = {"metadata": {"namespace": "shop"}, "spec": {}, "status": {"phase": "Succeeded", "podIPs": [{"ip": "10.0.0.1"}]}}
        self.assertEqual(pod_of(pod).addresses, [])
