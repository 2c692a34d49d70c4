package io.redtier.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreCapacityTest {

    /** Four shards of 14 MiB each, as a sidecar before 0.3 reports them. */
    private static final BackupSummary BACKUP = BackupSummary.parse(
                    "{\"mode\":\"Cluster\",\"shards\":4,\"keys\":6080,\"usedMemory\":14680064}")
            .orElseThrow();

    private static RedisCluster cluster(int shards, String memory, String policy) {
        return Backups.cluster(
                "mode: Cluster, shards: %s, memory: {maxMemory: %s, policy: %s}".formatted(shards, memory, policy), "");
    }

    @ParameterizedTest
    @CsvSource({
        "4, 16Mi, allkeys-lru, true",
        "3, 16Mi, allkeys-lru, false",
        "3, 20Mi, allkeys-lru, true",
        "8, 8Mi, allkeys-lru, false",
        "3, 16Mi, noeviction, true",
        "4, 8Mi, noeviction, false"
    })
    void rejectsARestoreThatWouldLoseKeys(int shards, String memory, String policy, boolean accepted) {
        assertThat(RestoreCapacity.problem(cluster(shards, memory, policy), BACKUP)
                        .isEmpty())
                .isEqualTo(accepted);
    }

    @Test
    void anApprovedEvictionIsReported() {
        RedisCluster cluster = cluster(3, "16Mi", "allkeys-lru");
        assertThat(RestoreCapacity.problem(cluster, BACKUP).orElseThrow().message())
                .contains("needs 18.7 MiB", "set spec.shards to 4")
                .endsWith("redtier.io/approve=evict-u");

        cluster.getMetadata().setAnnotations(Map.of("redtier.io/approve", "evict-u"));

        assertThat(RestoreCapacity.problem(cluster, BACKUP)).isEmpty();
        assertThat(RestoreCapacity.exceedsMemory(cluster, BACKUP)).isTrue();
        assertThat(RestoreCapacity.exceedsMemory(cluster(4, "16Mi", "allkeys-lru"), BACKUP))
                .isFalse();
    }
}
