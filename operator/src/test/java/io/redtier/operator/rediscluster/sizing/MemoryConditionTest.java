package io.redtier.operator.rediscluster.sizing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.admission.Namespaces;
import io.redtier.operator.rediscluster.Specs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemoryConditionTest {

    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    private final RedisCluster cluster = Specs.persistent();

    private static Pod pod(String container, String limits, String lastState) {
        return Serialization.unmarshal("""
                metadata: {name: shop-0}
                spec: {containers: [{name: %1$s, resources: {limits: {%2$s}}}]}
                status: {containerStatuses: [{name: %1$s, lastState: {%3$s}}]}
                """.formatted(container, limits, lastState), Pod.class);
    }

    private static Pod killed(String container) {
        return pod(container, "", "terminated: {reason: OOMKilled, finishedAt: '2026-01-01T11:00:00Z'}");
    }

    private Optional<String> condition(Instant now, Pod... pods) {
        Optional<StatusCondition> found = MemoryCondition.of(cluster, List.of(pods), now);
        return found.map(one -> one.reason() + ": " + one.message());
    }

    @Test
    void reportsAMaxMemoryThatALimitRangeHasLowered() {
        cluster.getSpec().getMemory().setMaxMemory(new Quantity("512Mi"));

        assertThat(condition(NOW, pod("redis", "memory: 256Mi", "")).orElseThrow())
                .startsWith("MaxMemoryLowered: maxMemory 512Mi is not in effect")
                .contains("limit of 256Mi", "Set spec.resources.limits.memory to");
    }

    @Test
    void theRecommendedLimitClearsTheWarning() {
        cluster.getSpec().getMemory().setMaxMemory(new Quantity("1000Mi"));
        cluster.getSpec().setResources(Namespaces.resources("", "memory: 1100Mi"));
        String warning = condition(NOW).orElseThrow();
        assertThat(warning).startsWith("LowHeadroom");

        String recommended = warning.replaceFirst(".*limits.memory to (\\w+).*", "$1");
        cluster.getSpec().setResources(Namespaces.resources("", "memory: " + recommended));
        assertThat(condition(NOW, pod("redis", "memory: 256Mi", ""))).isEmpty();
    }

    @Test
    void warnsAbout75PercentWithAnAppendOnlyFile() {
        cluster.getSpec().getMemory().setMaxMemory(null);
        cluster.getSpec().getMemory().setMaxMemoryPercentOfLimit(75);
        cluster.getSpec().setResources(Namespaces.resources("", "memory: 256Mi"));

        assertThat(condition(NOW).orElseThrow()).contains("LowHeadroom", "Set spec.memory.maxMemoryPercentOfLimit");
    }

    @Test
    void reportsAnOomKillForADayWithTheFieldToChange() {
        assertThat(condition(NOW, killed("redis")).orElseThrow())
                .contains("OOMKilled: Container redis of pod shop-0", "spec.resources.limits.memory");
        assertThat(condition(NOW, killed("sentinel")).orElseThrow()).contains("spec.sentinel.resources");
        assertThat(condition(NOW.plus(Duration.ofDays(1)), killed("redis"))).isEmpty();
        assertThat(condition(NOW, killed("mesh-proxy"))).isEmpty();
    }
}
