package io.redtier.operator.rediscluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import org.junit.jupiter.api.Test;

class StatusReportTest {

    @Test
    void everyStatusWriteNamesTheUidButNoResourceVersion() {
        RedisCluster cluster = new RedisCluster();
        cluster.getMetadata().setUid("deleted");
        cluster.getMetadata().setResourceVersion("7");

        RedisCluster written = StatusReport.withStatusOnly(cluster, new RedisClusterStatus());

        assertThat(written.getMetadata().getUid()).isEqualTo("deleted");
        assertThat(written.getMetadata().getResourceVersion()).isNull();
    }
}
