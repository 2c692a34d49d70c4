package io.redtier.operator.rediscluster.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.resize.SizedPods;
import io.redtier.operator.rediscluster.rollout.RolloutProgress;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A resize must not be turned into a restart by the settings that wait for the next change of the pod template. */
class ResizeTemplateTest {

    private final RedisCluster cluster = Specs.standalone();
    private final StatefulSet first = SizedPods.wanted(cluster, "limits: {memory: 256Mi}");
    private final StatefulSet proven = TemplateRollback.decide(
            first,
            Optional.of(TemplateRollback.decide(first, Optional.empty(), RolloutProgress.none(), "", false)),
            new RolloutProgress(Optional.empty(), Set.of("shop")),
            "",
            false);

    @Test
    void aResizeKeepsTheEarlierProbes() {
        assertThat(settingsFor("limits: {memory: 512Mi}")).contains(Map.of("cpu", "100m"));
        assertThat(settingsFor("limits: {memory: 128Mi}")).isEmpty();
    }

    private Optional<Map<String, String>> settingsFor(String size) {
        Map<String, String> latest = new TreeMap<>(Probes.SETTINGS);
        latest.put("cpu", "100m");
        return DefaultRequests.forResize(SizedPods.wanted(cluster, size), proven, List.of(Map.of()), latest);
    }
}
