package io.redtier.operator.rediscluster.externalaccess;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import org.junit.jupiter.api.Test;

class NodePortOverlapTest {

    private final RedisCluster cluster = Serialization.unmarshal("""
            apiVersion: redtier.io/v1alpha1
            kind: RedisCluster
            metadata: {name: shop, namespace: shop}
            spec:
              mode: Sentinel
              externalAccess:
                nodePorts: {redis: 31012, firstRedisPod: 31010}
            """, RedisCluster.class);

    @Test
    void portsThatFitDoNotOverlap() {
        assertThat(ExternalPorts.overlap(cluster, 2)).isEmpty();
    }

    @Test
    void anAddedPodCanTakeAnotherFixedPort() {
        assertThat(ExternalPorts.overlap(cluster, 3).orElseThrow()).contains("31012 to both redis and redis-2");
    }
}
