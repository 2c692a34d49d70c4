package io.redtier.operator.rediscluster.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ZoneConditionTest {

    private static final Map<String, String> ZONES = Map.of("node-1", "zone-b", "node-2", "zone-a");

    @Test
    void listsTheZonesOfTheScheduledRedisPods() {
        StatusCondition condition = condition(
                        pod(Labels.REDIS, "node-1"),
                        pod(Labels.REDIS, "node-2"),
                        pod(Labels.REDIS, null),
                        pod(Labels.SENTINEL, "unlabeled"))
                .orElseThrow();

        assertThat(condition.reason()).isEqualTo("ZonesKnown");
        assertThat(condition.message()).endsWith("zone-a, zone-b");
    }

    @Test
    void namesAKubernetesNodeWithoutAZone() {
        StatusCondition condition = condition(pod(Labels.REDIS, "node-1"), pod(Labels.REDIS, "unlabeled"))
                .orElseThrow();

        assertThat(condition.reason()).isEqualTo("ZoneUnknown");
        assertThat(condition.message()).contains("node unlabeled", Labels.ZONE);
    }

    @Test
    void isAbsentWithoutAScheduledPodOrWithoutTheSetting() {
        assertThat(condition(pod(Labels.REDIS, null))).isEmpty();
        assertThat(new ZoneCondition()
                        .report(
                                Specs.sentinel(),
                                ReconciliationContext.with(Specs.sentinel(), pod(Labels.REDIS, "node-1"))))
                .isEmpty();
    }

    private static Optional<StatusCondition> condition(Pod... pods) {
        return ZoneCondition.condition(
                Stream.of(pods), pod -> ZONES.getOrDefault(pod.getSpec().getNodeName(), ""));
    }

    private static Pod pod(String component, String node) {
        return new PodBuilder()
                .withNewMetadata()
                .addToLabels(Labels.COMPONENT, component)
                .endMetadata()
                .withNewSpec()
                .withNodeName(node)
                .endSpec()
                .build();
    }
}
