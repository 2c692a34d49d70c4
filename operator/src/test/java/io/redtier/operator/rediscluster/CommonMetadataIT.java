package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.testredis.Slow;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code spec.commonMetadata} on a running RedisCluster. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
@Slow
class CommonMetadataIT {

    private static final String SPEC = """
            mode: Standalone
            version: "7.0"
            memory: {maxMemory: 64Mi}
            persistence: {mode: AppendOnly, size: 1Gi}
            """;

    private static final List<Class<? extends HasMetadata>> KINDS = List.of(
            Pod.class,
            PersistentVolumeClaim.class,
            StatefulSet.class,
            Service.class,
            Secret.class,
            ConfigMap.class,
            NetworkPolicy.class);

    EmbeddedCluster kubernetes;

    @Test
    void reachesEveryObjectAndChangesWithoutARestart() {
        try (ClusterUnderTest shop = new ClusterUnderTest(
                kubernetes, "labelled", SPEC + "commonMetadata: {labels: {team: shop}, annotations: {owner: a}}\n")) {
            shop.awaitHealthy();
            awaitMetadata(shop, "shop", "a");
            shop.awaitCondition("InServiceMesh", "False", "Excluded");
            String pod = shop.pods(Labels.REDIS).get(0).getMetadata().getUid();
            StatefulSetSpec set = set(shop);
            assertThat(set.getTemplate().getMetadata().getLabels()).containsEntry("team", "shop");

            shop.apply(SPEC + "commonMetadata: {labels: {team: search}, annotations: {owner: b}}\n");
            awaitMetadata(shop, "search", "b");
            shop.apply(SPEC);
            awaitMetadata(shop, null, null);

            shop.awaitApplied();
            assertThat(set(shop)).isEqualTo(set);
            assertThat(shop.pods(Labels.REDIS).get(0).getMetadata().getUid()).isEqualTo(pod);
            assertThat(shop.condition("Reconciling")).isEmpty();
            assertThat(shop.condition("Stalled")).isEmpty();

            assertThatThrownBy(() -> shop.apply(SPEC + "commonMetadata: {labels: {redtier.io/role: primary}}\n"))
                    .hasMessageContaining("redtier.io/role is reserved");
            assertThatThrownBy(() -> shop.apply(SPEC + "commonMetadata: {annotations: {cost center: a}}\n"))
                    .hasMessageContaining("cost center is not a valid key");
        }
        ChartRights.assertSufficient(kubernetes);
    }

    private static StatefulSetSpec set(ClusterUnderTest shop) {
        return shop.client()
                .apps()
                .statefulSets()
                .inNamespace(shop.namespace())
                .withName("shop")
                .get()
                .getSpec();
    }

    private static void awaitMetadata(ClusterUnderTest shop, String team, String owner) {
        for (Class<? extends HasMetadata> kind : KINDS) {
            eventually(kind.getSimpleName()).untilAsserted(() -> {
                List<? extends HasMetadata> objects = shop.client()
                        .resources(kind)
                        .inNamespace(shop.namespace())
                        .withLabel(Labels.CLUSTER)
                        .list()
                        .getItems();
                assertThat(objects).isNotEmpty();
                for (HasMetadata object : objects) {
                    String name = object.getMetadata().getName();
                    assertThat(object.getMetadata().getLabels().get("team"))
                            .as(name)
                            .isEqualTo(team);
                    assertThat(object.getMetadata().getAnnotations().get("owner"))
                            .as(name)
                            .isEqualTo(owner);
                }
            });
        }
    }
}
