package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static io.redtier.testredis.Waits.throughout;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.Pod;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.Phase;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** {@code spec.paused}: the operator looks on. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class PausedIT {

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
    void nothingIsDoneAndTheStatusStaysTrue() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "paused", SPEC)) {
            shop.awaitHealthy();
            String uid = pod(shop).getMetadata().getUid();

            shop.apply(SPEC.replace("7.0", "7.0.15").replace("64Mi", "32Mi") + "paused: true\n");
            shop.awaitCondition("Progressing", "False", "Paused");
            shop.awaitCondition("ConfigurationApplied", "False", "Paused");
            set(shop, "maxmemory", "12345678");
            shop.kill("shop-0");
            eventually("the status tells that the container was restarted")
                    .until(() ->
                            pod(shop).getStatus().getContainerStatuses().get(0).getRestartCount() > 0
                                    && shop.condition("Ready").get().getStatus().equals("True"));

            assertThat(pod(shop).getMetadata().getUid()).isEqualTo(uid);
            assertThat(image(shop)).isEqualTo("redis:7.0");
            assertThat(get(shop, "maxmemory")).isEqualTo(String.valueOf(64 << 20));
            set(shop, "maxmemory", "12345678");
            long generation = shop.status().getObservedGeneration();

            shop.client().resource(pod(shop)).delete();
            eventually("the status tells the address of the new pod").untilAsserted(() -> {
                assertThat(shop.pods(Labels.REDIS))
                        .hasSize(1)
                        .noneMatch(pod -> pod.getMetadata().getUid().equals(uid));
                assertThat(shop.status().getNodes())
                        .extracting(NodeStatus::getIp, NodeStatus::getReady)
                        .containsExactly(tuple(pod(shop).getStatus().getPodIP(), true));
            });
            assertThat(image(shop)).as("the change waits all the same").isEqualTo("redis:7.0");

            shop.apply(SPEC.replace("7.0", "7.0.15").replace("64Mi", "32Mi") + "paused: false\n");
            eventually("what has waited is done")
                    .untilAsserted(() -> assertThat(image(shop)).isEqualTo("redis:7.0.15"));
            shop.awaitHealthy();
            shop.awaitCondition("ConfigurationApplied", "True", "Applied");
            assertThat(get(shop, "maxmemory")).isEqualTo(String.valueOf(32 << 20));
            assertThat(shop.status().getObservedGeneration()).isGreaterThan(generation);
        }
    }

    @Test
    void editsRepairsAndAFailoverAreOnlyReported() {
        String spec = "mode: Sentinel\nversion: \"7.0\"\nreplicas: 1\nmemory: {maxMemory: 64Mi}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "paused-sentinel", spec)) {
            shop.awaitHealthy();
            String primary = shop.role("shop-0").equals(Labels.PRIMARY) ? "shop-0" : "shop-1";
            String password = shop.administratorPassword();
            String edited = spec.replace("replicas: 1", "replicas: 2").replace("64Mi", "32Mi");
            shop.apply(edited + "paused: true\n");
            shop.awaitCondition("Progressing", "False", "Paused");
            shop.annotate("redtier.io/rotate-passwords", "now");
            shop.client()
                    .services()
                    .inNamespace(shop.namespace())
                    .withName("shop")
                    .delete();
            List<Long> revisions = revisions(shop);

            shop.awaitCondition("Ready", "False", "ServiceMissing");
            shop.awaitCondition("UsersApplied", "False", "Paused");
            assertThat(shop.condition("Ready").orElseThrow().getMessage()).contains("Remove spec.paused");
            assertThat(shop.status().getPhase()).isEqualTo(Phase.Paused);

            shop.client().pods().inNamespace(shop.namespace()).withName(primary).delete();
            String promoted = primary.equals("shop-0") ? "shop-1" : "shop-0";
            eventually("the plan names the new primary")
                    .until(() -> shop.status().getPlan().toString(), plan -> plan.contains("Label " + promoted));
            throughout(Duration.ofSeconds(2), () -> shop.operatorQueries(promoted), () -> {
                assertThat(shop.role(promoted)).isEqualTo(Labels.REPLICA);
                assertThat(revisions(shop)).isEqualTo(revisions);
                assertThat(shop.pods(Labels.REDIS)).hasSizeLessThanOrEqualTo(2);
                assertThat(shop.administratorPassword()).isEqualTo(password);
            });

            shop.apply(edited);
            shop.annotate("redtier.io/rotate-passwords", "now");
            eventually("the waiting changes are applied").untilAsserted(() -> {
                assertThat(shop.role(promoted)).isEqualTo(Labels.PRIMARY);
                assertThat(shop.pods(Labels.REDIS)).hasSize(3);
                assertThat(shop.administratorPassword()).isNotEqualTo(password);
            });
            shop.awaitHealthy();
            assertThat(get(shop, "maxmemory")).isEqualTo(String.valueOf(32 << 20));
        }
    }

    private List<Long> revisions(ClusterUnderTest shop) {
        return Stream.of("/secrets", "/configmaps", "/services", "networking.k8s.io/networkpolicies")
                .map(collection -> kubernetes.apiServer().revision(collection, shop.namespace()))
                .toList();
    }

    private static Pod pod(ClusterUnderTest shop) {
        return shop.pods(Labels.REDIS).get(0);
    }

    private static String image(ClusterUnderTest shop) {
        return shop.pods(Labels.REDIS).stream()
                .map(pod -> pod.getSpec().getContainers().get(0).getImage())
                .findFirst()
                .orElse("");
    }

    private static void set(ClusterUnderTest shop, String name, String value) {
        try (Jedis jedis = shop.connect("shop")) {
            jedis.configSet(name, value);
        }
    }

    private static String get(ClusterUnderTest shop, String name) {
        try (Jedis jedis = shop.connect("shop")) {
            return jedis.configGet(name).get(name);
        }
    }
}
