package io.redtier.operator.rediscluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.ManualClock;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true, https = false)
class SpreadStepMockTest {

    KubernetesMockServer server;
    KubernetesClient client;

    @Test
    void allRedisClustersShareOneListOfKubernetesNodes() {
        ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
        SpreadStep step = new SpreadStep(new ClusterMemory(), clock);
        List<RedisCluster> clusters = Stream.of("shop", "cart", "mail")
                .map(SpreadStepMockTest::cluster)
                .toList();

        clusters.forEach(cluster -> look(step, cluster));
        assertThat(server.getRequestCount()).isEqualTo(1);

        clock.advance(Duration.ofSeconds(61));
        clusters.forEach(cluster -> look(step, cluster));
        assertThat(server.getRequestCount()).isEqualTo(2);
    }

    private void look(SpreadStep step, RedisCluster cluster) {
        ClusterPods together = new ClusterPods(List.of(pod(0), pod(1)), 2, List.of(), Set.of());
        RollingSet none = new RollingSet("shop", 2, true, 2, "", false, List.of());
        assertThat(step.next(cluster, together, new RollingUpdate(none, none), client))
                .isEmpty();
    }

    private static RedisCluster cluster(String name) {
        RedisCluster cluster = Specs.sentinel();
        cluster.getMetadata().setName(name);
        cluster.getMetadata().setUid("uid-of-" + name);
        return cluster;
    }

    private static PodRef pod(int ordinal) {
        String role = ordinal == 0 ? "primary" : "replica";
        return new PodRef(
                "shop-" + ordinal, ordinal, "uid-" + ordinal, "10.0.0.1", true, false, false, role, "", "a", "x");
    }
}
