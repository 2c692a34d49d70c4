package io.redtier.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JobAssumptionsTest {

    private static final String TWO_SHARDS = """
            slotsAssigned: 16384,
            nodes: [{pod: shop-0, role: Primary, ready: true, shard: 0}, {pod: shop-1, role: Replica, ready: true, shard: 0},
                    {pod: shop-2, role: Primary, ready: true, shard: 1}, {pod: shop-3, role: Replica, ready: true, shard: 1}]""";

    private static Optional<String> change(String status) {
        Job job = new JobBuilder()
                .withNewMetadata()
                .addToAnnotations(
                        JobAssumptions.ANNOTATION,
                        Serialization.asJson(new JobAssumptions(List.of("shop-1", "shop-3"), false)))
                .endMetadata()
                .build();
        return JobAssumptions.of(job).orElseThrow().change(Backups.cluster("mode: Cluster", status));
    }

    @Test
    void aJobStaysWhileItsSourcesCoverAllShards() {
        assertThat(change(TWO_SHARDS)).isEmpty();
    }

    @Test
    void aJobIsOutdatedByScalingFailoverAndTls() {
        assertThat(change(TWO_SHARDS.replace("]", ", {pod: shop-4, role: Primary, ready: true, shard: 2}]")))
                .contains("the shards have changed");
        assertThat(change(TWO_SHARDS + ", plan: [{step: Move slots}]")).contains("resharding is in progress");
        assertThat(change(TWO_SHARDS.replace("shop-3, role: Replica", "shop-3, role: Primary")))
                .contains("a source pod is no longer a ready replica");
        assertThat(change(TWO_SHARDS + ", tls: {enabled: true}")).contains("TLS was turned on");
    }

    @Test
    void aJobOfAnEarlierVersionHasNoAssumptions() {
        assertThat(JobAssumptions.of(new JobBuilder()
                        .withNewMetadata()
                        .addToAnnotations("redtier.io/status", "{}")
                        .endMetadata()
                        .build()))
                .isEmpty();
    }
}
