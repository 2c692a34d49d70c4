package io.redtier.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.NodeMemoryLimit;
import org.junit.jupiter.api.Test;

class BackupJobTest {

    @Test
    void theDiskRequestFollowsTheDataAndRaisesALowerLimit() {
        RedisCluster cluster = Serialization.unmarshal("""
                spec: {memory: {maxMemory: 10Gi}}
                status: {sizing: {peaks: [{memoryPercent: 90}, {memoryPercent: 40}]}}
                """, RedisCluster.class);
        ResourceRequirements redis = Serialization.unmarshal(
                "{\"requests\": {\"cpu\": \"1\"}, \"limits\": {\"ephemeral-storage\": \"1Gi\"}}",
                ResourceRequirements.class);

        ResourceRequirements verifier =
                BackupJob.withRoomFor(NodeMemoryLimit.recentPeak(cluster).orElseThrow(), redis);

        assertThat(verifier.getRequests())
                .containsEntry("cpu", new Quantity("1"))
                .containsEntry("ephemeral-storage", new Quantity("5184Mi"));
        assertThat(verifier.getLimits()).containsEntry("ephemeral-storage", new Quantity("5184Mi"));
        assertThat(BackupJob.withRoomFor(1, null).getLimits())
                .containsEntry("ephemeral-storage", new Quantity("128Mi"));
        assertThat(BackupJob.withRoomFor(1L << 40, verifier))
                .as("an explicit request stays")
                .isEqualTo(verifier);
    }
}
