package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.testredis.Slow;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The NetworkPolicy of a RedisCluster through its life. The embedded cluster keeps the object and enforces nothing. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class NetworkPolicyIT {

    private static final String SPEC = """
            mode: Standalone
            version: "7.0"
            memory: {maxMemory: 64Mi}
            """;

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void aNewRedisClusterHasOneThatFollowsTheSpecUntilItIsSwitchedOff() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "isolated", SPEC)) {
            shop.awaitCondition("NetworkIsolated", "True", "Applied");
            assertThat(policy(shop).get().getSpec().getIngress().get(0).getFrom())
                    .noneMatch(peer -> peer.getNamespaceSelector() != null
                            && peer.getNamespaceSelector().getMatchLabels().containsKey("tier"));

            shop.apply(
                    SPEC + "access: {allowedNamespaces: {from: Selector, selector: {matchLabels: {tier: guests}}}}\n");
            eventually("the guests are admitted")
                    .until(() -> policy(shop).get().getSpec().getIngress().get(0).getFrom().stream()
                            .anyMatch(peer -> peer.getNamespaceSelector() != null
                                    && "guests"
                                            .equals(peer.getNamespaceSelector()
                                                    .getMatchLabels()
                                                    .get("tier"))));

            shop.apply(SPEC + "networkPolicy: {enabled: false}\n");
            shop.awaitCondition("NetworkIsolated", "False", "Disabled");
            assertThat(policy(shop).get()).isNull();
        }
    }

    @Test
    void oneOfAnEarlierOperatorStaysOpenAndSaysWhichLineClosesIt() {
        try (ClusterUnderTest shop =
                new ClusterUnderTest(kubernetes, "formerly-open", SPEC + "networkPolicy: {enabled: false}\n")) {
            shop.awaitHealthy();
            shop.apply(SPEC);
            shop.awaitCondition("NetworkIsolated", "False", "NetworkOpen");

            // As an earlier operator leaves the status, which knows no such condition.
            eventually("the condition is removed")
                    // The operator may write the status at the same time.
                    .ignoreExceptionsInstanceOf(KubernetesClientException.class)
                    .untilAsserted(() -> shop.client()
                            .resources(RedisCluster.class)
                            .inNamespace(shop.namespace())
                            .withName("shop")
                            .editStatus(cluster -> {
                                cluster.getStatus()
                                        .setConditions(cluster.getStatus().getConditions().stream()
                                                .filter(condition ->
                                                        !condition.getType().equals("NetworkIsolated"))
                                                .toList());
                                return cluster;
                            }));

            shop.awaitCondition("NetworkIsolated", "False", "NetworkOpen");
            assertThat(shop.condition("NetworkIsolated").get().getMessage())
                    .contains("spec.networkPolicy: {enabled: true}");
            shop.awaitEvents("NetworkOpen");
            assertThat(policy(shop).get()).isNull();

            shop.apply(SPEC + "networkPolicy: {enabled: true}\n");
            shop.awaitCondition("NetworkIsolated", "True", "Applied");
            assertThat(policy(shop).get()).isNotNull();
        }
    }

    @Test
    @Slow
    void oneOfSomebodyElseIsNamedAndLeftAlone() {
        kubernetes
                .client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName("taken-network")
                        .endMetadata()
                        .build())
                .create();
        kubernetes.client().resource("""
                        apiVersion: networking.k8s.io/v1
                        kind: NetworkPolicy
                        metadata: {namespace: taken-network, name: shop-access}
                        spec: {podSelector: {matchLabels: {app: mine}}, policyTypes: [Ingress]}
                        """).create();
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "taken-network", SPEC)) {
            shop.awaitCondition("ConfigurationApplied", "False", "NameTaken");
            assertThat(shop.condition("ConfigurationApplied").get().getMessage())
                    .contains("NetworkPolicy shop-access");
            shop.awaitCondition("NetworkIsolated", "False", "NotApplied");
            assertThat(policy(shop).get().getSpec().getPodSelector().getMatchLabels())
                    .containsOnlyKeys("app");

            policy(shop).delete();
            shop.awaitCondition("NetworkIsolated", "True", "Applied");
        }
    }

    private static Resource<NetworkPolicy> policy(ClusterUnderTest shop) {
        return shop.client()
                .resources(NetworkPolicy.class)
                .inNamespace(shop.namespace())
                .withName("shop-access");
    }
}
