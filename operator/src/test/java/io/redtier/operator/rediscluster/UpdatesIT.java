package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.UpdatePhase;
import io.redtier.crds.rediscluster.UpdateStatus;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.testredis.Slow;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code autoMinorUpgrade}: versions of the platform team's catalogue. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
@Slow
class UpdatesIT {

    private static final String SPEC = """
            mode: Standalone
            version: "7.0"
            memory: {maxMemory: 64Mi}
            maintenanceWindow: {start: "* * * * *", autoMinorUpgrade: true}
            """;

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    /** The image 7.0.99 of the tests has no programs. */
    @Test
    void whatOneCouldNotWorkWithNobodyElseGets() {
        try (ClusterUnderTest one = new ClusterUnderTest(kubernetes, "updates-one", SPEC);
                ClusterUnderTest two = new ClusterUnderTest(kubernetes, "updates-two", SPEC)) {
            one.awaitHealthy();
            two.awaitHealthy();

            catalogue("7.0.99");
            ClusterUnderTest first = eventually("one has tried it")
                    .until(
                            () -> Stream.of(one, two)
                                    .filter(shop -> phase(shop).equals(Optional.of(UpdatePhase.TakenBack)))
                                    .findFirst(),
                            Optional::isPresent)
                    .orElseThrow();
            ClusterUnderTest other = first == one ? two : one;
            other.awaitCondition("VersionUpdated", "False", "WaitingForOthers");
            assertThat(phase(other)).isEmpty();
            first.awaitHealthy();
            assertThat(images(first)).containsExactly("redis:7.0");

            catalogue("7.0.15");
            for (ClusterUnderTest shop : List.of(one, two)) {
                eventually("a good version reaches " + shop.namespace())
                        .until(() -> phase(shop), Optional.of(UpdatePhase.Done)::equals);
                assertThat(images(shop)).containsExactly("redis:7.0.15");
                shop.awaitCondition("VersionUpdated", "True", "UpToDate");
            }
        }
    }

    private void catalogue(String version) {
        kubernetes.client().resource("""
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: redtier-versions, namespace: default}
                data: {"7.0": "%s"}
                """.formatted(version)).serverSideApply();
    }

    private static Optional<UpdatePhase> phase(ClusterUnderTest shop) {
        return Optional.ofNullable(shop.status().getUpdate()).map(UpdateStatus::getPhase);
    }

    private static List<String> images(ClusterUnderTest shop) {
        return shop.pods(Labels.REDIS).stream()
                .map(pod -> pod.getSpec().getContainers().get(0).getImage())
                .toList();
    }
}
