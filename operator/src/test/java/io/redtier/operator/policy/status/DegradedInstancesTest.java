package io.redtier.operator.policy.status;

import static io.redtier.operator.policy.status.PolicyStatusSamples.ACCEPTED;
import static io.redtier.operator.policy.status.PolicyStatusSamples.CATALOG;
import static io.redtier.operator.policy.status.PolicyStatusSamples.LATER;
import static io.redtier.operator.policy.status.PolicyStatusSamples.REVISION;
import static io.redtier.operator.policy.status.PolicyStatusSamples.assertCondition;
import static io.redtier.operator.policy.status.PolicyStatusSamples.publication;
import static io.redtier.operator.policy.status.PolicyStatusSamples.reports;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.compiler.rules.Resolution.InForce;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.runtime.contract.InstanceReport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DegradedInstancesTest {
    private static final String REMEDY = ". Check the Redis node, NetworkPolicies, and the instance's log";
    private static final String NODE = "{'cluster': 'shop/shop', 'address': '10.0.0.7:6379', 'reason': 'Unreachable'}";

    private static InstanceReport report(String instance, String nodes) {
        String json = "{'instance': '" + instance + "', 'generation': 3, 'revision': '" + REVISION
                + "', 'features': ['ignoreReloads'], 'unusableNodes': [" + nodes + "]}";
        return InstanceReport.read(json.replace('\'', '"')).orElseThrow();
    }

    private static PolicyStatus status(InstanceReport... reports) {
        return PolicyStatusSamples.status(
                publication(CATALOG, ACCEPTED, InForce.CURRENT).with(reports(reports), false, LATER));
    }

    private static void assertMessage(PolicyStatus status, String problem) {
        assertCondition(status, "InstancesDegraded", "True", "RedisNodeUnusable", problem + REMEDY);
    }

    @Test
    void namesTheInstanceAndTheRedisNodeWhileThePolicyStaysEnforced() {
        PolicyStatus status = status(report("catalog-a", ""), report("catalog-b", NODE));

        assertMessage(status, "catalog-b cannot use Redis node 10.0.0.7:6379 (unreachable) of RedisCluster shop/shop");
        assertThat(status.getConditions())
                .anyMatch(condition -> condition.getType().equals("Enforced")
                        && condition.getStatus().equals("True"));
    }

    @Test
    void isAbsentAfterRecoveryAndForClustersOfOtherPolicies() {
        assertThat(status(report("a", ""), report("b", NODE.replace("shop/shop", "billing/ledger")))
                        .getConditions())
                .extracting(Condition::getType)
                .doesNotContain("InstancesDegraded");
    }

    @Test
    void namesOnlyAFewInstances() {
        InstanceReport[] many = IntStream.range(0, 100)
                .mapToObj(i -> report("p", NODE + "," + NODE))
                .toArray(InstanceReport[]::new);

        String one = "p cannot use Redis node 10.0.0.7:6379 (unreachable) and other nodes of RedisCluster shop/shop; ";
        assertMessage(status(many), one.repeat(3) + "and 97 more");
    }

    @Test
    void repeatsNoFreeTextOfAReport() {
        assertMessage(
                status(report("a\\nb", "{'cluster': 'shop/shop', 'address': 'run this', 'reason': 'and this'}, {}")),
                "<invalid name> cannot use Redis node <invalid name> of RedisCluster shop/shop");
    }
}
