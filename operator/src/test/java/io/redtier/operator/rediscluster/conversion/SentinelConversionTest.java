package io.redtier.operator.rediscluster.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OwnerReferences;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.resize.SizedPods;
import io.redtier.operator.rediscluster.resources.ConfigurationMap;
import io.redtier.operator.rediscluster.resources.NodeConfig;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.rollout.SoleCopies;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SentinelConversionTest {

    private static final Map<String, String> CONFIRMED = Map.of(SentinelConversion.CONFIRMATION, "6379");

    private final RedisCluster standalone = Specs.standalone();
    private final RedisCluster sentinel = Specs.sentinel();
    private final StatefulSet set = SizedPods.observed(standalone, "");
    private final Pod firstPod = SizedPods.pod("", "");
    private final SentinelConversion conversion = new SentinelConversion(new ClusterMemory());

    @Test
    void addsReplicasOnlyAfterTheFirstPodHasConfirmedAndTheSentinelsMonitorIt() {
        conversion.advance(sentinel, Map.of(SentinelConversion.CONFIRMATION, "0"), List.of());
        conversion.advance(sentinel, CONFIRMED, List.of("2 of 3 sentinels monitor shop-0"));
        assertThat(holds(configMap(standalone), set, firstPod)).isTrue();

        conversion.advance(sentinel, CONFIRMED, List.of());
        assertThat(holds(configMap(standalone), set, firstPod)).isFalse();
    }

    @Test
    void anotherOperatorFindsTheStageInEitherTheConfigMapOrThePod() {
        assertThat(holds(configMap(firstStage()))).isTrue();
        assertThat(holds(set, firstPod)).isTrue();

        set.getSpec().setReplicas(3);
        assertThat(holds(configMap(firstStage()), set, firstPod)).isFalse();
        assertThat(holds()).as("a new RedisCluster").isFalse();
    }

    @Test
    void theFirstStageGatesTheStartAndDoesNotFence() {
        assertThat(configMap(firstStage()).getData().get("start.env"))
                .contains("REPLICAS=1\n", "BECOMES_SENTINEL=yes\n", "SENTINELS=\"shop-sentinel-0.")
                .doesNotContain("FENCE_ISOLATED_PRIMARY");
    }

    @Test
    void theOnlyPodIsNotRestartedForTheNewTemplate() {
        RollingUpdate update = new RollingUpdate(RollingSet.none(), RollingSet.of(set, List.of(firstPod)));

        assertThat(update.keeping(SentinelConversion.keptPods(sentinel, update.data()))
                        .next(true, true, Set.of(), List.of(), new SoleCopies(Map.of(), "", "", ""))
                        .steps())
                .isEmpty();
        assertThat(SentinelConversion.keptPods(standalone, update.data())).isEmpty();
    }

    private static RedisCluster firstStage() {
        RedisCluster effective = Specs.sentinel();
        effective.getSpec().setReplicas(0);
        return effective;
    }

    private static ConfigMap configMap(RedisCluster cluster) {
        ConfigMap map = ConfigurationMap.desired(cluster, 1, NodeConfig.initial(cluster));
        map.getMetadata().setOwnerReferences(List.of(OwnerReferences.to(cluster)));
        return map;
    }

    private boolean holds(HasMetadata... objects) {
        return conversion.holdsReplicas(sentinel, ReconciliationContext.with(sentinel, objects));
    }
}
