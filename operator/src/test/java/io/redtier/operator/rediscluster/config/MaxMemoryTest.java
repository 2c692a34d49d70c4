package io.redtier.operator.rediscluster.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.NodeMemoryLimit;
import io.redtier.operator.rediscluster.resize.SizedPods;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaxMemoryTest {

    private static final long MI = 1 << 20;

    private final RedisCluster cluster = Specs.standalone();
    private final StatefulSet set = SizedPods.observed(cluster, "limits: {memory: 512Mi}");

    @ParameterizedTest
    @CsvSource({
        // percent, limit in the pod's spec, in its status, maxmemory before, after
        "50, 512, 256, 128, 128",
        "50, 512, 512, 128, 256",
        "40, 256, 256, 192, 192",
        "25, 256, 256, 192, 128"
    })
    void aPercentageFollowsTheLimitInTheStatus(int percent, int specified, int running, long before, long after) {
        usePercent(percent);

        assertThat(maxMemory(pod(specified, running), before)).contains(after * MI);
    }

    @Test
    void aFixedValueIsRaisedOnlyAfterTheResize() {
        cluster.getSpec().getMemory().setMaxMemory(new Quantity("240Mi"));

        assertThat(maxMemory(pod(512, 256), 100)).contains(100 * MI);
        assertThat(maxMemory(pod(512, 512), 100)).isEmpty();
    }

    @Test
    void aPercentageFollowsTheResizeOfAnotherController() {
        usePercent(50);
        Pod pod = pod(400, 512);
        pod.getMetadata().getLabels().put(ClusterPods.REVISION, "new");

        assertThat(maxMemory(pod, 256)).contains(200 * MI);
    }

    @Test
    void withoutASizeRedisGets40PercentOfTheLimit() {
        RedisCluster shop = Specs.sentinel();
        shop.getSpec().getMemory().setMaxMemory(null);
        StatefulSet observed = SizedPods.observed(shop, "limits: {memory: 1000Mi}");
        shop.getSpec()
                .setResources(new ResourceRequirementsBuilder()
                        .addToLimits("memory", new Quantity("1000Mi"))
                        .build());

        assertThat(NodeMemoryLimit.of(shop)).contains(400 * MI);
        assertThat(new MaxMemory(shop, Optional.of(observed)).forPod(pod(1000, 1000), Optional.empty()))
                .contains(400 * MI);
    }

    private void usePercent(int percent) {
        cluster.getSpec().getMemory().setMaxMemory(null);
        cluster.getSpec().getMemory().setMaxMemoryPercentOfLimit(percent);
    }

    private Optional<Long> maxMemory(Pod pod, long presentMebibytes) {
        return new MaxMemory(cluster, Optional.of(set)).forPod(pod, Optional.of(presentMebibytes * MI));
    }

    private static Pod pod(int specified, int running) {
        return SizedPods.pod("limits: {memory: " + specified + "Mi}", "limits: {memory: " + running + "Mi}");
    }

    @ParameterizedTest
    @CsvSource({"400M, old", "100M, new"})
    void theRoomForAForkIsNotGivenToDataEvenAfterARollback(String template, String revision) {
        RedisCluster shop = Specs.sentinel();
        shop.getSpec().getMemory().setMaxMemory(null);
        shop.getSpec().getMemory().setMaxMemoryPercentOfLimit(75);
        StatefulSet set = SizedPods.observed(shop, "limits: {memory: " + template + "}");
        Pod pod = SizedPods.pod("limits: {memory: 400M}", "limits: {memory: 400M}");
        pod.getMetadata().getAnnotations().put(MaxMemory.RESIZED_FOR_FORK, "true");
        pod.getMetadata().getLabels().put(ClusterPods.REVISION, revision);

        assertThat(new MaxMemory(shop, Optional.of(set)).forPod(pod, Optional.of(75_000_000L)))
                .contains(75_000_000L);
    }
}
