package io.redtier.operator.rediscluster.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.resize.SizedPods;
import io.redtier.operator.rediscluster.resources.ConfigurationMap;
import io.redtier.operator.rediscluster.resources.NodeConfig;
import io.redtier.operator.rediscluster.tls.PreparedTls;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultDirectivesTest {

    private final RedisCluster cluster = Specs.sentinel();

    @ParameterizedTest
    @CsvSource({
        "102Mi, 256Mi, 40, 1",
        "204Mi, 512Mi, 92, 2",
        "300Mi, 1Gi, 256, 3",
        "10Gi, 25Gi, 5109, 102",
        "60Mi, 64Mi, 8, 1",
        "64Mi, , 256, 1",
        "50Gi, , 12800, 512"
    })
    void theBuffersFollowTheSize(String maxMemory, String limit, long output, long backlog) {
        cluster.getSpec().getMemory().setMaxMemory(new Quantity(maxMemory));
        cluster.getSpec().setResources(limit == null ? null : SizedPods.size("limits: {memory: " + limit + "}"));

        Map<String, String> live = NodeConfig.initial(cluster).live();

        assertThat(live.get(ReplicationBuffers.OUTPUT_LIMIT)).contains("replica " + (output << 20) + " 0 0");
        assertThat(live).containsEntry(ReplicationBuffers.BACKLOG, String.valueOf(backlog << 20));
    }

    @Test
    void specConfigWins() {
        cluster.getSpec()
                .setConfig(Map.of(
                        ReplicationBuffers.OUTPUT_LIMIT,
                        "\"SLAVE 1gb 0 0\"",
                        ReplicationBuffers.BACKLOG,
                        "5mb",
                        "lazyfree-lazy-expire",
                        "no"));

        assertThat(NodeConfig.initial(cluster).live())
                .containsEntry(ReplicationBuffers.OUTPUT_LIMIT, "SLAVE 1gb 0 0 normal 0 0 0 pubsub 33554432 8388608 60")
                .containsEntry(ReplicationBuffers.BACKLOG, "5mb")
                .containsEntry("lazyfree-lazy-expire", "no")
                .containsEntry("lazyfree-lazy-user-del", "yes")
                .doesNotContainKey("lazyfree-lazy-eviction");
    }

    @Test
    void anExistingRedisClusterGetsTheBacklogWhenItsPodsHaveAHigherMaxmemory() {
        cluster.getSpec().getMemory().setMaxMemory(null);
        cluster.getSpec().getMemory().setMaxMemoryPercentOfLimit(40);
        AcceptedConfig old = new AcceptedConfig(new TreeMap<>(Map.of("hz", "10")), new TreeMap<>(), "", Map.of());

        AcceptedConfig upgraded = reconcile(old, "1000Mi", "1000Mi");
        assertThat(upgraded.live()).doesNotContainKey(ReplicationBuffers.BACKLOG);
        assertThat(reconcile(upgraded, "4000Mi", "1000Mi"))
                .as("the resize is pending")
                .isEqualTo(upgraded);

        AcceptedConfig resized = reconcile(upgraded, "4000Mi", "4000Mi");
        assertThat(resized.live()).containsEntry(ReplicationBuffers.BACKLOG, String.valueOf(16 << 20));
        assertThat(reconcile(resized, "1000Mi", "4000Mi").live())
                .containsEntry(ReplicationBuffers.BACKLOG, String.valueOf(4 << 20));
    }

    @Test
    void defaultsThatAStoredAnnotationNamesRestartNothing() {
        AcceptedConfig current = reconcile(NodeConfig.initial(cluster), "1000Mi", "1000Mi");
        AcceptedConfig stored = current.withNote(
                ConfigChange.LEARNED,
                "lazyfree-lazy-expire,lazyfree-lazy-server-del,lazyfree-lazy-user-del,lazyfree-lazy-user-flush,repl-backlog-size");

        assertThat(current.notes()).doesNotContainKey(ConfigChange.LEARNED);
        assertThat(reconcile(stored, "1000Mi", "1000Mi")).isEqualTo(current);

        cluster.getSpec().setConfig(Map.of("lazyfree-lazy-expire", "no", ReplicationBuffers.BACKLOG, "5mb"));
        AcceptedConfig edited = reconcile(stored, "1000Mi", "1000Mi");

        assertThat(edited.atStart()).isEmpty();
        assertThat(edited.restart()).isEmpty();
        assertThat(edited.live())
                .containsEntry("lazyfree-lazy-expire", "no")
                .containsEntry(ReplicationBuffers.BACKLOG, "5mb");
    }

    private AcceptedConfig reconcile(AcceptedConfig before, String specified, String running) {
        String size = "limits: {memory: " + specified + "}";
        StatefulSet set = SizedPods.observed(cluster, size);
        Context<RedisCluster> context = ReconciliationContext.with(
                cluster,
                set,
                SizedPods.pod(size, "limits: {memory: " + running + "}"),
                ConfigurationMap.desired(cluster, 1, before));
        DefaultDirectives defaults = NodeConfig.defaults(cluster, context, Map.of());
        return defaults.recordIn(AcceptedConfig.of(
                NodeConfig.change(cluster, context, false, PreparedTls.NONE, defaults, Set.of()), true));
    }
}
